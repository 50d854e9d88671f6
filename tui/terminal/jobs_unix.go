//go:build unix

package terminal

import "golang.org/x/sys/unix"

// Suspendable reports whether the process runs under a shell with job control, which gives each job its own process
// group. Without such a shell, nothing would resume a suspended process.
func Suspendable() bool {
	session, err := unix.Getsid(0)
	return err == nil && unix.Getpgrp() != session
}
