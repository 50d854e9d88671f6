// Command etcdscope runs an etcd cluster you can see through.
//
// It only reads flags and wires packages together: what runs is cluster/session, what draws is tui, what teaches is
// lessons. Start reading at root.go.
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

// Exit codes, as scripts rely on them.
const (
	exitOK     = 0 // as asked
	exitFailed = 1 // a broken promise, a failed check
	exitUsage  = 2 // wrong usage or unreadable input
	exitNever  = 3 // what a run waited for did not become true in time

	exitCaught = 128 // and the number of the signal that ended the program, as shells have it
)

// failed is an outcome that is not what was asked for, although the question was good.
type failed struct{ error }

func (f failed) Unwrap() error { return f.error }

func main() {
	cobra.MousetrapHelpText = "" // with it, a double click on Windows ends in a sentence about command lines
	t := terminal{in: os.Stdin, out: os.Stdout, err: os.Stderr, environ: os.Environ()}
	code := run(os.Args[1:], t)
	if code != exitOK && mousetrap.StartedByExplorer() {
		t.linger()
	}
	os.Exit(code)
}

// linger keeps the window open that a double click has opened: it would vanish with the reason on it.
func (t terminal) linger() {
	l := localeLang(t.env)
	_, _ = fmt.Fprintln(t.err, "\n"+i18n.Text("program.window")[l]) // an error here cannot be reported
	_, _ = bufio.NewReader(t.in).ReadString('\n')
}

// terminal is what the program reads from and writes to; tests put files and buffers in its place.
type terminal struct {
	in      io.Reader
	out     io.Writer
	err     io.Writer
	environ []string
}

// run carries out one command line and returns the exit code.
func run(args []string, t terminal) int {
	a := &app{terminal: t}
	root := newRoot(a)
	root.SetArgs(args)
	root.SetIn(t.in)
	root.SetOut(t.out)
	root.SetErr(t.err)
	err := errors.Join(a.caught(func() error { return execute(root, t.colours() && wantsHelp(args)) }), a.close())
	if err = a.told(t.err, a.speech(), err); err != nil {
		complain(t.err, i18n.Error(a.speech(), err))
	}
	if a.why != "" {
		return exitFailed
	}
	return exitCode(err)
}

// exitCode tells a script how it went. A broken promise weighs more than what did not become true: it may be why.
func exitCode(err error) int {
	missed := errors.Is(err, errdefs.NeverTrue) || errors.Is(err, errdefs.ConditionTimeout) ||
		errors.Is(err, errdefs.AssertionFailed)
	switch {
	case err == nil:
		return exitOK
	case !errors.As(err, new(failed)):
		return exitUsage
	case missed && !errors.Is(err, errdefs.InvariantsViolated):
		return exitNever
	}
	return exitFailed
}

// execute lets fang draw help pages on a terminal that shows colours. Fang asks the terminal for its background,
// which a pipe cannot answer and other commands must not wait for, so everything else is plain cobra.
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

// wantsHelp says whether a command line asks for a help page.
func wantsHelp(args []string) bool {
	return len(args) > 0 && args[0] == "help" || slices.Contains(args, "-h") || slices.Contains(args, "--help")
}

// colours says whether both sides are a terminal that shows colours and whose user wants them.
func (t terminal) colours() bool { return t.addressable() && t.env("NO_COLOR") == "" }

// addressable says whether both sides are a terminal that can address its cells.
func (t terminal) addressable() bool {
	return t.env("TERM") != "dumb" && isTerminal(t.in) && isTerminal(t.out)
}

// complain prints what went wrong as plain sentences: the text may be from outside, of any length, and stderr a file.
func complain(w io.Writer, text string) {
	_, _ = fmt.Fprintf(w, "etcdscope: %.5000s\n", frame.SafeLines(text)) // an error here cannot be reported
}
