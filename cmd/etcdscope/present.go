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

// presentation is one invocation of present.
type presentation struct {
	stages
	notes bool
}

func (a *app) presentCommand() *cobra.Command {
	p := &presentation{stages: stages{setup: setup{app: a}}}
	c := &cobra.Command{
		Use:   "present [NAME|FILE...]",
		Short: "Show scripts and demos to an audience, from mark to mark, with a clicker",
		Long: "Show scripts and demos to an audience. Every press of a clicker plays to the next mark, where the\n" +
			"picture stands under its caption. Several names are one talk; without one, the talks that come with the\n" +
			"program are listed.\n\n" +
			"  PgDn, right, space, enter   on\n" +
			"  PgUp, left                  back\n" +
			"  b or .                      a black screen\n" +
			"  a b c ...                   count the answers to a question; a capital letter takes one back\n" +
			"  q q                         end\n\n" +
			"Any other key is free play, to answer a \"what if\"; the next press of the clicker leads back to the plan.\n\n" +
			"In a second terminal, etcdscope present --notes shows what only the speaker sees. With --plain the talk is\n" +
			"printed: captions, notes and questions.",
		Example: "etcdscope present first-election two-leaders\netcdscope present mine.txt\netcdscope present --notes",
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
			return append(completeScenes(), completeQuestions()...), cobra.ShellCompDirectiveDefault
		},
		RunE: func(c *cobra.Command, args []string) error {
			a.projector = a.projector || !c.Flags().Changed("projector")
			if p.notes {
				return a.showNotes()
			}
			if len(args) == 0 {
				return a.listScenes()
			}
			return p.start(args)
		},
	}
	p.flags(c)
	c.Flags().BoolVar(&p.notes, "notes", false, "show the notes of the talk that runs in another terminal")
	return c
}

// start shows the talk. Whatever is wrong with it is said before anything is seen.
func (p *presentation) start(names []string) error {
	o, err := p.app.options()
	if err != nil {
		return err
	}
	plan := present.Plan{}
	if plan.Talks, err = p.read(names); err != nil {
		return err
	}
	if !p.app.interactive() {
		return present.Print(p.app.out, o.Lang, plan.Talks)
	}
	began := time.Now()
	plan.Open, plan.Names = p.open, p.names
	plan.OnNotes = func(page speaker.Page) {
		page.Began = began
		_ = speaker.Write(p.app.dir.Path, page) // the talk goes on without notes
	}
	o.Start = func(m *tui.App) error {
		_, err := present.Start(m, plan)
		return err
	}
	return p.app.screen(o)
}

// read reads the talks and carries each out once: whatever is wrong in any of them is told together.
func (p *presentation) read(names []string) (talks []*talk.Talk, err error) {
	for _, name := range names {
		if l, ok := p.demo(name); ok {
			t, wrong := p.add(l)
			talks, err = append(talks, t), errors.Join(err, wrong, p.bringsOwn(name))
			continue
		}
		s, t, wrong := p.begin(name)
		switch {
		case wrong != nil:
		case t == nil: // a saved session has no marks to stop at
			wrong = closing(s, &errdefs.CommandError{
				Reason: errdefs.InvalidArgument, Text: name, Hint: "present SCRIPT, play " + name,
			})
		default:
			wrong = p.tryOut(s, t)
		}
		if p.app.interactive() && errors.As(wrong, new(failed)) { // the talk stops there, and shows why
			wrong = nil
		}
		talks, err = append(talks, t), errors.Join(err, wrong)
	}
	return talks, err
}

// demo finds the question of this name, unless a file or a scene has it.
func (p *presentation) demo(name string) (*lessons.Lesson, bool) {
	if _, err := os.Stat(name); err == nil {
		return nil, false
	}
	if _, taken := talk.Find(name); taken {
		return nil, false
	}
	return lessons.Demo(name)
}

// showNotes shows what the talk in another terminal tells its speaker.
func (a *app) showNotes() error {
	o, err := a.options()
	if err != nil {
		return err
	}
	return speaker.Run(speaker.New(o.Theme, o.Lang, o.ASCII, a.env, time.Now()), a.in, a.out, a.environ)
}
