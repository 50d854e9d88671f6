// Command etcdscope is an interactive etcd cluster simulator.
//
// This package only parses flags and connects other packages: cluster/session runs the simulation, tui draws it, and
// lessons contains the course. Start reading at root.go.
package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"

	"charm.land/fang/v2"
	"github.com/inconshreveable/mousetrap"
	"github.com/spf13/cobra"

	"etcdscope/cluster/errdefs"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// Exit codes. Scripts depend on these values.
const (
	exitOK     = 0 // success
	exitFailed = 1 // an invariant was violated or a check failed
	exitUsage  = 2 // invalid usage or unreadable input
	exitUnmet  = 3 // an awaited or asserted condition did not hold

	exitSignal = 128 // plus the signal number, as in shells
)

// failure wraps the error of a valid invocation that had a negative result, as opposed to a usage error.
type failure struct{ error }

func (f failure) Unwrap() error { return f.error }

func main() {
	cobra.MousetrapHelpText = "" // allow starting by double click on Windows
	t := terminal{in: os.Stdin, out: os.Stdout, err: os.Stderr, environ: os.Environ()}
	code := run(os.Args[1:], t)
	if code != exitOK && mousetrap.StartedByExplorer() {
		t.waitForEnter()
	}
	os.Exit(code)
}

// waitForEnter keeps a console window opened by a double click from closing before the user has read the error.
func (t terminal) waitForEnter() {
	l := localeLang(t.env)
	_, _ = fmt.Fprintln(t.err, "\n"+i18n.Text("program.window")[l]) // nowhere to report an error
	_, _ = bufio.NewReader(t.in).ReadString('\n')
}

// terminal holds the standard streams and the environment. Tests substitute files and buffers.
type terminal struct {
	in      io.Reader
	out     io.Writer
	err     io.Writer
	environ []string
}

// run executes a command line and returns the exit code.
func run(args []string, t terminal) int {
	a := &app{terminal: t}
	root := newRoot(a)
	root.SetArgs(args)
	root.SetIn(t.in)
	root.SetOut(t.out)
	root.SetErr(t.err)
	err := errors.Join(a.catchPanic(func() error { return execute(root, t.useColor() && wantsHelp(args)) }), a.close())
	if err = a.reportCrash(t.err, a.uiLang(), err); err != nil {
		printError(t.err, i18n.Error(a.uiLang(), err))
	}
	if a.cause != "" {
		return exitFailed
	}
	return exitCode(err)
}

// exitCode maps err to an exit code. An invariant violation takes precedence over an unmet condition, which it may have
// caused.
func exitCode(err error) int {
	unmet := errors.Is(err, errdefs.NeverTrue) || errors.Is(err, errdefs.ConditionTimeout) ||
		errors.Is(err, errdefs.AssertionFailed)
	switch {
	case err == nil:
		return exitOK
	case !errors.As(err, new(failure)):
		return exitUsage
	case unmet && !errors.Is(err, errdefs.InvariantsViolated):
		return exitUnmet
	}
	return exitFailed
}

// execute runs the root command, using fang for styled help. Fang queries the terminal's background color, which fails
// on a pipe and would delay other commands, so everything else uses plain cobra.
func execute(root *cobra.Command, styled bool) error {
	if styled {
		quiet := func(io.Writer, fang.Styles, error) {}
		return fang.Execute(context.Background(), root,
			fang.WithoutManpage(), fang.WithVersion(version()), fang.WithErrorHandler(quiet))
	}
	root.SilenceErrors, root.SilenceUsage = true, true
	root.Version = version()
	return root.ExecuteContext(context.Background())
}

// wantsHelp reports whether args request a help page.
func wantsHelp(args []string) bool {
	return len(args) > 0 && args[0] == "help" || slices.Contains(args, "-h") || slices.Contains(args, "--help")
}

// useColor reports whether the terminal supports color and NO_COLOR is unset.
func (t terminal) useColor() bool { return t.addressable() && t.env("NO_COLOR") == "" }

// addressable reports whether stdin and stdout are a terminal with cursor addressing.
func (t terminal) addressable() bool {
	return t.env("TERM") != "dumb" && isTerminal(t.in) && isTerminal(t.out)
}

// printError prints a message without styling. The text may be untrusted, so it is escaped and truncated.
func printError(w io.Writer, text string) {
	_, _ = fmt.Fprintf(w, "etcdscope: %.5000s\n", frame.SafeLines(text)) // nowhere to report an error
}
