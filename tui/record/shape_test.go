package record

import (
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"pgregory.net/rapid"

	"etcdscope/tui/frame"
)

// TestShapes prints the bitmaps of runes side by side, two rows per line.
func TestShapes(t *testing.T) {
	datadriven.RunTest(t, "testdata/shapes", func(t *testing.T, d *datadriven.TestData) string {
		var out strings.Builder
		for y := 0; y < cellH; y += 2 {
			var row strings.Builder
			for _, r := range strings.TrimSpace(d.Input) {
				m, ok := cell.shape(r)
				if !ok {
					d.Fatalf(t, "%c has no shape", r)
				}
				for x := range cellW {
					row.WriteString([]string{".", "▀", "▄", "█"}[m[y]>>x&1|m[y+1]>>x&1<<1])
				}
				row.WriteByte(' ')
			}
			out.WriteString(strings.TrimSpace(row.String()) + "\n")
		}
		return out.String()
	})
}

// TestEveryBlockHasAShape checks that all block elements and all border characters are drawn without a font.
func TestEveryBlockHasAShape(t *testing.T) {
	for r := '▀'; r <= '▟'; r++ {
		if usesFont(&frame.Cell{R: r, W: 1}) {
			t.Errorf("%c is left to a font", r)
		}
	}
	for _, b := range []frame.Border{frame.Light, frame.Heavy, frame.Double, frame.Rounded} {
		for _, r := range []rune{b.Horizontal, b.Vertical, b.TopLeft, b.TopRight, b.BottomLeft, b.BottomRight} {
			if _, ok := cell.shape(r); !ok {
				t.Errorf("%c has no shape", r)
			}
		}
	}
}

// TestRectsCoverCanvas checks that the rectangles do not overlap and reproduce the canvas.
func TestRectsCoverCanvas(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w, h := rapid.IntRange(1, 9).Draw(t, "w"), rapid.IntRange(1, 9).Draw(t, "h")
		c, back := newCanvas(w, h, 0), newCanvas(w, h, 0)
		for i := range c.units {
			c.units[i] = rgb(rapid.IntRange(0, 2).Draw(t, "unit"))
		}
		want := append([]rgb(nil), c.units...)
		c.rects(func(fg rgb, x, y, w, h int) {
			for i := range w * h {
				at := &back.units[(y+i/w)*back.w+x+i%w]
				if *at != 0 {
					t.Fatalf("two areas meet at %d,%d", x+i%w, y+i/w)
				}
				*at = fg
			}
		})
		for i := range want {
			if back.units[i] != want[i] {
				t.Fatalf("want %v, got %v", want, back.units)
			}
		}
	})
}
