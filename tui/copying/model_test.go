package copying

import (
	"fmt"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/cockroachdb/datadriven"

	"etcdscope/cluster/locale"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/theme"
)

// TestScreens runs testdata/screens. The press command creates a model (w=, h=, lang=), sends it keys and prints the
// screen.
func TestScreens(t *testing.T) {
	datadriven.RunTest(t, "testdata/screens", func(t *testing.T, d *datadriven.TestData) string {
		w, h, lang := 80, 24, i18n.English
		d.MaybeScanArgs(t, "w", &w)
		d.MaybeScanArgs(t, "h", &h)
		if tag := ""; d.MaybeScanArgs(t, "lang", &tag) {
			lang, _ = locale.Parse(tag)
		}
		th, err := theme.Named("dark")
		if err != nil {
			t.Fatal(err)
		}
		m := New(lang, &th)
		m.Update(tea.WindowSizeMsg{Width: w, Height: h})
		for _, key := range d.Input {
			if key != '\n' {
				m.Press(string(key))
			}
		}
		m.Draw(m.f)
		return fmt.Sprintln(m.f.Trimmed())
	})
}
