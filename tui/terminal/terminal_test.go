package terminal

import (
	"bytes"
	"testing"
)

// fakeTerminal records what is written to it.
type fakeTerminal struct{ bytes.Buffer }

func (*fakeTerminal) Close() error { return nil }
func (*fakeTerminal) Fd() uintptr  { return 0 }

// TestProbePrecedesFirstFrame checks that the probe is sent once, right after the switch to the alternate screen.
func TestProbePrecedesFirstFrame(t *testing.T) {
	p := &fakeTerminal{}
	terminal, _ := Probe(p)
	for _, text := range []string{"\x1b[?2026$p", "\x1b[?1049hpicture", "more", "\x1b[?1049hagain"} {
		if n, err := terminal.Write([]byte(text)); n != len(text) || err != nil {
			t.Fatalf("%q: wrote %d bytes: %v", text, n, err)
		}
	}
	want := "\x1b[?2026$p\x1b[?1049h" + probe + "picturemore\x1b[?1049hagain"
	if got := p.String(); got != want {
		t.Fatalf("got %q, want %q", got, want)
	}
}
