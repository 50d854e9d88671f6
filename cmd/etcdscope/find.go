package main

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/find"
	"etcdscope/cluster/predicate"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/searchtext"
	"etcdscope/tui/frame"
)

// findCmd holds the flags of the find command.
type findCmd struct {
	setup
	after string
	runs  int
	play  bool
}

func (a *app) findCommand() *cobra.Command {
	k := &findCmd{setup: setup{app: a}}
	c := &cobra.Command{
		Use:   "find [QUESTION | PREDICATE [then PREDICATE]...]",
		Short: "Search for a run in which something happens",
		Long: "Try random faults until something happens, shorten that run, and print it as a script for\n" +
			"etcdscope run or etcdscope play. Without arguments, list the named questions.\n\n" +
			"A predicate is written as for run until; see docs/predicates.md. In A then B, B must hold at a\n" +
			"later event than A. The same arguments always give the same result. If nothing is found, the\n" +
			"exit status is 1; the search is not exhaustive, so that is not a proof.\n\n" + rulesHelp,
		Example: "etcdscope find figure-8 --play\netcdscope find stale-read > stale.txt\n" +
			"etcdscope find --nodes 3 'split_vote() then count(truncate) >= 1'",
		ValidArgsFunction: complete(predicate.Questions.Names()),
		RunE:              func(_ *cobra.Command, args []string) error { return k.run(strings.Join(args, " ")) },
	}
	k.flags(c)
	f := c.Flags()
	f.StringVar(&k.after, "after", "", "continue this saved session, scenario or share code")
	f.IntVar(&k.runs, "runs", find.DefaultRuns, "give up after this many runs")
	f.BoolVar(&k.play, "play", false, "open the result in the simulator instead of printing it")
	completeFlag(c, "runs", cobra.NoFileCompletions)
	return c
}

func (k *findCmd) run(condition string) error {
	if strings.TrimSpace(condition) == "" {
		return k.listQuestions()
	}
	q, err := command.ParseQuestion(condition)
	if err != nil {
		return err
	}
	if q.Runs = k.runs; k.runs < 1 || k.runs > command.MaxRuns {
		return fmt.Errorf("--runs: %w", &errdefs.CommandError{
			Reason: errdefs.BadNumber, Text: fmt.Sprint(k.runs), N: 1, Limit: command.MaxRuns,
		})
	}
	s, err := k.start()
	if s == nil {
		return err
	}
	var r *find.Result
	if err = errors.Join(err, k.endTwin()); err == nil {
		r, err = k.search(s, q)
	}
	switch {
	case err != nil:
		return closeSession(s, err)
	case k.play:
		return k.open(s, r)
	}
	_, err = fmt.Fprint(k.app.out, frame.SafeLines(k.script(s.Config(), r)))
	return closeSession(s, err)
}

func (k *findCmd) listQuestions() error {
	var rows [][]string
	for _, q := range predicate.Questions {
		rows = append(rows, []string{q.Name, searchtext.Question(k.app.outputLang(), q.Name)})
	}
	_, err := fmt.Fprintln(k.app.out, strings.Join(frame.Columns(rows), "\n"))
	return err
}

// start returns the session from which to search.
func (k *findCmd) start() (*session.Session, error) {
	if k.takeOver = k.play; k.after != "" {
		s, err := k.setup.open(k.after, nil)
		if s != nil {
			k.files.EndScript()
		}
		return s, err
	}
	c, err := k.config()
	if err != nil {
		return nil, err
	}
	o, err := k.sessions()
	if err != nil {
		return nil, err
	}
	return session.New(c, o)
}

// search runs a search and shows its progress on a terminal. Finding nothing is a failure, not a usage error.
func (w *setup) search(s *session.Session, q *command.Query) (*find.Result, error) {
	const interval = 200 * time.Millisecond
	out, shown := w.app.progressWriter(), time.Now()
	r, err := find.Run(s, q, func(p find.Progress) error {
		if time.Since(shown) > interval {
			shown = time.Now()
			_, _ = fmt.Fprintf(out, "\r%s\x1b[K", frame.Safe(searchtext.Progress(w.app.uiLang(), q, p))) // best effort
		}
		return w.app.checkMemory()
	})
	_, _ = fmt.Fprint(out, "\r\x1b[K")
	if errors.Is(err, errdefs.NotFound) {
		err = failure{err}
	}
	return r, err
}

// script returns the result as a scenario. Unless it continues another one, it begins with the configuration.
func (k *findCmd) script(c config.Config, r *find.Result) string {
	l := k.app.outputLang()
	comment := func(text string) string { return "# " + frame.Safe(text) }
	lines := []string{comment(searchtext.Goal(l, r.Query)), comment(searchtext.Found(l, r))}
	if k.after != "" {
		lines = append(lines, comment(i18n.Text("find.continues").In(l, "file", k.after)))
	} else {
		lines = append(lines, fmt.Sprint("nodes ", c.Nodes), fmt.Sprint("seed ", c.Seed), "profile "+c.Profile)
		for _, rule := range c.Off { // a rule at the top of a scenario is part of its configuration
			lines = append(lines, "rule "+rule+" off")
		}
	}
	return strings.Join(append(lines, r.Lines...), "\n") + "\n"
}

// open plays the result in s and hands s to the user.
func (k *findCmd) open(s *session.Session, r *find.Result) error {
	o, err := k.app.options()
	if err == nil {
		_, err = r.Play(s)
	}
	if err != nil {
		return closeSession(s, err)
	}
	if r.Query.Named != nil && o.View == "" {
		o.View = r.Query.Named.View
	}
	s.MarkSaved()
	o.Notice = searchtext.Goal(o.Lang, r.Query)
	return k.app.show(s, o, r.Query.Text())
}

// execFind executes the find command of a scenario, and returns its output.
func (w *setup) execFind(s *session.Session, q *command.Query) (string, error) {
	l := w.app.outputLang()
	if q == nil {
		return strings.Join(searchtext.Questions(l), "\n"), nil
	}
	r, err := w.search(s, q)
	if err != nil {
		return "", err
	}
	_, err = r.Play(s)
	return strings.Join(append([]string{searchtext.Found(l, r)}, r.Lines...), "\n"), err
}
