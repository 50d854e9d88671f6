package main

import (
	"bufio"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/etcdctl"
	"etcdscope/cluster/event"
	"etcdscope/cluster/predicate"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/glossary"
	"etcdscope/lessons/i18n/manual"
	"etcdscope/tui/frame"
	"etcdscope/tui/plain"
	"etcdscope/tui/view/sequence"
)

// headless is one invocation of run.
type headless struct {
	setup
	until  string
	max    string
	events string
	export string
	out    string

	screen  etcdctl.Printer   // what the lines ask as for etcdctl
	printed map[uint64]string // what it printed, by the event that brought it
}

func (a *app) runCommand() *cobra.Command {
	h := &headless{setup: setup{app: a}, printed: map[uint64]string{}}
	c := &cobra.Command{
		Use:   "run FILE|CODE",
		Short: "Run a scenario without a terminal and print what happens",
		Long: "Carry out the lines of FILE (commands of the prompt; # begins a comment), or open a saved session or a\n" +
			"share code. Then run until --until holds or --max of virtual time has passed. The output ends with the number\n" +
			"of events and two hashes: the same file, flags and version give the same hashes everywhere.\n" +
			"What the lines write (save, snapshot save, export) belongs to the run: later lines find it, and --out DIR keeps\n" +
			"it. They read what lies beside FILE, and nothing else.\n\n" +
			exitHelp + "\n\n" +
			tapeHelp + "\n\n" + rulesHelp,
		Example: "etcdscope run lost-write.txt --max 10s\n" +
			"etcdscope run homework.es --until 'size(leaders()) == 1' --events none",
		Args: exactlyOne,
		RunE: func(c *cobra.Command, args []string) error {
			return h.run(args[0], bufio.NewWriterSize(c.OutOrStdout(), 1<<16))
		},
	}
	h.flags(c)
	f := c.Flags()
	f.StringVar(&h.until, "until", "", "a predicate at which to stop, such as 'size(leaders()) == 1'")
	f.StringVar(&h.max, "max", "60s", "virtual time at which to stop: 500ms, 60s, 200ticks")
	f.StringVar(&h.events, "events", "story", "what to print: "+strings.Join(eventFormats, ", "))
	f.StringVar(&h.export, "export", "", "write the members' data directories here at the end: DIR/n1, DIR/n2 …")
	f.StringVar(&h.out, "out", "", "a new or empty directory for the files that FILE writes")
	completeFlag(c, "events", complete(eventFormats))
	completeFlag(c, "max", cobra.NoFileCompletions)
	completeFlag(c, "until", completePredicate)
	return c
}

// exitHelp is for authors of scripts around run.
const exitHelp = `Exit codes tell a script how it went:
  0  --until holds; without it, the run came to its end
  1  a promise is broken
  2  FILE or a flag is wrong
  3  --until, or what a line of FILE waits for or expects, did not become true
130  somebody interrupted it`

// eventFormats are the ways to print events: sentences of the story, one fixed line per protocol event, or
// everything for programs.
var eventFormats = []string{"story", "tape", "json", "mermaid", "none"}

func completePredicate(_ *cobra.Command, _ []string, typed string) ([]cobra.Completion, cobra.ShellCompDirective) {
	return command.Complete("run until "+typed, nil), cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveNoSpace
}

// run carries out the file, goes on to the end and prints.
func (h *headless) run(name string, out *bufio.Writer) error {
	if !slices.Contains(eventFormats, h.events) {
		return fmt.Errorf("--events: %w", errdefs.NoSuch(errdefs.Value, h.events, eventFormats))
	}
	until, err := h.predicate()
	if err != nil {
		return err
	}
	limit, err := command.Parse("run "+h.max, 1, 0)
	if err != nil || limit == nil || limit.Action != command.RunFor {
		return fmt.Errorf("--max: %w", &errdefs.CommandError{Reason: errdefs.NotADuration, Text: h.max})
	}
	if err := h.roomForFiles(); err != nil {
		return err
	}
	if isTerminal(h.app.err) { // a log file needs no progress
		h.app.waits()
	}
	s, err := h.open(name, func(s *session.Session, c *command.Call, answer string) { h.answer(out, s, c, answer) })
	if s != nil && err != nil { // the story shows why
		err = errors.Join(judged(s, err), h.report(s, out), h.reportTwin(out), h.endTwin())
		return errors.Join(closing(s, err), out.Flush())
	}
	if err != nil {
		return errors.Join(err, out.Flush())
	}
	limit.Resolve(s.Config().Timing.Tick)
	missed, err := finish(s, until, limit.Duration)
	h.shell(s)
	if err != nil && len(s.Violations()) > 0 { // a panic of the program is one
		err = failed{err}
	}
	err = errors.Join(err, h.report(s, out), h.reportTwin(out))
	if err == nil && h.export != "" {
		err = s.Export(h.export)
	}
	if err == nil {
		err = h.keepFiles()
	}
	if err == nil && missed {
		err = failed{&errdefs.CommandError{Reason: errdefs.NeverTrue, Text: h.until}}
	}
	return errors.Join(closing(s, errors.Join(judged(s, err), h.endTwin())), out.Flush())
}

// judged adds to the outcome of a run that promises are broken.
func judged(s *session.Session, err error) error {
	n := len(s.Violations())
	if n == 0 || err != nil && !errors.As(err, new(failed)) {
		return err
	}
	return errors.Join(failed{&errdefs.CommandError{Reason: errdefs.InvariantsViolated, N: int64(n)}}, err)
}

// reportTwin prints how the run is that the lines have put beside this one, and where the two parted.
func (h *headless) reportTwin(out *bufio.Writer) error {
	if h.twin == nil || h.events == "json" || h.events == "mermaid" {
		return nil
	}
	text, err := h.compare()
	say(out, "%s\n", frame.SafeLines(text))
	return err
}

// roomForFiles refuses a directory for --out that holds something.
func (h *headless) roomForFiles() error {
	if h.out == "" {
		return nil
	}
	there, err := os.ReadDir(h.out)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return fmt.Errorf("--out %w", readError(h.out, err))
	case len(there) > 0:
		return fmt.Errorf("--out: %w", &errdefs.CommandError{Reason: errdefs.NotEmpty, Text: h.out})
	}
	return nil
}

// keepFiles puts on the disk what the lines have written, or says that it is not there.
func (h *headless) keepFiles() error {
	if h.out != "" {
		if err := h.files.CopyTo(h.out); err != nil {
			return fmt.Errorf("--out %s: %w", h.out, err)
		}
		return nil
	}
	names, err := h.files.List()
	if len(names) > 0 {
		l := h.app.speech()
		complain(h.app.err, i18n.Text("program.unkept").In(l, "files", i18n.List(l, names)))
	}
	return err
}

// predicate compiles --until; nil means that there is none.
func (h *headless) predicate() (*predicate.Predicate, error) {
	if h.until == "" {
		return nil, nil
	}
	p, err := command.CompilePredicate(h.until)
	if err != nil {
		return nil, fmt.Errorf("--until: %w", err)
	}
	return p, nil
}

// answer prints what a line of the file said beyond the events: a share code, the branches, the way of a write.
func (h *headless) answer(out *bufio.Writer, s *session.Session, c *command.Call, text string) {
	h.shell(s)
	switch c.Action {
	case command.Follow:
		text = strings.Join(plain.RequestPath(h.app.words(), s, text), "\n")
	case command.Requests:
		text = strings.Join(plain.Requests(h.app.words(), s), "\n")
	case command.Help:
		text = manual.Explain(h.app.words(), c.Name)
	case command.Mark, command.Ask:
		if words := c.Message.In(h.app.words()); words != "" {
			h.printed[s.Pos()] += "— " + words + "\n"
		}
		return
	case command.Share, command.Branches, command.SnapshotStatus, command.Twin:
	case command.Glossary:
		var err error
		if text, err = glossary.Explain(h.app.words(), c.Name); err != nil {
			text = i18n.Error(h.app.words(), err)
		}
	default:
		return
	}
	if h.events == "story" && text != "" {
		say(out, "%s\n", frame.SafeLines(text))
	}
}

// shell lets time pass until etcdctl would have ended, if the line before was one for it, and keeps what it prints. An
// error comes up again when the run goes on.
func (h *headless) shell(s *session.Session) {
	h.screen.Track(s.Event(s.Pos()))
	for err := error(nil); err == nil && h.screen.Blocking(s.View()); {
		_, err = s.RunTo(s.Now()+s.Config().Timing.Tick, 0)
	}
	for _, out := range h.screen.Print(s.View()) {
		h.printed[out.Event] += out.Text
	}
}

// finish runs to the end; missed says that a predicate was asked for and does not hold there.
func finish(s *session.Session, until *predicate.Predicate, end clock.Time) (missed bool, err error) {
	switch {
	case until == nil && s.Now() < end:
		_, err = s.RunTo(end, 0)
	case until != nil && s.Now() < end:
		holds, err := s.RunUntil(until, end-s.Now())
		return !holds, err
	case until != nil:
		holds, err := until.Eval(s.PredicateState())
		return !holds, err
	}
	return false, err
}

// report prints the events that led to the present, and the sums.
func (h *headless) report(s *session.Session, out *bufio.Writer) error {
	switch h.events {
	case "json":
		printJSON(s, out, h.app.words())
		return nil
	case "mermaid":
		at := explain.Instant{View: s.View(), Now: s.Now(), Pos: s.Pos(), Event: s.Event}
		say(out, "%s", sequence.Mermaid(at, s.Oldest(), h.app.words()))
		return nil
	case "story":
		h.printStory(s, out)
	case "tape":
		if err := printTape(s, out, h.app.words()); err != nil {
			return err
		}
	}
	l := h.app.words()
	say(out, "%s", i18n.Text("program.sums").In(l, "n", i18n.Number(s.Pos()),
		"events", fmt.Sprintf("0x%016x", s.EventHash()), "state", fmt.Sprintf("0x%016x", s.StateHash())))
	for _, v := range s.Violations() {
		say(out, "%s", i18n.Text("program.broke").In(l, "name", v.Name, "n", i18n.Number(v.Event),
			"text", frame.Safe(i18n.ViolationWithInvariant(l, &v))))
	}
	return nil
}

// say prints; a bufio.Writer keeps its first error for Flush.
func say(out *bufio.Writer, format string, args ...any) { _, _ = fmt.Fprintf(out, format, args...) }

// printStory prints a sentence for each event that a learner should not miss, and what etcdctl prints.
func (h *headless) printStory(s *session.Session, out *bufio.Writer) {
	say(out, "%s", frame.SafeLines(h.printed[0]))
	for id := uint64(1); id <= s.Pos(); id++ {
		if e := s.Event(id); e.Level >= event.LevelSummary {
			say(out, "%10v  %s\n", e.At, frame.Safe(i18n.Event(h.app.words(), e)))
		}
		say(out, "%s", frame.SafeLines(h.printed[id]))
	}
}
