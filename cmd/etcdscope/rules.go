package main

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"etcdscope/cluster/config"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// rulesCommand returns the command that lists the rules that can be disabled.
func (a *app) rulesCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "rules",
		Short: "List the rules that can be disabled",
		Long: "List the Raft rules that can be disabled, with a description and source for each. Disabling a\n" +
			"rule marked unsafe can lose acknowledged writes; disabling any other only slows or stalls the\n" +
			"cluster.",
		Args: noArgs,
		RunE: func(*cobra.Command, []string) error { return a.listRules() },
	}
}

func (a *app) listRules() error {
	rows := [][]string{}
	for _, r := range config.Rules() {
		without := i18n.Text("program.rule-progress")
		if r.Safety {
			without = i18n.Text("program.rule-safety")
		}
		meaning := fmt.Sprintf("%s (%s)", i18n.Rule(a.outputLang(), r.Name), r.Source)
		rows = append(rows, []string{r.Name, without.In(a.outputLang()), meaning})
	}
	_, err := fmt.Fprintln(a.out, strings.Join(frame.Columns(rows), "\n"))
	return err
}
