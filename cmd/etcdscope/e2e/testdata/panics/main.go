// Command panics is the etcdscope TUI with an extra key that panics. It is used to test that a panic restores the
// terminal and preserves the session.
package main

import (
	"errors"
	"fmt"
	"os"

	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
	"etcdscope/tui"
	"etcdscope/tui/window"
)

func start(m *tui.App) error {
	s, err := session.New(config.Config{Seed: 7}, session.Options{})
	if err != nil {
		return err
	}
	m.Open(s, "sandbox")
	m.SetDriver(&tui.Driver{Key: func(key string) bool {
		if key == "ctrl+x" {
			panic("this key panics")
		}
		return false
	}})
	return nil
}

func main() {
	err := window.Run(tui.Options{Lang: i18n.English, Start: start}, os.Stdin, os.Stdout, os.Environ())
	var crash *session.Crash
	if errors.As(err, &crash) && session.IsSavedSession(crash.Report) {
		fmt.Fprintln(os.Stderr, crash)
		os.Exit(1)
	}
}
