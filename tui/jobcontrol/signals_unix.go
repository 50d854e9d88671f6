//go:build unix

package jobcontrol

import (
	"os"
	"os/signal"

	"golang.org/x/sys/unix"
)

// suspendable reports whether the process runs under a shell with job control, which gives each job its own process
// group. Without such a shell, nothing would resume a suspended process.
func suspendable() bool {
	session, err := unix.Getsid(0)
	return err == nil && unix.Getpgrp() != session
}

// onStopSignal calls f for each SIGTSTP until cancel is called.
func onStopSignal(f func()) (cancel func()) {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, unix.SIGTSTP)
	go func() {
		for range signals {
			f()
		}
	}()
	return func() {
		signal.Stop(signals)
		close(signals)
	}
}

// stopUntilContinued stops the whole job, as ctrl+z does, because the shell may be waiting for a parent such as go run.
func stopUntilContinued() error {
	continued := make(chan os.Signal, 1)
	signal.Notify(continued, unix.SIGCONT)
	defer signal.Stop(continued)
	if err := unix.Kill(0, unix.SIGSTOP); err != nil {
		return err
	}
	<-continued
	return nil
}
