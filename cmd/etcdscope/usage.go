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

// noArgs rejects any argument as an unknown command.
func noArgs(c *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	if line := strings.Join(args, " "); !c.HasParent() && command.IsCommandWord(args[0]) {
		return &errdefs.CommandError{Reason: errdefs.SimulatorCommand, Text: line}
	}
	return errdefs.UnknownName(errdefs.Command, args[0], commandNames(c))
}

// atMost rejects more than n arguments, with the usage line as a hint.
func atMost(n int) cobra.PositionalArgs {
	return func(c *cobra.Command, args []string) error {
		if len(args) <= n {
			return nil
		}
		return &errdefs.CommandError{Reason: errdefs.InvalidArgument, Text: args[n], Hint: c.UseLine()}
	}
}

// exactlyOne requires exactly one argument.
func exactlyOne(c *cobra.Command, args []string) error {
	if len(args) == 0 {
		return &errdefs.CommandError{Reason: errdefs.Missing, Hint: c.UseLine()}
	}
	return atMost(1)(c, args)
}

// helpCommand replaces cobra's help command with one that fails for an unknown command.
func helpCommand(root *cobra.Command) *cobra.Command {
	return &cobra.Command{
		Use:   "help [COMMAND]",
		Short: "Show help for a command",
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
			return commandNames(root), cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(_ *cobra.Command, args []string) error {
			found, rest, err := root.Find(args)
			if err != nil || len(rest) > 0 {
				return errdefs.UnknownName(errdefs.Command, args[len(args)-1], commandNames(found))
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

// flagError converts a flag parsing error into a CommandError with suggestions.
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
	return errdefs.UnknownName(errdefs.Flag, name, flagNames(c))
}

var invalidValue = regexp.MustCompile(`^invalid argument (".*") for "(?:-\w, )?--([\w-]+)" flag`)

// badValue converts pflag's "invalid argument" error into one that describes the expected value.
func badValue(c *cobra.Command, err error) error {
	if found := invalidValue.FindStringSubmatch(err.Error()); found != nil {
		if f := c.Flags().Lookup(found[2]); f != nil {
			return fmt.Errorf("--%s: %w", f.Name, wrongValue(f.Value.Type(), found[1]))
		}
	}
	return fmt.Errorf("%w: see %s --help", err, c.CommandPath())
}

func wrongValue(of, quoted string) error {
	text, err := strconv.Unquote(quoted)
	if err != nil {
		text = quoted
	}
	if of == "bool" {
		return errdefs.UnknownName(errdefs.Value, text, []string{"true", "false"})
	}
	return &errdefs.CommandError{Reason: errdefs.BadNumber, Text: text, Limit: math.MaxInt64}
}

var flagInUsage = regexp.MustCompile(`(?m)^ *(?:-\w, )?(--[a-z-]+)`)

// flagNames returns the visible flags of c.
func flagNames(c *cobra.Command) []string {
	var names []string
	for _, found := range flagInUsage.FindAllStringSubmatch(c.Flags().FlagUsages(), -1) {
		names = append(names, found[1])
	}
	return names
}

// aliasFlag keeps old as a hidden alias of the flag name. It prints no deprecation warning, because cobra would write
// that to stdout, where it could corrupt JSON output.
func aliasFlag(c *cobra.Command, old, name string) {
	flags := c.Flags()
	if c.PersistentFlags().Lookup(name) != nil {
		flags = c.PersistentFlags()
	}
	alias := *flags.Lookup(name)
	alias.Name, alias.Hidden = old, true
	flags.AddFlag(&alias)
}

// complete returns a completion function for a fixed list of words.
func complete(words []string) cobra.CompletionFunc {
	words = slices.Clone(words)
	return func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
		return words, cobra.ShellCompDirectiveNoFileComp
	}
}

// completeFlag registers a completion function. It panics if the flag does not exist.
func completeFlag(c *cobra.Command, name string, f cobra.CompletionFunc) {
	if err := c.RegisterFlagCompletionFunc(name, f); err != nil {
		panic(fmt.Sprintf("completion of --%s: %v", name, err))
	}
}
