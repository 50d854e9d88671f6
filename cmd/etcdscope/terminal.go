//go:build !js

package main

import (
	"os"
	"time"

	"github.com/charmbracelet/x/term"

	"etcdscope/cluster/budget"
	"etcdscope/tui"
	"etcdscope/tui/copying"
	"etcdscope/tui/window"
)

// isTerminal reports whether a reader or writer is a terminal.
func isTerminal(side any) bool {
	f, ok := side.(*os.File)
	return ok && term.IsTerminal(f.Fd())
}

// clusterBytes is the memory that one simulated cluster may use.
const clusterBytes = budget.Cluster

// memoryCheckInterval is the minimum time between memory checks, short enough that usage cannot grow much in between.
const memoryCheckInterval = 50 * time.Millisecond

// newYielder returns a function that background work must call regularly. It does nothing on platforms with threads.
func newYielder() func() { return func() {} }

// run runs the TUI until the user quits.
func (t terminal) run(o tui.Options) error { return window.Run(o, t.in, t.out, t.environ) }

// runCopies runs the naive replication demo.
func (t terminal) runCopies(m *copying.Model) error { return copying.Run(m, t.in, t.out, t.environ) }
