package stage

import (
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
)

// ink is the colour of a pixel. none leaves the ground as it is.
type ink int64

const none ink = -1

// brush draws pixels into a frame. A pixel is half a cell: as wide as high. Where a terminal has no blocks, signs that
// look alike take their place; without colours all inks look the same.
type brush struct {
	f     *frame.Frame
	ascii bool
	mono  bool
	near  bool // see Input.Near
}

func newBrush(f *frame.Frame, t *theme.Theme) brush {
	return brush{f: f, ascii: t.Glyph.ASCII, mono: t.Stage.Mono}
}

// enlarges says whether names and values are written in narrow letters three cells high, where there is room.
func (b *brush) enlarges() bool { return !b.ascii && !b.near }

// color is a colour as ink.
func color(c frame.Color) ink { return ink(c) }

// cell draws a cell from its upper and its lower pixel.
func (b *brush) cell(x, y int, up, down ink) {
	if b.mono && up != none && down != none {
		down = up
	}
	var r rune
	st := frame.Style{}
	switch {
	case up == none && down == none:
		return
	case up == down:
		r, st.FG = '█', frame.Color(up)
	case down == none:
		r, st.FG = '▀', frame.Color(up)
	case up == none:
		r, st.FG = '▄', frame.Color(down)
	default:
		r, st.FG, st.BG = '▀', frame.Color(up), frame.Color(down)
	}
	if b.ascii {
		r = asciiBlock(r, st.BG != 0)
		st.BG = 0
	}
	b.f.Rune(x, y, st, r)
}

func asciiBlock(r rune, both bool) rune {
	switch {
	case r == '█', both:
		return '#'
	case r == '▀':
		return '"'
	}
	return '_'
}

// fill draws a rectangle of cells.
func (b *brush) fill(r frame.Rect, c ink) {
	if c == none || r.Empty() {
		return
	}
	sign := '█'
	if b.ascii {
		sign = '#'
	}
	b.f.Fill(r, frame.Style{FG: frame.Color(c)}, sign)
}

// text writes large letters whose pixels are k by k pixels, from cell (x, y) on and down pixels below its top, and
// returns the column behind it. On a ground other than none the letters stand in it, and it goes on between them.
func (b *brush) text(x, y, down, k int, letters, ground ink, s string) int {
	for _, r := range s {
		g := largeLetter(r)
		for cx := range (g.width + 1) * k {
			for cy := range (letterRows*k + down + 1) / 2 {
				b.cell(x+cx, y+cy, b.pick(g, cx/k, 2*cy-down, k, letters, ground), b.pick(g, cx/k, 2*cy+1-down, k, letters, ground))
			}
		}
		x += (g.width + 1) * k
	}
	return x
}

func (b *brush) pick(g *glyph, x, y, k int, letters, ground ink) ink {
	if y >= 0 && g.pixel(x, y/k) {
		return letters
	}
	return ground
}

// quarters are the blocks by which of their four quarters have ink: upper left 1, upper right 2, lower left 4, lower
// right 8.
var quarters = [16]rune{' ', '▘', '▝', '▀', '▖', '▌', '▞', '▛', '▗', '▚', '▐', '▜', '▄', '▙', '▟', '█'}

// smallRows is how many cells high small text is.
const smallRows = letterRows / 2

// smallWidth is how many cells a small text takes.
func smallWidth(s string) int {
	w := 0
	for _, r := range s {
		w += letter(r).width + 1
	}
	return (w + 1) / 2
}

// small writes narrow letters three cells high: two pixels stand side by side in a cell. It returns the column behind
// it.
func (b *brush) small(x, y int, st frame.Style, s string) int { return b.lowered(x, y, 0, st, s) }

// lowered is small, so many pixels further down. What then hangs out below is cut off.
func (b *brush) lowered(x, y, down int, st frame.Style, s string) int {
	bits, px := [smallRows]int{}, 0
	flush := func() {
		for row := range bits {
			if bits[row] != 0 || st.BG != 0 || st.A&frame.Reverse != 0 {
				b.f.Rune(x+(px-1)/2, y+row, st, quarters[bits[row]])
			}
			bits[row] = 0
		}
	}
	for _, r := range s {
		g := letter(r)
		for gx := range g.width + 1 {
			for gy := range letterRows {
				if g.pixel(gx, gy-down) {
					bits[gy/2] |= 1 << (px%2 + gy%2*2)
				}
			}
			px++
			if px%2 == 0 {
				flush()
			}
		}
	}
	if px%2 == 1 {
		px++
		flush()
	}
	return x + px/2
}
