package main

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
)

func (a *app) playCommand() *cobra.Command {
	w := &setup{app: a}
	c := &cobra.Command{
		Use:   "play [FILE]",
		Short: "Free play, or open a saved session or a scenario",
		Long: "Free play with a cluster of your own. FILE is a session that was saved with the command save, or a\n" +
			"scenario: lines of the command language that are carried out before you take over.\n\n" + rulesHelp,
		Example: "etcdscope play --nodes 3 --seed 42\netcdscope play --profile etcd --rule prevote=off\n" +
			"etcdscope play lost-write.txt",
		Args: atMost(1),
		RunE: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 {
				return a.sandbox(w)
			}
			o, err := a.options()
			if err != nil {
				return err
			}
			w.playsOn = true
			s, err := w.open(args[0], nil)
			if s == nil {
				return err
			}
			if err != nil { // the session shows why
				o.Notice = i18n.Error(a.speech(), err)
			}
			if err != nil && !a.interactive() {
				complain(a.err, o.Notice)
			}
			w.files.EndScript()
			o.Twin, o.View = w.twin, cmp.Or(o.View, w.shown)
			return a.show(s, o, args[0])
		},
	}
	w.flags(c)
	c.Flags().Lookup("seed").Usage += fmt.Sprintf("; without FILE it is %d", clearSeed)
	return c
}

// sandbox starts free play with the cluster of the flags.
func (a *app) sandbox(w *setup) error {
	o, err := a.options()
	if err != nil {
		return err
	}
	if o.Config, err = w.config(); err != nil {
		return err
	}
	if !w.cmd.Flags().Changed("seed") {
		o.Config.Seed = clearSeed
	}
	if a.interactive() {
		o.Sandbox = true
		return a.screen(o)
	}
	s, err := session.New(o.Config, o.Sessions)
	if err != nil {
		return err
	}
	return a.show(s, o, "sandbox")
}

// clearSeed is the seed of free play: after the first killed leader a newcomer sees one member stand for election, and
// no split vote.
const clearSeed = 187

// openCommand needs no completion: codes are pasted.
func (a *app) openCommand() *cobra.Command {
	return &cobra.Command{
		Use:               "open CODE",
		Short:             "Open the moment that a share code or a link holds",
		Long:              "Open the moment that a share code holds. The key y copies one, in a link once --page was given.",
		Example:           "etcdscope open es8-AAAA...\netcdscope open https://example.org/etcd/#es8-AAAA...",
		ValidArgsFunction: cobra.NoFileCompletions,
		Args: func(c *cobra.Command, args []string) error {
			if len(args) == 0 {
				return exactlyOne(c, args)
			}
			return nil
		},
		// Mail breaks long lines, so a code may come in several pieces.
		RunE: func(_ *cobra.Command, args []string) error {
			o, err := a.options()
			if err != nil {
				return err
			}
			s, err := session.Open(strings.Join(args, ""), o.Sessions)
			if err != nil {
				return err
			}
			o.SiteURL = a.pages(args[0])
			return a.show(s, o, "shared")
		},
	}
}
