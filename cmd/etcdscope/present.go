package main

import (
	"errors"
	"os"
	"time"

	"github.com/spf13/cobra"

	"etcdscope/cluster/errdefs"
	"etcdscope/lessons"
	"etcdscope/lessons/talk"
	"etcdscope/tui"
	"etcdscope/tui/present"
	"etcdscope/tui/present/speaker"
)

// presentCmd holds the flags of the present command.
type presentCmd struct {
	talkLoader
	notes bool
}

func (a *app) presentCommand() *cobra.Command {
	p := &presentCmd{talkLoader: talkLoader{setup: setup{app: a}}}
	c := &cobra.Command{
		Use:   "present [NAME|FILE...]",
		Short: "Present scripts and demos as a slide show",
		Long: "Present scripts and demos to an audience. Each press of a clicker plays to the next mark and\n" +
			"pauses there with a caption. Several names are presented in sequence; without any, the built-in\n" +
			"presentations are listed.\n\n" +
			"  PgDn, right, space, enter   next\n" +
			"  PgUp, left                  previous\n" +
			"  b or .                      blank the screen\n" +
			"  a b c ...                   count an answer in a poll; a capital letter subtracts one\n" +
			"  q q                         quit\n\n" +
			"Any other key controls the cluster, to explore a question; the next press of the clicker returns\n" +
			"to the script.\n\n" +
			"Run etcdscope present --notes in a second terminal to see the speaker notes. With --plain, the\n" +
			"captions, notes and questions are printed.",
		Example: "etcdscope present first-election two-leaders\netcdscope present mine.txt\netcdscope present --notes",
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
			return append(completePresentations(), completeQuestions()...), cobra.ShellCompDirectiveDefault
		},
		RunE: func(c *cobra.Command, args []string) error {
			a.projector = a.projector || !c.Flags().Changed("projector")
			if p.notes {
				return a.showNotes()
			}
			if len(args) == 0 {
				return a.listPresentations()
			}
			return p.start(args)
		},
	}
	p.flags(c)
	c.Flags().BoolVar(&p.notes, "notes", false, "show speaker notes for the presentation in another terminal")
	return c
}

// start runs the presentations. All errors are reported before the screen opens.
func (p *presentCmd) start(names []string) error {
	o, err := p.app.options()
	if err != nil {
		return err
	}
	plan := present.Plan{}
	if plan.Talks, err = p.load(names); err != nil {
		return err
	}
	if !p.app.interactive() {
		return present.Print(p.app.out, o.Lang, plan.Talks)
	}
	began := time.Now()
	plan.Open, plan.Names = p.open, p.names
	plan.OnNotes = func(page speaker.Page) {
		page.Began = began
		_ = speaker.Write(p.app.dir.Path, page) // speaker notes are best effort
	}
	o.Start = func(m *tui.App) error {
		_, err := present.Start(m, plan)
		return err
	}
	return p.app.runTUI(o)
}

// load reads the presentations and dry-runs each one, so that all errors are reported together.
func (p *presentCmd) load(names []string) (talks []*talk.Talk, err error) {
	for _, name := range names {
		if l, ok := p.demo(name); ok {
			t, loadErr := p.add(l)
			talks, err = append(talks, t), errors.Join(err, loadErr, p.rejectClusterFlags(name))
			continue
		}
		s, t, loadErr := p.begin(name)
		switch {
		case loadErr != nil:
		case t == nil: // a saved session has no marks to stop at
			loadErr = closeSession(s, &errdefs.CommandError{
				Reason: errdefs.InvalidArgument, Text: name, Hint: "present SCRIPT, play " + name,
			})
		default:
			loadErr = p.dryRun(s, t)
		}
		// not fatal: the presentation will stop at the failing line and show the error
		if p.app.interactive() && errors.As(loadErr, new(failure)) {
			loadErr = nil
		}
		talks, err = append(talks, t), errors.Join(err, loadErr)
	}
	return talks, err
}

// demo returns the named demo, unless a file or a built-in presentation has that name.
func (p *presentCmd) demo(name string) (*lessons.Lesson, bool) {
	if _, err := os.Stat(name); err == nil {
		return nil, false
	}
	if _, taken := talk.Find(name); taken {
		return nil, false
	}
	return lessons.Demo(name)
}

// showNotes displays the speaker notes of the presentation running in another terminal.
func (a *app) showNotes() error {
	o, err := a.options()
	if err != nil {
		return err
	}
	return speaker.Run(speaker.New(o.Theme, o.Lang, o.ASCII, a.env, time.Now()), a.in, a.out, a.environ)
}
