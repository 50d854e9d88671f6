package bigtext

import (
	"strings"
	"testing"

	"etcdscope/tui/frame"
)

func TestDraw(t *testing.T) {
	f := frame.New(12, Large.Rows())
	Large.Draw(f, 0, 0, frame.Style{}, "HI")
	if got, want := strings.TrimSpace(f.Trimmed()), "▄  ▄ ▄\n█▄▄█ █\n█  █ █"; got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestFits(t *testing.T) {
	if !Large.Fits("HI", 6) || Large.Fits("HI", 5) || Large.Fits("选举", 99) || !Huge.Fits("选举", 26) {
		t.Error("Fits disagrees with the widths of the glyphs")
	}
}

func TestBitmapsAreRectangular(t *testing.T) {
	for r, bitmap := range bitmaps {
		rows := strings.Fields(bitmap)
		for _, row := range rows {
			if len(row) != len(rows[0]) || len(rows) > 6 {
				t.Errorf("%q: %s", r, bitmap)
			}
		}
	}
}
