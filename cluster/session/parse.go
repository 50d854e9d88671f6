package session

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"etcdscope/cluster/budget"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
)

// recording is a parsed and validated saved session.
type recording struct {
	name     string // file name for error messages
	config   config.Config
	branches []*plan
	present  savedPosition
	stopped  bool // whether loading was canceled
	at       int  // line number of the "present" record
	events   uint64
}

// plan is a saved branch to be replayed.
type plan struct {
	savedBranch
	line     int
	parent   *plan
	commands []journalEntry // ascending
	lines    []int          // line number of each command
	marks    []Mark
}

// reader parses a saved session line by line.
type reader struct {
	*recording
	line     int
	limits   limits
	commands int
	memory   *budget.Account
}

// parseSave parses and validates text without running anything.
func parseSave(name, text string, l limits) (*recording, error) {
	r := &reader{recording: &recording{name: name}, limits: l, line: 1, memory: budget.NewAccount(budget.Input)}
	if len(text) > maxText {
		return nil, r.reject(&errdefs.CommandError{Reason: errdefs.FileTooLong, Text: name, N: maxText})
	}
	text = strings.ReplaceAll(strings.TrimPrefix(text, byteOrderMark), "\r\n", "\n")
	first, rest, _ := strings.Cut(text, "\n")
	if err := r.checkShape(text); err != nil {
		return nil, err
	}
	if err := r.readHeader(first); err != nil {
		return nil, err
	}
	if err := r.checkSum(text); err != nil {
		return nil, err
	}
	for text := range strings.Lines(rest) {
		r.line++
		if err := r.read(text); err != nil {
			return nil, err
		}
	}
	if r.at == 0 {
		return nil, r.reject(errors.New("want a line with the current position"))
	}
	return r.recording, nil
}

// maxCommas is the maximum number of commas in a line. It limits the length of JSON arrays, whose elements take far
// more memory than text.
const maxCommas = 16 << 10

// lineBytes is the estimated memory of the record in one line, in addition to its text.
const lineBytes = 256

// checkShape charges memory for the lines of text before any of them is decoded.
func (r *reader) checkShape(text string) error {
	n := 0
	for line := range strings.Lines(text) {
		n++
		if err := r.memory.Charge(lineBytes); err != nil {
			return r.errorAt(n, err)
		}
		if strings.Count(line, ",") > maxCommas {
			return r.errorAt(n, inconsistent(fmt.Errorf("want at most %d values in a line", maxCommas)))
		}
	}
	return nil
}

func (r *recording) errorAt(line int, err error) error {
	return fmt.Errorf("%s:%d: %w", r.name, line, err)
}

func (r *reader) reject(err error) error { return r.errorAt(r.line, inconsistent(err)) }

// inconsistent wraps an error about a saved session's contents in a CommandError, unless it already is one. Such errors
// occur only in hand-written files that have a valid checksum, so their details are not localized.
func inconsistent(err error) error {
	if refused := (*errdefs.CommandError)(nil); errors.As(err, &refused) {
		return err
	}
	return &errdefs.CommandError{Reason: errdefs.InconsistentFile, Detail: err.Error()}
}

// readHeader parses the first line of a saved session. It checks the format and engine versions first, because a file
// of another version can have unknown fields.
func (r *reader) readHeader(text string) error {
	if strings.HasPrefix(text, formatName) {
		return r.reject(&errdefs.CommandError{Reason: errdefs.VersionMismatch})
	}
	var found struct {
		Format  string
		Version int
		Engine  string
	}
	if err := json.Unmarshal([]byte(text), &found); err != nil || found.Format != formatName {
		return r.reject(&errdefs.CommandError{Reason: errdefs.NotASession})
	}
	if found.Version != formatVersion || found.Engine != EngineVersion {
		return r.reject(&errdefs.CommandError{Reason: errdefs.VersionMismatch})
	}
	var h header
	if err := decodeStrict(text, &h); err != nil {
		return r.reject(err)
	}
	c, err := h.Config.Complete()
	if err != nil {
		return r.errorAt(r.line, fmt.Errorf("config: %w", err))
	}
	if tooLong(c.Timing) {
		return r.reject(fmt.Errorf("config: want times of at most %v and counts of at most %d", maxDuration, maxCount))
	}
	r.config = c
	return nil
}

// These limits keep virtual time from overflowing within the maximum number of events.
const (
	maxDuration = 3600 * clock.Second
	maxTime     = 1 << 48 * clock.Microsecond
	maxCount    = 1_000_000
)

func tooLong(t config.Timing) bool {
	times := []clock.Time{
		t.Tick, t.LinkMin, t.LinkMax, t.Client, t.Fsync, t.Handle, t.Apply, t.BatchInterval, t.WatchSync, t.Request,
	}
	return slices.Max(times) > maxDuration || max(t.Heartbeat, t.ElectionMin, t.ElectionMax, t.BatchLimit) > maxCount
}

// checkSum verifies the checksum in the last line.
func (r *reader) checkSum(text string) error {
	body := strings.TrimSuffix(text, "\n")
	body = body[:strings.LastIndexByte(body, '\n')+1]
	last := strings.Count(body, "\n") + 1
	var end line
	if err := decodeStrict(text[len(body):], &end); err != nil || end.Sum == nil {
		return r.errorAt(last, &errdefs.CommandError{Reason: errdefs.FileTruncated})
	}
	if want := sumOf(body); *end.Sum != want {
		return r.errorAt(last, &errdefs.CommandError{Reason: errdefs.ChecksumMismatch, Text: *end.Sum, Hint: want})
	}
	return nil
}

// read parses one line after the header.
func (r *reader) read(text string) error {
	var l line
	if err := decodeStrict(text, &l); err != nil {
		return r.reject(err)
	}
	var err error
	switch {
	case l.Note != nil, l.Sum != nil:
	case r.at != 0:
		err = errors.New("want only the checksum after the current position")
	case l.Branch != nil:
		err = r.readBranch(l.Branch)
	case len(r.branches) == 0:
		err = errors.New("want a branch first")
	case l.Command != nil:
		err = r.readCommand(r.branches[len(r.branches)-1], l.Command)
	case l.Mark != nil:
		err = r.readMark(r.branches[len(r.branches)-1], l.Mark)
	case l.Position != nil:
		err = r.readPosition(l.Position)
	default:
		err = errors.New("want a branch, command, mark, note, present or sum")
	}
	if err != nil {
		return r.reject(err)
	}
	return nil
}

func (r *reader) readBranch(b *savedBranch) error {
	p := &plan{savedBranch: *b, line: r.line}
	if err := checkName(b.Name); err != nil {
		return err
	}
	switch {
	case r.branch(b.Name) != nil:
		return fmt.Errorf("branch %s: there is one already", b.Name)
	case len(r.branches) >= maxBranches:
		return fmt.Errorf("branch %s: more than %d branches", b.Name, maxBranches)
	case (b.From == "") != (len(r.branches) == 0):
		return fmt.Errorf("branch %s: want the first without a parent, and every other with one", b.Name)
	}
	if b.From != "" {
		p.parent = r.branch(b.From)
		if p.parent == nil {
			return errdefs.UnknownName(errdefs.Branch, b.From, r.names())
		}
		if b.After < p.parent.After || b.After > p.parent.End {
			return fmt.Errorf("branch %s: event %d is not on branch %s, which goes from %d to %d",
				b.Name, b.After, b.From, p.parent.After, p.parent.End)
		}
	}
	if b.End < b.After || b.From == "" && b.After != 0 || b.Position != nil && *b.Position > b.End {
		return fmt.Errorf("branch %s: want after <= end and left <= end", b.Name)
	}
	if r.events += min(b.End-b.After, r.limits.events+1); r.events > r.limits.events {
		return fmt.Errorf("%d events to play: want at most %d", r.events, r.limits.events)
	}
	r.branches = append(r.branches, p)
	return nil
}

func (r *recording) branch(name string) *plan {
	for _, b := range r.branches {
		if b.Name == name {
			return b
		}
	}
	return nil
}

func (r *recording) names() []string {
	names := make([]string, len(r.branches))
	for i, b := range r.branches {
		names[i] = b.Name
	}
	return names
}

func (r *reader) readCommand(b *plan, c *savedCommand) error {
	before := b.After
	if n := len(b.commands); n > 0 {
		before = b.commands[n-1].event
	}
	if c.Event <= before || c.Event > b.End {
		return fmt.Errorf(
			"command: want an event of branch %s after %d, up to %d, not %d",
			b.Name,
			before,
			b.End,
			c.Event,
		)
	}
	if c.TimeUs < 0 || c.TimeUs > maxTime {
		return fmt.Errorf("command: %v is out of range: want 0 to %v", c.TimeUs, maxTime)
	}
	if r.commands++; r.commands > r.limits.commands {
		return fmt.Errorf("more than %d commands", r.limits.commands)
	}
	g := journalEntry{event: c.Event, at: c.TimeUs, packed: cmp.Or(c.Snapshot, c.DataDir)}
	var err error
	g.command, err = c.command(r.config, r.memory)
	b.commands, b.lines = append(b.commands, g), append(b.lines, r.line)
	return err
}

func (r *reader) readMark(b *plan, m *savedMark) error {
	if m.Event < b.After || m.Event > b.End {
		return fmt.Errorf(
			"mark: event %d is not on branch %s, which goes from %d to %d",
			m.Event,
			b.Name,
			b.After,
			b.End,
		)
	}
	if kinds := []string{"user", "lesson", "break"}; !slices.Contains(kinds, m.Kind) {
		return errdefs.UnknownName(errdefs.Value, m.Kind, kinds)
	}
	b.marks = append(b.marks, Mark{Event: m.Event, Kind: m.Kind, Name: m.Name})
	return checkName(m.Name)
}

func (r *reader) readPosition(p *savedPosition) error {
	switch b := r.branch(p.Branch); {
	case b == nil:
		return errdefs.UnknownName(errdefs.Branch, p.Branch, r.names())
	case p.Event > b.End:
		return fmt.Errorf("present: want an event of branch %s, up to %d, not %d", b.Name, b.End, p.Event)
	}
	r.present, r.at = *p, r.line
	return nil
}
