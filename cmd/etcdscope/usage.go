package main

import (
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/command"
	"etcdscope/cluster/errdefs"

	"github.com/spf13/cobra"
)

// noArgs refuses what stands behind a command that takes nothing; at the root it is an unknown command.
func noArgs(c *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	if line := strings.Join(args, " "); !c.HasParent() && command.IsCommandWord(args[0]) {
		return &errdefs.CommandError{Reason: errdefs.SimulatorCommand, Text: line}
	}
	return errdefs.NoSuch(errdefs.Command, args[0], commandNames(c))
}

// atMost refuses more arguments than a command takes, and says how it is written.
func atMost(n int) cobra.PositionalArgs {
	return func(c *cobra.Command, args []string) error {
		if len(args) <= n {
			return nil
		}
		return &errdefs.CommandError{Reason: errdefs.InvalidArgument, Text: args[n], Hint: c.UseLine()}
	}
}

// exactlyOne wants one argument that the usage names.
func exactlyOne(c *cobra.Command, args []string) error {
	if len(args) == 0 {
		return &errdefs.CommandError{Reason: errdefs.Missing, Hint: c.UseLine()}
	}
	return atMost(1)(c, args)
}

// helpCommand is cobra's, except that a command that is not there is an error.
func helpCommand(root *cobra.Command) *cobra.Command {
	return &cobra.Command{
		Use:   "help [COMMAND]",
		Short: "Explain a command",
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
			return commandNames(root), cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(_ *cobra.Command, args []string) error {
			found, rest, err := root.Find(args)
			if err != nil || len(rest) > 0 {
				return errdefs.NoSuch(errdefs.Command, args[len(args)-1], commandNames(found))
			}
			found.InitDefaultHelpFlag()
			return found.Help()
		},
	}
}

func commandNames(c *cobra.Command) []string {
	var names []string
	for _, sub := range c.Commands() {
		if sub.IsAvailableCommand() {
			names = append(names, sub.Name())
		}
	}
	return names
}

// flagError says which flag was meant.
func flagError(c *cobra.Command, err error) error {
	var missing interface {
		error
		GetSpecifiedName() string
		GetSpecifiedShortnames() string
	}
	if !errors.As(err, &missing) {
		return badValue(c, err)
	}
	name := "--" + missing.GetSpecifiedName()
	switch {
	case c.Flags().Lookup(missing.GetSpecifiedName()) != nil:
		return &errdefs.CommandError{Reason: errdefs.Missing, Hint: name + " VALUE"}
	case missing.GetSpecifiedShortnames() != "":
		name = "-" + missing.GetSpecifiedShortnames()
	}
	return errdefs.NoSuch(errdefs.Flag, name, flagNames(c))
}

var invalidValue = regexp.MustCompile(`^invalid argument (".*") for "(?:-\w, )?--([\w-]+)" flag`)

// badValue says what a flag wants instead of what it got.
func badValue(c *cobra.Command, err error) error {
	if found := invalidValue.FindStringSubmatch(err.Error()); found != nil {
		if f := c.Flags().Lookup(found[2]); f != nil {
			return fmt.Errorf("--%s: %w", f.Name, wrongValue(f.Value.Type(), found[1]))
		}
	}
	return fmt.Errorf("%w: %s --help explains the flags", err, c.CommandPath())
}

func wrongValue(of, quoted string) error {
	text, err := strconv.Unquote(quoted)
	if err != nil {
		text = quoted
	}
	if of == "bool" {
		return errdefs.NoSuch(errdefs.Value, text, []string{"true", "false"})
	}
	return &errdefs.CommandError{Reason: errdefs.BadNumber, Text: text, Of: math.MaxInt64}
}

var flagInUsage = regexp.MustCompile(`(?m)^ *(?:-\w, )?(--[a-z-]+)`)

// flagNames lists the flags that a command knows.
func flagNames(c *cobra.Command) []string {
	var names []string
	for _, found := range flagInUsage.FindAllStringSubmatch(c.Flags().FlagUsages(), -1) {
		names = append(names, found[1])
	}
	return names
}

// complete makes a completion of a fixed list.
func complete(words []string) cobra.CompletionFunc {
	words = slices.Clone(words)
	return func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
		return words, cobra.ShellCompDirectiveNoFileComp
	}
}

// completeFlag gives a flag its completion; the flag must exist.
func completeFlag(c *cobra.Command, name string, f cobra.CompletionFunc) {
	if err := c.RegisterFlagCompletionFunc(name, f); err != nil {
		panic(fmt.Sprintf("completion of --%s: %v", name, err))
	}
}
