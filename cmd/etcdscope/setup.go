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
	"etcdscope/lessons/talk"
	"etcdscope/tui/plain"
	"etcdscope/tui/twin"
)

// open makes a session from a share code or a file: a saved session, a share code in a file, or a scenario whose lines
// are carried out. reply gets the answer to each line of a scenario, and may be nil. Where a line does not hold that
// waits for something or expects it, the session comes with the error, as it is then.
func (w *setup) open(name string, reply func(*session.Session, *command.Call, string)) (*session.Session, error) {
	s, t, err := w.begin(name)
	if t == nil || err != nil {
		return s, err
	}
	err = w.carryOut(s, t, reply)
	if err != nil && !errors.As(err, new(failed)) {
		return nil, closing(s, errors.Join(judged(s, err), w.endTwin()))
	}
	s.MarkSaved()
	return s, err
}

// begin opens a saved session, or the cluster of a scenario, with what is going to happen in it.
func (w *setup) begin(name string) (*session.Session, *talk.Talk, error) {
	text, err := name, error(nil)
	if session.IsShared(text) {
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
	shared := session.IsShared(text)
	if shared || session.IsSaved(text) {
		if err := w.bringsOwn(name); err != nil {
			return nil, nil, err
		}
		if shared {
			s, err := session.Open(text, o)
			return s, nil, err
		}
		s, err := session.Load(name, strings.NewReader(text), o)
		return s, nil, err
	}
	c, err := w.config()
	if err != nil {
		return nil, nil, err
	}
	t, err := talk.ReadFor(c, name, text)
	if err != nil {
		return nil, nil, err
	}
	c, err = w.configOf(t)
	if err != nil {
		return nil, nil, err
	}
	s, err := session.New(c, o)
	w.app.shown = s
	return s, t, err
}

// bringsOwn refuses flags about the cluster for what brings its own: without a word they would change nothing.
func (w *setup) bringsOwn(name string) error {
	for _, flag := range setupFlags {
		if w.cmd.Flags().Changed(flag) {
			return &errdefs.CommandError{Reason: errdefs.ConfigConflict, Text: name, Hint: "--" + flag}
		}
	}
	return nil
}

// sessions are the options for what is opened. A report or a film goes back to its beginning, however long it is.
func (w *setup) sessions() (session.Options, error) {
	o, err := w.app.sessions()
	if !w.playsOn {
		o.Window = -1
	}
	return o, err
}

// cluster is that of a talk, at its beginning.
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
	w.app.shown = s
	return s, err
}

// tryOut carries out a talk once, before it is shown: errors name their line.
func (w *setup) tryOut(s *session.Session, t *talk.Talk) error {
	return closing(s, errors.Join(w.carryOut(s, t, nil), w.endTwin()))
}

// configOf is the configuration of a scenario: its first lines say what no flag may say otherwise.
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

// readScript reads a file, or one of the talks that come with the program.
func readScript(name string) (string, error) {
	text, err := readFile(name)
	if t, ok := talk.Find(name); ok && errors.Is(err, fs.ErrNotExist) {
		return t.Text, nil
	}
	return text, err
}

// readFile reads a whole text.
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

// readError names the file once, as "FILE: no such file or directory".
func readError(name string, err error) error {
	var at *os.PathError
	if errors.As(err, &at) {
		err = at.Err
	}
	return fmt.Errorf("%s: %w", name, err)
}

// carryOut carries out the lines of a scenario behind those that say which cluster it is. Errors begin with name:line;
// what does not hold is an outcome, no wrong input.
func (w *setup) carryOut(
	s *session.Session, t *talk.Talk, reply func(*session.Session, *command.Call, string),
) error {
	n, lines := 0, uint64(strings.Count(t.Text, "\n"))+1
	defer w.app.tell(lines, lines)
	for line := range strings.SplitSeq(t.Text, "\n") {
		w.app.tell(uint64(n), lines)
		if n++; n < t.Body {
			continue
		}
		err := w.line(s, strings.TrimSuffix(line, "\r"), reply)
		switch {
		case errors.Is(err, errdefs.ConditionTimeout):
			return failed{fmt.Errorf("%s:%d: %w %w", t.File, n, err, &errdefs.CommandError{Reason: errdefs.OverrideHint})}
		case errors.Is(err, errdefs.AssertionFailed):
			return failed{fmt.Errorf("%s:%d: %w", t.File, n, err)}
		case err != nil:
			return fmt.Errorf("%s:%d: %w", t.File, n, err)
		}
	}
	return nil
}

// line carries out one line, or those that it repeats.
func (w *setup) line(s *session.Session, line string, reply func(*session.Session, *command.Call, string)) error {
	call, err := twin.Parse(w.twin, s, line)
	if err = cmp.Or(err, w.app.bounded()); err != nil || call == nil {
		return err
	}
	if call.Action == command.Repeat {
		for range call.N {
			for _, line := range call.Lines {
				if err := w.line(s, line, reply); err != nil {
					return err
				}
			}
		}
		return nil
	}
	if call.Action == command.Show {
		w.shown = call.Name
	}
	out, err := w.give(s, call)
	if err == nil && reply != nil {
		reply(s, call, out)
	}
	return err
}

// give carries out one line of a scenario.
func (w *setup) give(s *session.Session, c *command.Call) (out string, err error) {
	switch {
	case c.Action != command.Twin:
		brought, err := s.Run(c)
		return i18n.Result(w.app.words(), &brought), err
	case c.Difference != nil || c.Name != "":
		w.twin, err = twin.Exec(w.twin, s, c)
		return "", err
	case w.twin == nil:
		return manual.Explain(w.app.words(), c.Spec.Name), nil
	}
	return w.compare()
}

// compare says how the session and its twin are.
func (w *setup) compare() (string, error) {
	if err := w.twin.Follow(); err != nil {
		return "", err
	}
	return strings.Join(plain.Compare(w.app.words(), w.twin), "\n"), nil
}

func (w *setup) endTwin() error {
	if w.twin == nil {
		return nil
	}
	err := w.twin.Close()
	w.twin = nil
	return err
}

// closing closes a session after an error, or at the end.
func closing(s *session.Session, err error) error { return errors.Join(err, s.Close()) }
