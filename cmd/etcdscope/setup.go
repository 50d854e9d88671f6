package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/manual"
	"etcdscope/lessons/i18n/searchtext"
	"etcdscope/lessons/talk"
	"etcdscope/tui/link"
	"etcdscope/tui/plain"
	"etcdscope/tui/twin"
)

// open creates a session from a share code or from a file that contains a saved session, a share code or a scenario. If
// reply is not nil, it receives the result of each scenario line. If a wait or an assertion fails, open returns both
// the session at that point and the error.
func (w *setup) open(name string, reply func(*session.Session, *command.Call, string)) (*session.Session, error) {
	s, t, err := w.begin(name)
	if t == nil || err != nil {
		return s, err
	}
	err = w.execScript(s, t, reply)
	if err != nil && !errors.As(err, new(failure)) {
		return nil, closeSession(s, errors.Join(withViolations(s, err), w.endTwin()))
	}
	s.MarkSaved()
	return s, err
}

// begin opens a saved session or share code. For a scenario it returns the initial session and the script to execute.
func (w *setup) begin(name string) (*session.Session, *talk.Talk, error) {
	text, _ := link.Split(name)
	var err error
	if session.IsShareCode(text) {
		name = "CODE"
	} else if text, err = readScript(name); err != nil {
		return nil, nil, err
	}
	o, err := w.sessions()
	if err != nil {
		return nil, nil, err
	}
	if w.files, err = w.app.files(filepath.Dir(name)); err != nil {
		return nil, nil, err
	}
	o.Files = w.files
	shared := session.IsShareCode(text)
	if shared || session.IsSavedSession(text) {
		if err := w.rejectClusterFlags(name); err != nil {
			return nil, nil, err
		}
		if shared {
			s, err := session.OpenShareCode(text, o)
			return s, nil, err
		}
		s, err := session.Load(name, strings.NewReader(text), o)
		return s, nil, err
	}
	c, err := w.config()
	if err != nil {
		return nil, nil, err
	}
	t, err := talk.ReadWithConfig(c, name, text)
	if err != nil {
		return nil, nil, err
	}
	c, err = w.configOf(t)
	if err != nil {
		return nil, nil, err
	}
	s, err := session.New(c, o)
	w.app.current = s
	return s, t, err
}

// rejectClusterFlags returns an error if a cluster flag is set, for input that has its own configuration and would
// silently ignore the flag.
func (w *setup) rejectClusterFlags(name string) error {
	for _, flag := range setupFlags {
		if w.cmd.Flags().Changed(flag) {
			return &errdefs.CommandError{Reason: errdefs.ConfigConflict, Text: name, Hint: "--" + flag}
		}
	}
	return nil
}

// sessions returns the session options. Reports and recordings need the whole history, so it is not trimmed for them.
func (w *setup) sessions() (session.Options, error) {
	o, err := w.app.sessions()
	if !w.takeOver {
		o.Window = -1
	}
	return o, err
}

// cluster returns a session in the initial state of t.
func (w *setup) cluster(t *talk.Talk) (*session.Session, error) {
	o, err := w.sessions()
	if err != nil {
		return nil, err
	}
	if o.Files, err = w.app.files(filepath.Dir(t.File)); err != nil {
		return nil, err
	}
	c, err := w.configOf(t)
	if err != nil {
		return nil, err
	}
	s, err := session.New(c, o)
	w.app.current = s
	return s, err
}

// dryRun executes the presentation t in the session s and closes s, to find errors before t is shown.
func (w *setup) dryRun(s *session.Session, t *talk.Talk) error {
	return closeSession(s, errors.Join(w.execScript(s, t, nil), w.endTwin()))
}

// configOf combines the flags with the script's header. It is an error for both to set the same option.
func (w *setup) configOf(t *talk.Talk) (config.Config, error) {
	for _, flag := range setupFlags {
		if w.cmd.Flags().Changed(flag) && (t.Configures(flag) || flag == "rule" && t.Configures("rules")) {
			return config.Config{}, &errdefs.CommandError{Reason: errdefs.ConfigConflict, Text: t.File, Hint: "--" + flag}
		}
	}
	c, err := w.config()
	if err != nil {
		return c, err
	}
	return t.Config(c)
}

// readScript reads the named file or, if it does not exist, the built-in presentation of that name.
func readScript(name string) (string, error) {
	text, err := readFile(name)
	if t, ok := talk.Find(name); ok && errors.Is(err, fs.ErrNotExist) {
		return t.Text, nil
	}
	return text, err
}

// readFile reads a text file of at most readLimit bytes and strips a byte order mark.
func readFile(name string) (string, error) {
	f, err := os.Open(name)
	if err != nil {
		return "", readError(name, err)
	}
	text, err := io.ReadAll(io.LimitReader(f, readLimit+1))
	if err = errors.Join(err, f.Close()); err != nil {
		return "", readError(name, err)
	}
	if len(text) > readLimit {
		return "", &errdefs.CommandError{Reason: errdefs.FileTooLong, Text: name, N: readLimit}
	}
	return strings.TrimPrefix(string(text), byteOrderMark), nil
}

// readError formats err with the file name once, as in "FILE: no such file or directory".
func readError(name string, err error) error {
	var at *os.PathError
	if errors.As(err, &at) {
		err = at.Err
	}
	return fmt.Errorf("%s: %w", name, err)
}

// execScript executes the lines of a scenario after its header. Errors begin with file:line. An unmet wait or assertion
// is a failure, not a usage error.
func (w *setup) execScript(
	s *session.Session, t *talk.Talk, reply func(*session.Session, *command.Call, string),
) error {
	n, lines := 0, uint64(strings.Count(t.Text, "\n"))+1
	defer w.app.setProgress(lines, lines)
	for line := range strings.SplitSeq(t.Text, "\n") {
		w.app.setProgress(uint64(n), lines)
		if n++; n < t.BodyLine {
			continue
		}
		err := w.execLine(s, strings.TrimSuffix(line, "\r"), reply)
		switch {
		case errors.Is(err, errdefs.ConditionTimeout):
			return failure{fmt.Errorf("%s:%d: %w %w", t.File, n, err, &errdefs.CommandError{Reason: errdefs.OverrideHint})}
		case errors.Is(err, errdefs.AssertionFailed):
			return failure{fmt.Errorf("%s:%d: %w", t.File, n, err)}
		case err != nil:
			return fmt.Errorf("%s:%d: %w", t.File, n, err)
		}
	}
	return nil
}

// execLine parses and executes one line, expanding repeat.
func (w *setup) execLine(s *session.Session, line string, reply func(*session.Session, *command.Call, string)) error {
	call, err := twin.Parse(w.twin, s, line)
	if err = cmp.Or(err, w.app.checkMemory()); err != nil || call == nil {
		return err
	}
	if call.Action == command.Repeat {
		for range call.N {
			for _, line := range call.Lines {
				if err := w.execLine(s, line, reply); err != nil {
					return err
				}
			}
		}
		return nil
	}
	if call.Action == command.Show {
		w.lastView = call.Name
	}
	out, err := w.execCall(s, call)
	if err == nil && reply != nil {
		reply(s, call, out)
	}
	return err
}

// execCall executes a parsed command and returns its output.
func (w *setup) execCall(s *session.Session, c *command.Call) (out string, err error) {
	switch {
	case c.Action == command.Find:
		return w.execFind(s, c.Query)
	case c.Action == command.Invariants:
		return strings.Join(searchtext.InvariantLines(w.app.outputLang(), s.Violations()), "\n"), nil
	case c.Action != command.Twin:
		result, err := s.Run(c)
		return i18n.Result(w.app.outputLang(), &result), err
	case c.Difference != nil || c.Name != "":
		w.twin, err = twin.Exec(w.twin, s, c)
		return "", err
	case w.twin == nil:
		return manual.Explain(w.app.outputLang(), c.Spec.Name), nil
	}
	return w.compare()
}

// compare returns a comparison of the session and its twin.
func (w *setup) compare() (string, error) {
	if err := w.twin.Follow(); err != nil {
		return "", err
	}
	return strings.Join(plain.Compare(w.app.outputLang(), w.twin), "\n"), nil
}

func (w *setup) endTwin() error {
	if w.twin == nil {
		return nil
	}
	err := w.twin.Close()
	w.twin = nil
	return err
}

// closeSession closes s and joins any error with err.
func closeSession(s *session.Session, err error) error { return errors.Join(err, s.Close()) }
