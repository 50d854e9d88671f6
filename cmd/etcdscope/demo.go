package main

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"etcdscope/cluster/errdefs"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/plain"
)

func (a *app) demoCommand() *cobra.Command {
	play := false
	c := &cobra.Command{
		Use:   "demo [NAME]",
		Short: "Play a short demo that answers a common question",
		Long: "Answer a common question about etcd with a demo of about 30 seconds. Without NAME, list the\n" +
			"demos. With --plain, print the answer as text.",
		Example: "etcdscope demo two-leaders\netcdscope demo fig8 --plain",
		Args:    atMost(1),
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
			return completeDemos(), cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 {
				return a.listDemos()
			}
			if args[0] == copiesDemo {
				return a.showCopies()
			}
			l, ok := lessons.Demo(args[0])
			if !ok {
				return errdefs.UnknownName(errdefs.Demo, args[0], lessons.DemoNames())
			}
			return a.runDemo(l, play)
		},
	}
	c.Flags().BoolVar(&play, "play", false, "skip the narration and take over the cluster in its final state")
	return c
}

func completeDemos() []cobra.Completion {
	return append(completeQuestions(), cobra.CompletionWithDesc(copiesDemo, i18n.Text("copies.title").In(i18n.English)))
}

// completeQuestions returns completions for the demos that are implemented as lessons.
func completeQuestions() (out []cobra.Completion) {
	for _, c := range lessons.Demos() {
		for _, l := range c.Lessons {
			out = append(out, cobra.CompletionWithDesc(l.ID, l.Title[i18n.English]))
		}
	}
	return out
}

// runDemo plays a demo. Without a terminal it prints the demo's text.
func (a *app) runDemo(l *lessons.Lesson, play bool) error {
	o, err := a.options()
	if err != nil {
		return err
	}
	if o.Lesson, o.TakeOver = l, play; a.interactive() {
		return a.runTUI(o)
	}
	_, err = fmt.Fprint(a.out, plain.DemoText(o.Lang, l))
	return err
}

// listDemos prints the name and title of each demo.
func (a *app) listDemos() error {
	o, err := a.options()
	if err != nil {
		return err
	}
	width := 0
	for _, name := range lessons.DemoNames() {
		width = max(width, len(name))
	}
	var b strings.Builder
	for _, c := range lessons.Demos() {
		b.WriteString(c.Title.In(o.Lang) + "\n")
		for _, l := range c.Lessons {
			fmt.Fprintf(&b, "  %-*s  %s\n", width, l.ID, l.Title.In(o.Lang))
		}
		b.WriteString("\n")
	}
	fmt.Fprintf(&b, "  %-*s  %s\n\n", width, copiesDemo, i18n.Text("copies.title").In(o.Lang))
	_, err = fmt.Fprintln(a.out, b.String()+i18n.DemoList(o.Lang))
	return err
}
