package record

import (
	"github.com/hajimehoshi/bitmapfont/v3"
	"golang.org/x/image/math/fixed"

	"etcdscope/tui/frame"
)

// glyph is the bitmap of one cell, or of the two cells of a wide character. Each element is a row, with the lowest bit
// on the left.
type glyph [16]uint16

// glyph returns the bitmap for a cell. It does not use system fonts.
func (g grid) glyph(c *frame.Cell) glyph {
	var out glyph
	m, drawn := g.shape(c.R)
	if !drawn {
		m, drawn = g.customGlyph(c.R)
	}
	switch {
	case drawn:
	case braille(c.R):
		m = g.dots(c.R)
	case usesFont(c):
		out = g.fontGlyph(c.R, int(c.W))
		if c.Attrs&frame.Bold != 0 {
			out = out.bold()
		}
	}
	lines := g.ruled(c.Attrs)
	for y := range out {
		out[y] |= uint16(m[y]|lines[y]) | uint16(lines[y])<<(g.w*int(c.W-1))
	}
	return out
}

// fontGlyph returns the bitmap font's glyph for r, centred in the given number of cells.
func (g grid) fontGlyph(r rune, cells int) (out glyph) {
	area, mask, at, _, ok := bitmapfont.FaceSC.Glyph(fixed.P(0, 0), r)
	if !ok {
		return g.missing(cells)
	}
	left, top := (g.w*cells-area.Dx()+1)/2, (area.Dy()-g.h+1)/2
	for y := range g.h {
		for x := range area.Dx() {
			if _, _, _, a := mask.At(at.X+x, at.Y+top+y).RGBA(); a > 0x7fff {
				out[y] |= 1 << (left + x)
			}
		}
	}
	return out
}

// missing returns the hollow box that represents a character missing from the font.
func (g grid) missing(cells int) (out glyph) {
	for y := 2; y < g.h-2; y++ {
		out[y] = 1<<1 | 1<<(g.w*cells-2)
	}
	out[2] = 1<<(g.w*cells-1) - 2
	out[g.h-3] = out[2]
	return out
}

// bold widens every stroke by one pixel, unless it would touch the next stroke.
func (g glyph) bold() glyph {
	for y, row := range g {
		g[y] |= row << 1 &^ (row >> 1)
	}
	return g
}

// dots returns the bitmap of a braille character. Each dot fills its eighth of the cell, so that lines and areas made
// of dots have no holes when the image is scaled down.
func (g grid) dots(r rune) (m mask) {
	for i, at := range brailleDots {
		if r>>i&1 != 0 {
			x, y := at[0], at[1]
			m = m.or(box(x*g.w/2, y*g.h/4, (x+1)*g.w/2, (y+1)*g.h/4))
		}
	}
	return m
}
