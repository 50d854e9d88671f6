package main

import "github.com/spf13/cobra"

// firstCommand plays the first minute once more, or for a class.
func (a *app) firstCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "first",
		Short: "The first minute: a leader falls, the network is cut, two writes meet",
		Long: "The first minute, which everybody sees who starts etcdscope for the first time: kill a leader, bet on the\n" +
			"next one, cut the network, and see which of two writes stays.",
		Args: noArgs,
		RunE: func(*cobra.Command, []string) error {
			o, err := a.options()
			if err != nil {
				return err
			}
			if !a.interactive() {
				return a.plainHome(o)
			}
			o.Start = o.Onboarding
			return a.screen(o)
		},
	}
}
