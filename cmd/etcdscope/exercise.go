package main

import (
	"slices"
	"time"

	"github.com/spf13/cobra"

	"etcdscope/cluster/errdefs"
	"etcdscope/lessons/exercise"
	"etcdscope/tui"
	"etcdscope/tui/plain"
)

func (a *app) exerciseCommand() *cobra.Command {
	var seed uint64
	c := &cobra.Command{
		Use:   "exercise [TOPIC]",
		Short: "Play a Raft member in generated exercises",
		Long: "Decide what a member does with a message, by Figure 2 of the Raft paper. The exercises come\n" +
			"from random runs and never run out. TOPIC is vote (RequestVote), append (AppendEntries) or\n" +
			"leader (responses to AppendEntries); the default is all three.",
		Example:           "etcdscope exercise\netcdscope exercise append --seed 42",
		Args:              atMost(1),
		ValidArgsFunction: complete(exercise.Topics()),
		RunE: func(c *cobra.Command, args []string) error {
			topic := append(args, "")[0]
			if topic != "" && !slices.Contains(exercise.Topics(), topic) {
				return errdefs.UnknownName(errdefs.Value, topic, exercise.Topics())
			}
			o, err := a.options()
			if err != nil {
				return err
			}
			if !c.Flags().Changed("seed") {
				seed = exercise.SeedAt(time.Now())
			}
			return a.runDrill(o, seed, exercise.Topic(topic))
		},
	}
	c.Flags().Uint64Var(&seed, "seed", 0, "random seed, to give a class the same exercises (default a new one)")
	completeFlag(c, "seed", cobra.NoFileCompletions)
	return c
}

// runDrill runs exercises in the TUI or in plain mode.
func (a *app) runDrill(o tui.Options, seed uint64, topic exercise.Topic) error {
	d, err := exercise.NewDrill(seed, topic)
	if err != nil {
		return err
	}
	if !a.interactive() {
		p := a.plainOptions(o)
		p.Drill = d
		return plain.Run(p, a.in, a.out)
	}
	o.Start = func(m *tui.App) error { return m.ShowExercises(d) }
	return a.runTUI(o)
}
