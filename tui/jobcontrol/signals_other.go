//go:build !unix

package jobcontrol

import "errors"

// This platform has no job control.

func suspendable() bool { return false }

func onStopSignal(func()) (cancel func()) { return func() {} }

func stopUntilContinued() error { return errors.ErrUnsupported }
