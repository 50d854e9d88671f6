package record

import (
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
)

// TestLetters prints the bitmap of a text, two pixel rows per line. The command names the style.
func TestLetters(t *testing.T) {
	datadriven.RunTest(t, "testdata/letters", func(_ *testing.T, d *datadriven.TestData) string {
		f := frame.New(frame.Width(d.Input), 1)
		f.Text(0, 0, frame.Style{Attrs: looks[d.Cmd].Attrs}, d.Input)
		var out strings.Builder
		for y := 0; y < pixelCell.h; y += 2 {
			var row strings.Builder
			for _, c := range f.Row(0) {
				g := pixelCell.glyph(&c)
				for x := range pixelCell.w * int(c.W) {
					row.WriteString([]string{" ", "▀", "▄", "█"}[g[y]>>x&1|g[y+1]>>x&1<<1])
				}
			}
			out.WriteString("|" + row.String() + "|\n")
		}
		return out.String()
	})
}

// TestCustomGlyphsFit checks that every custom glyph stays inside its cell at both cell sizes.
func TestCustomGlyphsFit(t *testing.T) {
	all := []rune("╱╲╳①⑨⑩⑳")
	for r := range customGlyphs { // order: all are checked
		all = append(all, r)
	}
	for _, size := range []grid{pixelCell, lowCell} {
		for _, r := range all {
			if m, _ := size.customGlyph(r); m == (mask{}) || m.without(size.all()) != (mask{}) {
				t.Errorf("%c leaves its cell of %v", r, size)
			}
		}
	}
}

// Every rune that the views may draw has an ASCII replacement, so the table of those lists what recordings need.
func TestRunesOfTheViewsHaveGlyphs(t *testing.T) {
	for r := range theme.ASCIIFallbacks() { // order: each rune is checked by itself
		if strings.ContainsRune("░▒▓", r) {
			continue // shades are drawn as a blend of the two colors
		}
		if g := pixelCell.glyph(&frame.Cell{R: r, W: 1}); g == (glyph{}) || g == pixelCell.missing(1) {
			t.Errorf("%c has no glyph", r)
		}
	}
}
