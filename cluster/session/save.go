package session

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"reflect"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/attachment"
	"etcdscope/cluster/budget"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
)

// journalEntry is a command with the ID and time of its event.
type journalEntry struct {
	event uint64
	at    clock.Time
	// command is the parsed command. Its At field is zero, because the entry stores the time separately.
	command control.Command
	packed  attachment.Encoded // undecoded attachment, if parsed from a file
}

// Save writes the configuration, the commands of all branches, the marks and the current position as JSON Lines.
func (s *Session) Save(w io.Writer) error {
	if err := s.savable(); err != nil {
		return err
	}
	text := s.saved("")
	if len(text) > maxText {
		return &errdefs.CommandError{Reason: errdefs.TooLongToSave, N: int64(len(text)), Limit: maxText}
	}
	if _, err := io.WriteString(w, text); err != nil {
		return err
	}
	s.unsaved = false
	return nil
}

// savable returns an error if the session has more commands or events than Load accepts.
func (s *Session) savable() error {
	commands, events := 0, uint64(0)
	for _, b := range s.branches {
		commands += b.past.n + len(b.commands)
		events += uint64(b.events.len())
	}
	if commands <= allowed.commands && !s.cur.root().past.complete() {
		return &errdefs.CommandError{Reason: errdefs.HistoryGivenUp, Limit: int64(s.Oldest())}
	}
	if commands > allowed.commands || events+s.Oldest() > allowed.events {
		return &errdefs.CommandError{Reason: errdefs.TooManyCommands, N: int64(commands), Limit: int64(allowed.commands)}
	}
	return nil
}

// saved returns the text that Save writes. The text of remark is included as note lines, which Load ignores.
func (s *Session) saved(remark string) string {
	w := newWriter(s.config)
	for remark := range strings.Lines(remark) {
		remark = strings.TrimRight(remark, "\n")
		w.add(line{Note: &remark})
	}
	for _, b := range s.branches {
		x := savedBranch{Name: b.name, End: b.end(), Hash: hexHash(b.hash)}
		if b.parent != nil { // the root is saved from event 0, even if trimmed
			x.From, x.After = b.parent.name, b.forkAt
		}
		if b.left != nil && *b.left < x.End {
			x.Position = b.left
		}
		w.add(line{Branch: &x})
		w.journal(b.past.commands)
		w.journal(b.journal(x.End))
		for _, m := range b.marks {
			w.add(line{Mark: &savedMark{m.Event, m.Kind, m.Name}})
		}
	}
	return w.end(s.cur.name, s)
}

// flat returns a recording with a single branch that ends at the current position.
func (s *Session) flat() string {
	w := newWriter(s.config)
	w.add(line{Branch: &savedBranch{Name: "A", End: s.pos}})
	w.journal(s.cur.root().past.commands)
	w.journal(s.cur.line(s.pos))
	return w.end("A", s)
}

// writer collects the lines of a file.
type writer struct {
	config config.Config
	text   bytes.Buffer
	json   *json.Encoder
}

func newWriter(c config.Config) *writer {
	w := &writer{config: c}
	w.json = json.NewEncoder(&w.text)
	w.json.SetEscapeHTML(false) // keep "->" in commands readable
	w.add(header{formatName, formatVersion, EngineVersion, withoutDefaults(c)})
	return w
}

func (w *writer) add(line any) {
	if err := w.json.Encode(line); err != nil {
		panic(fmt.Sprintf("a session is plain data: %v", err))
	}
}

// end appends the current position and the checksum and returns the text.
func (w *writer) end(branch string, s *Session) string {
	present := savedPosition{Branch: branch, Event: s.pos}
	switch {
	case s.live != nil:
		present.Hash = hexHash(s.live.EventHash())
	case s.pos == s.End(): // a crash report for a closed session
		present.Hash = hexHash(s.cur.hash)
	}
	w.add(line{Position: &present})
	sum := sumOf(w.text.String())
	w.add(line{Sum: &sum})
	return w.text.String()
}

// journal writes commands as they were typed, or in canonical form if the typed text would parse differently.
func (w *writer) journal(commands []journalEntry) {
	for i := range commands {
		g := &commands[i]
		c := savedCommand{Event: g.event, TimeUs: g.at, Text: g.command.Text}
		if how := command.RestoreOf(&g.command); how != nil {
			c.Snapshot = how.Snapshot.Encode()
			for _, own := range how.PerMember {
				c.Sizes = append(c.Sizes, own.Size)
			}
		}
		data := command.DataDir(&g.command)
		if data != nil {
			c.DataDir = data.Archive.Encode()
		}
		back, err := c.command(w.config, budget.NewAccount(budget.Input))
		if how := command.RestoreOf(&back); err == nil && how != nil && command.RestoreOf(&g.command) != nil {
			how.Snapshot = command.RestoreOf(&g.command).Snapshot
		}
		if dir := command.DataDir(&back); err == nil && dir != nil && data != nil {
			dir.Archive = data.Archive
		}
		if err != nil || !reflect.DeepEqual(back, g.command) {
			c.Text = command.Text(&g.command)
		}
		w.add(line{Command: &c})
	}
}

// journal returns b's own commands up to event end.
func (b *branch) journal(end uint64) []journalEntry {
	var out []journalEntry
	for _, id := range b.commands {
		if id <= end {
			e := b.event(id)
			g := journalEntry{event: id, at: e.At, command: *e.Command()}
			g.command.At = 0
			out = append(out, g)
		}
	}
	return out
}

// line returns the commands of b and its ancestors up to event id, except for those that have been trimmed from the
// history.
func (b *branch) line(id uint64) []journalEntry {
	var before []journalEntry
	if b.parent != nil {
		before = b.parent.line(min(id, b.forkAt))
	}
	return append(before, b.journal(id)...)
}

// withoutDefaults clears the timing of c if it equals the default of its profile.
func withoutDefaults(c config.Config) config.Config {
	base, _ := config.Config{Seed: c.Seed, Nodes: c.Nodes, Profile: c.Profile}.Complete()
	if c.Timing == base.Timing {
		c.Timing = config.Timing{}
	}
	return c
}

// command parses c.Text. It does not decode attachments. It charges memory for the result.
func (c *savedCommand) command(cfg config.Config, memory *budget.Account) (control.Command, error) {
	if strings.TrimSpace(c.Text) != c.Text || strings.ContainsAny(c.Text, "\r\n") {
		return control.Command{}, fmt.Errorf("want one line without surrounding spaces")
	}
	call, err := command.ParseRecorded(memory, c.Text)
	if err != nil {
		return control.Command{}, err
	}
	if call == nil || call.Command == nil {
		return control.Command{}, fmt.Errorf(
			"%q is not a cluster command: want one like `put x 1` or `crash n1`",
			c.Text,
		)
	}
	call.Resolve(cfg.Timing.Tick)
	given := *call.Command
	given.Text = c.Text
	if how := command.RestoreOf(&given); how != nil {
		for i := range min(len(c.Sizes), len(how.PerMember)) {
			how.PerMember[i].Size = c.Sizes[i]
		}
	}
	if err := memory.Charge(parsedBytes(&given)); err != nil {
		return control.Command{}, err
	}
	return given, nil
}

// parsedBytes estimates the memory of a parsed command, besides its text and a value that the parser has charged.
func parsedBytes(c *control.Command) int64 {
	if c.ClientAction == nil || c.ClientAction.Body == nil {
		return 8 * int64(len(c.Text)) // a log of "scene logs" needs most: a term for every two characters
	}
	if put, ok := c.ClientAction.Body.(*api.Put); ok && put.PatternLen != 0 {
		return 0
	}
	return api.BodyBytes(c.ClientAction.Body)
}
