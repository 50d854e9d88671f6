//go:build !js

package main

import (
	"errors"
	"fmt"
	"os"
	"os/signal"
	"syscall"
)

// signalNumber returns the number of s, or 0 if it has none.
func signalNumber(s os.Signal) int {
	if n, ok := s.(syscall.Signal); ok {
		return int(n)
	}
	return 0
}

// cleanUpOnSignal removes the workspace and exits when a signal arrives. While the TUI is active it handles SIGINT and
// SIGTERM itself, to restore the terminal first; only SIGHUP is handled here.
func (w *workspace) cleanUpOnSignal() {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	go func() {
		for s := range signals {
			if w.tuiActive.Load() && s != syscall.SIGHUP {
				continue
			}
			w.child.killBeforeExit()
			w.setProgress(0, 0) // erase the progress line
			if err := errors.Join(w.removePartialDir(), w.close()); err != nil {
				fmt.Fprintln(os.Stderr, "etcdscope:", err)
			}
			os.Exit(exitSignal + signalNumber(s))
		}
	}()
}
