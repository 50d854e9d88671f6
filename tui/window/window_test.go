package window

import (
	"testing"

	tea "charm.land/bubbletea/v2"

	"etcdscope/lessons/i18n"
	"etcdscope/tui"
)

// TestWideGlyphsFallBackToASCII covers narrow and wide replies to the probe, and an unsolicited reply.
func TestWideGlyphsFallBackToASCII(t *testing.T) {
	for _, c := range []struct {
		asked  bool
		column int
		ascii  bool
	}{{true, 4, false}, {true, 8, true}, {true, 12, true}, {false, 8, false}} {
		o := tui.Options{Lang: i18n.English, Env: func(string) string { return "" }}
		m, err := tui.New(o)
		if err != nil {
			t.Fatal(err)
		}
		loop := &tui.EventLoop{}
		w, ascii := newWindow(loop, o, c.asked), false
		w.Update(tea.CursorPositionMsg{X: c.column, Y: 1})
		loop.Do(func(m *tui.App) {
			ascii = m.ASCII()
			m.Quit()
		})
		if err := loop.Run(m, w); err != nil || ascii != c.ascii {
			t.Errorf("%+v: ASCII is %v, and the error %v", c, ascii, err)
		}
	}
}
