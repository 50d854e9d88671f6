// Package bigtext draws a line of text in large letters made of half blocks, for the headline of projector mode.
package bigtext

import (
	"strings"
	"unicode"

	"github.com/hajimehoshi/bitmapfont/v3"
	"golang.org/x/image/math/fixed"

	"etcdscope/tui/frame"
)

// Size is a font size. A pixel is one cell wide and half a cell high.
type Size int

// The font sizes. Their values are the width of a stroke of a Latin letter, in pixels.
const (
	Large Size = 1 // Latin only
	Huge  Size = 2 // also Chinese
)

// hanPixels is the width and height of a Chinese character.
const hanPixels = 12

// Rows returns the height of a line in cells, with a margin above and below.
func (s Size) Rows() int { return 1 + 3*int(s) }

// glyph is the bitmap of one character.
type glyph struct {
	width int
	pixel func(x, y int) bool // y counts from the top of the margin
}

func (s Size) glyph(r rune) (glyph, bool) {
	if bitmap, ok := bitmaps[r]; ok {
		rows, k := strings.Fields(bitmap), int(s)
		return glyph{len(rows[0]) * k, func(x, y int) bool {
			return y >= k && y/k-1 < len(rows) && rows[y/k-1][x/k] == '#'
		}}, true
	}
	if s < Huge || !unicode.Is(unicode.Han, r) {
		return glyph{}, false
	}
	_, mask, at, _, ok := bitmapfont.FaceSC.Glyph(fixed.P(0, 0), r)
	return glyph{hanPixels, func(x, y int) bool {
		_, _, _, alpha := mask.At(at.X+x, at.Y+y+1).RGBA() // the font leaves two rows blank; the margin is one
		return y >= 1 && y <= hanPixels && alpha > 0x7fff
	}}, ok
}

// Fits reports whether the font has every character of text, and the text is at most width cells wide.
func (s Size) Fits(text string, width int) bool {
	width += int(s) // no gap follows the last character
	for _, r := range text {
		g, ok := s.glyph(r)
		if width -= g.width + int(s); !ok || width < 0 {
			return false
		}
	}
	return true
}

// Width returns the number of cells that Draw fills for text, without the gap after the last character.
func (s Size) Width(text string) (width int) {
	for _, r := range text {
		if g, ok := s.glyph(r); ok {
			width += g.width + int(s)
		}
	}
	return max(0, width-int(s))
}

// Draw draws text with its upper left corner at (x, y), leaving out characters that the font lacks. It returns the
// column after the text.
func (s Size) Draw(f *frame.Frame, x, y int, st frame.Style, text string) int {
	for _, r := range text {
		g, ok := s.glyph(r)
		if !ok {
			continue
		}
		for col := range g.width {
			for row := range s.Rows() {
				switch upper, lower := g.pixel(col, 2*row), g.pixel(col, 2*row+1); {
				case upper && lower:
					f.Rune(x+col, y+row, st, '█')
				case upper:
					f.Rune(x+col, y+row, st, '▀')
				case lower:
					f.Rune(x+col, y+row, st, '▄')
				}
			}
		}
		x += g.width + int(s)
	}
	return x
}
