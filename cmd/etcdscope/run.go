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

// runCmd holds the flags and state of the run command.
type runCmd struct {
	setup
	until  string
	max    string
	events string
	export string
	out    string

	printer etcdctl.Printer   // pending etcdctl commands of the script
	printed map[uint64]string // output of finished etcdctl commands, by event ID
}

func (a *app) runCommand() *cobra.Command {
	h := &runCmd{setup: setup{app: a}, printed: map[uint64]string{}}
	c := &cobra.Command{
		Use:   "run FILE|CODE",
		Short: "Run a scenario without a terminal and print its events",
		Long: "Execute the simulator commands in FILE (# starts a comment), or open a saved session or share\n" +
			"code. Then run until the --until condition holds or virtual time reaches --max. The output ends\n" +
			"with the event count and two hashes, which depend only on the file, the flags and the version.\n\n" +
			"Files written by the script (save, snapshot save, export) are visible to later commands, and are\n" +
			"discarded unless --out is set. The script can otherwise read only from the directory of FILE.\n\n" +
			exitHelp + "\n\n" + eventsHelp + "\n\n" + rulesHelp,
		Example: "etcdscope run lost-write.txt --max 10s\n" +
			"etcdscope run homework.es --until 'size(leaders()) == 1' --events none",
		Args: exactlyOne,
		RunE: func(c *cobra.Command, args []string) error {
			return h.run(args[0], bufio.NewWriterSize(c.OutOrStdout(), 1<<16))
		},
	}
	h.flags(c)
	f := c.Flags()
	f.StringVar(&h.until, "until", "", "stop when this predicate holds, such as 'size(leaders()) == 1'")
	f.StringVar(&h.max, "max", "60s", "virtual time at which to stop: 500ms, 60s, 200ticks")
	f.StringVar(&h.events, "events", "summary", "output format: "+strings.Join(eventFormats, ", "))
	f.StringVar(&h.export, "export", "", "export the members' final data directories to DIR/n1, DIR/n2 …")
	f.StringVar(&h.out, "out", "", "new or empty directory for files written by the script")
	completeFlag(c, "events", complete(eventFormats))
	completeFlag(c, "max", cobra.NoFileCompletions)
	completeFlag(c, "until", completePredicate)
	return c
}

// exitHelp documents the exit codes of run.
const exitHelp = `Exit codes:
  0  the --until condition holds or, without one, the run completed
  1  an invariant was violated
  2  FILE or a flag is invalid
  3  the --until condition, or a wait or assertion in FILE, was not met
130  interrupted`

// eventFormats lists the values of --events.
var eventFormats = []string{"summary", "table", "json", "mermaid", "none"}

// eventFormatAliases maps former values of --events, which are still accepted, to the current ones.
var eventFormatAliases = map[string]string{"story": "summary", "tape": "table"}

func completePredicate(_ *cobra.Command, _ []string, typed string) ([]cobra.Completion, cobra.ShellCompDirective) {
	return command.Complete("run until "+typed, nil), cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveNoSpace
}

// run executes the script, runs until the stop condition and prints the report.
func (h *runCmd) run(name string, out *bufio.Writer) error {
	if name, ok := eventFormatAliases[h.events]; ok {
		h.events = name
	}
	if !slices.Contains(eventFormats, h.events) {
		return fmt.Errorf("--events: %w", errdefs.UnknownName(errdefs.Value, h.events, eventFormats))
	}
	until, err := h.predicate()
	if err != nil {
		return err
	}
	limit, err := command.Parse("run "+h.max, 1, 0)
	if err != nil || limit == nil || limit.Action != command.RunFor {
		return fmt.Errorf("--max: %w", &errdefs.CommandError{Reason: errdefs.NotADuration, Text: h.max})
	}
	if err := h.checkOutDir(); err != nil {
		return err
	}
	if isTerminal(h.app.err) { // keep progress out of log files
		h.app.enableProgress()
	}
	s, err := h.open(name, func(s *session.Session, c *command.Call, answer string) { h.printResult(out, s, c, answer) })
	if s != nil && err != nil { // print the events anyway, because they show what caused the error
		err = errors.Join(withViolations(s, err), h.report(s, out), h.reportTwin(out), h.endTwin())
		return errors.Join(closeSession(s, err), out.Flush())
	}
	if err != nil {
		return errors.Join(err, out.Flush())
	}
	limit.Resolve(s.Config().Timing.Tick)
	unmet, err := finish(s, until, limit.Duration)
	h.awaitEtcdctl(s)
	if err != nil && len(s.Violations()) > 0 { // internal panics are recorded as violations
		err = failure{err}
	}
	err = errors.Join(err, h.report(s, out), h.reportTwin(out))
	if err == nil && h.export != "" {
		err = s.Export(h.export)
	}
	if err == nil {
		err = h.keepFiles()
	}
	if err == nil && unmet {
		err = failure{&errdefs.CommandError{Reason: errdefs.NeverTrue, Text: h.until}}
	}
	return errors.Join(closeSession(s, errors.Join(withViolations(s, err), h.endTwin())), out.Flush())
}

// withViolations adds a failure to err if the session violated an invariant, unless err is a usage error.
func withViolations(s *session.Session, err error) error {
	n := len(s.Violations())
	if n == 0 || err != nil && !errors.As(err, new(failure)) {
		return err
	}
	return errors.Join(failure{&errdefs.CommandError{Reason: errdefs.InvariantsViolated, N: int64(n)}}, err)
}

// reportTwin prints the state of the script's twin, if any, and where the two runs diverged.
func (h *runCmd) reportTwin(out *bufio.Writer) error {
	if h.twin == nil || h.events == "json" || h.events == "mermaid" {
		return nil
	}
	text, err := h.compare()
	printf(out, "%s\n", frame.SafeLines(text))
	return err
}

// checkOutDir returns an error if the --out directory exists and is not empty.
func (h *runCmd) checkOutDir() error {
	if h.out == "" {
		return nil
	}
	entries, err := os.ReadDir(h.out)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return fmt.Errorf("--out %w", readError(h.out, err))
	case len(entries) > 0:
		return fmt.Errorf("--out: %w", &errdefs.CommandError{Reason: errdefs.NotEmpty, Text: h.out})
	}
	return nil
}

// keepFiles copies the files written by the script to --out, or warns that they are discarded.
func (h *runCmd) keepFiles() error {
	if h.out != "" {
		if err := h.files.CopyTo(h.out); err != nil {
			return fmt.Errorf("--out %s: %w", h.out, err)
		}
		return nil
	}
	names, err := h.files.List()
	if len(names) > 0 {
		l := h.app.uiLang()
		printError(h.app.err, i18n.Text("program.unkept").In(l, "files", i18n.List(l, names)))
	}
	return err
}

// predicate compiles --until. It returns nil if the flag is not set.
func (h *runCmd) predicate() (*predicate.Predicate, error) {
	if h.until == "" {
		return nil, nil
	}
	p, err := command.CompilePredicate(h.until)
	if err != nil {
		return nil, fmt.Errorf("--until: %w", err)
	}
	return p, nil
}

// printResult prints the result of a script command that is not an event, such as a share code or a write path.
func (h *runCmd) printResult(out *bufio.Writer, s *session.Session, c *command.Call, text string) {
	h.awaitEtcdctl(s)
	switch c.Action {
	case command.Follow:
		text = strings.Join(plain.RequestPath(h.app.outputLang(), s, text), "\n")
	case command.Requests:
		text = strings.Join(plain.Requests(h.app.outputLang(), s), "\n")
	case command.Help:
		text = manual.Explain(h.app.outputLang(), c.Name)
	case command.Mark, command.Ask:
		if words := c.Message.In(h.app.outputLang()); words != "" {
			h.printed[s.Pos()] += "— " + words + "\n"
		}
		return
	case command.Share, command.Branches, command.SnapshotStatus, command.Twin, command.Find, command.Invariants:
	case command.Glossary:
		var err error
		if text, err = glossary.Explain(h.app.outputLang(), c.Name); err != nil {
			text = i18n.Error(h.app.outputLang(), err)
		}
	default:
		return
	}
	if h.events == "summary" && text != "" {
		printf(out, "%s\n", frame.SafeLines(text))
	}
}

// awaitEtcdctl advances time until a pending etcdctl command has finished, and collects its output. It ignores
// simulation errors, which recur when the run continues.
func (h *runCmd) awaitEtcdctl(s *session.Session) {
	h.printer.Track(s.Event(s.Pos()))
	for err := error(nil); err == nil && h.printer.Blocking(s.View()); {
		_, err = s.RunTo(s.Now()+s.Config().Timing.Tick, 0)
	}
	for _, out := range h.printer.Print(s.View()) {
		h.printed[out.Event] += out.Text
	}
}

// finish runs until the predicate holds or the end time is reached. unmet reports whether there is a predicate and it
// does not hold.
func finish(s *session.Session, until *predicate.Predicate, end clock.Time) (unmet bool, err error) {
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

// report prints the history in the selected format, followed by the hashes and violations.
func (h *runCmd) report(s *session.Session, out *bufio.Writer) error {
	switch h.events {
	case "json":
		printJSON(s, out, h.app.outputLang())
		return nil
	case "mermaid":
		at := explain.Instant{View: s.View(), Now: s.Now(), Pos: s.Pos(), Event: s.Event}
		printf(out, "%s", sequence.Mermaid(at, s.Oldest(), h.app.outputLang()))
		return nil
	case "summary":
		h.printSummary(s, out)
	case "table":
		if err := printTable(s, out, h.app.outputLang()); err != nil {
			return err
		}
	}
	l := h.app.outputLang()
	printf(out, "%s", i18n.Text("program.sums").In(l, "n", i18n.Number(s.Pos()),
		"events", fmt.Sprintf("0x%016x", s.EventHash()), "state", fmt.Sprintf("0x%016x", s.StateHash())))
	for _, v := range s.Violations() {
		printf(out, "%s", i18n.Text("program.broke").In(l, "name", v.Name, "n", i18n.Number(v.Event),
			"text", frame.Safe(i18n.ViolationWithInvariant(l, &v))))
	}
	return nil
}

// printf ignores errors, because a bufio.Writer returns the first one from Flush.
func printf(out *bufio.Writer, format string, args ...any) { _, _ = fmt.Fprintf(out, format, args...) }

// printSummary prints one sentence for each key event, interleaved with etcdctl's output.
func (h *runCmd) printSummary(s *session.Session, out *bufio.Writer) {
	printf(out, "%s", frame.SafeLines(h.printed[0]))
	for id := uint64(1); id <= s.Pos(); id++ {
		if e := s.Event(id); e.Level >= event.LevelSummary {
			printf(out, "%10v  %s\n", e.At, frame.Safe(i18n.Event(h.app.outputLang(), e)))
		}
		printf(out, "%s", frame.SafeLines(h.printed[id]))
	}
}
