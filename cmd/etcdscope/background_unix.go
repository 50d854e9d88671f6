//go:build unix

package main

import (
	"errors"
	"io"
	"os/signal"
	"syscall"
	"time"
)

// foregroundOnly returns a reader that waits while the process is a background job of the terminal in. Reading the
// terminal directly would stop the whole process with SIGTTIN, and with it the server.
func foregroundOnly(in io.Reader) io.Reader {
	if !isTerminal(in) {
		return in
	}
	signal.Ignore(syscall.SIGTTIN) // makes the read fail with EIO instead
	return foregroundReader{in}
}

type foregroundReader struct{ terminal io.Reader }

// foregroundPoll is how often a background job tries to read. No signal tells a running job that it was brought to the
// foreground.
const foregroundPoll = 200 * time.Millisecond

func (r foregroundReader) Read(b []byte) (int, error) {
	for {
		n, err := r.terminal.Read(b)
		if n > 0 || !errors.Is(err, syscall.EIO) {
			return n, err
		}
		time.Sleep(foregroundPoll)
	}
}
