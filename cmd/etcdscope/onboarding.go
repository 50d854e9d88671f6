package main

import "github.com/spf13/cobra"

// firstCommand returns the command that replays the onboarding tour.
func (a *app) firstCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "first",
		Short: "Replay the introductory tour",
		Long: "Replay the one-minute tour shown on first start: crash the leader, predict the next one,\n" +
			"partition the network, and see which of two writes survives.",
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
			return a.runTUI(o)
		},
	}
}
