//go:build !unix

package terminal

// Suspendable reports whether a shell can resume the process. This platform has no job control.
func Suspendable() bool { return false }
