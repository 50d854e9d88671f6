// Package terminal detects terminal capabilities: the colour profile, the width of ambiguous-width characters, and job
// control.
package terminal

import (
	"bytes"
	"io"
)

// Some terminals, mostly in CJK locales, draw characters such as ★ two cells wide, which misaligns every row that
// contains one. No environment variable reveals this, so the probe prints a few such characters, requests the cursor
// position and erases them. The reply arrives as input; if there is none, nothing changes.
const (
	probeGlyphs = "★○▓─"
	probeWidth  = 4
	altScreen   = "\x1b[?1049h"
	// The probe avoids row 1, where the reply is indistinguishable from the F3 key.
	probe = "\x1b[2;1H" + probeGlyphs + "\x1b[6n" + "\x1b[2;1H\x1b[2K\x1b[H"
)

// file is the interface by which Bubble Tea recognizes a terminal.
type file interface {
	io.ReadWriteCloser
	Fd() uintptr
}

// Probe wraps out so that the width probe is sent right after the switch to the alternate screen, before anything is
// drawn. If out is not a file, Probe returns it unchanged and reports false.
func Probe(out io.Writer) (probing io.Writer, wrapped bool) {
	f, ok := out.(file)
	if !ok {
		return out, false
	}
	return &prober{file: f}, true
}

// IsWide reports whether the cursor column in the reply to the probe shows that the characters were drawn wide.
func IsWide(column int) bool { return column != probeWidth }

// prober inserts the probe into the output once.
type prober struct {
	file
	sent bool
}

func (p *prober) Write(b []byte) (int, error) {
	i := bytes.Index(b, []byte(altScreen))
	if p.sent || i < 0 {
		return p.file.Write(b)
	}
	p.sent = true
	i += len(altScreen)
	if _, err := p.file.Write(bytes.Join([][]byte{b[:i], b[i:]}, []byte(probe))); err != nil {
		return 0, err
	}
	return len(b), nil
}
