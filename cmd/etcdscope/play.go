package main

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/link"
)

func (a *app) playCommand() *cobra.Command {
	w := &setup{app: a}
	c := &cobra.Command{
		Use:   "play [FILE]",
		Short: "Start a sandbox, or open a saved session or scenario",
		Long: "Start an interactive sandbox. FILE is a session written by the save command, or a scenario: a\n" +
			"script of simulator commands that runs before you take over.\n\n" + rulesHelp,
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
			w.takeOver = true
			s, err := w.open(args[0], nil)
			if s == nil {
				return err
			}
			if err != nil { // open the session anyway, so that the user can see what caused the error
				o.Notice = i18n.Error(a.uiLang(), err)
			}
			if err != nil && !a.interactive() {
				printError(a.err, o.Notice)
			}
			w.files.EndScript()
			o.Twin, o.View = w.twin, cmp.Or(o.View, w.lastView)
			return a.show(s, o, args[0])
		},
	}
	w.flags(c)
	c.Flags().Lookup("seed").Usage += fmt.Sprintf("; without FILE the default is %d", sandboxSeed)
	return c
}

// sandbox starts an interactive session with the cluster configured by the flags.
func (a *app) sandbox(w *setup) error {
	o, err := a.options()
	if err != nil {
		return err
	}
	if o.Config, err = w.config(); err != nil {
		return err
	}
	if !w.cmd.Flags().Changed("seed") {
		o.Config.Seed = sandboxSeed
	}
	if a.interactive() {
		o.Sandbox = true
		return a.runTUI(o)
	}
	s, err := session.New(o.Config, o.Sessions)
	if err != nil {
		return err
	}
	return a.show(s, o, "sandbox")
}

// sandboxSeed is the default seed of the sandbox. It was chosen so that the first leader crash leads to an election
// with one candidate and no split vote.
const sandboxSeed = 187

// openCommand returns the open command. It has no completion because share codes are pasted.
func (a *app) openCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "open CODE",
		Short: "Open a share code or link",
		Long: "Open the state stored in a share code or link. Press y in the simulator to copy a share code,\n" +
			"or a link if --site-url is set.",
		Example:           "etcdscope open es9-AAAA...\netcdscope open https://example.org/etcd/#es9-AAAA...",
		ValidArgsFunction: cobra.NoFileCompletions,
		Args: func(c *cobra.Command, args []string) error {
			if len(args) == 0 {
				return exactlyOne(c, args)
			}
			return nil
		},
		// Mail clients wrap long lines, so a code may arrive as several arguments.
		RunE: func(_ *cobra.Command, args []string) error {
			o, err := a.options()
			if err != nil {
				return err
			}
			code, view := link.Split(strings.Join(args, ""))
			s, err := session.OpenShareCode(code, o.Sessions)
			if err != nil {
				return err
			}
			if o.View == "" && cue.IsScreen(view.Name) { // a later version may have other views
				o.View = view.Name
			}
			if o.Member == 0 && view.Member <= uint64(len(s.View().Members)) {
				o.Member = view.Member
			}
			o.SiteURL = a.resolveSiteURL(args[0])
			return a.show(s, o, "shared")
		},
	}
}
