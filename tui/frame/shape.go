package frame

import "math/bits"

// Border is the six runes of a box, each one cell wide.
type Border struct {
	Horizontal, Vertical                       rune
	TopLeft, TopRight, BottomLeft, BottomRight rune
}

// Border styles. ASCII is for terminals that lack Unicode box-drawing characters.
var (
	Light   = Border{'─', '│', '┌', '┐', '└', '┘'}
	Heavy   = Border{'━', '┃', '┏', '┓', '┗', '┛'}
	Double  = Border{'═', '║', '╔', '╗', '╚', '╝'}
	Rounded = Border{'─', '│', '╭', '╮', '╰', '╯'}
	ASCII   = Border{'-', '|', '+', '+', '+', '+'}
)

// Fill sets every cell of r to ch. If ch is wide or not visible, Fill uses a space instead.
func (f *Frame) Fill(r Rect, st Style, ch rune) {
	if runeWidth(ch) != 1 {
		ch = ' '
	}
	r, c := r.Intersect(f.clip), newCell(ch, st, 1)
	if r.Empty() {
		return
	}
	for y := r.Y; y < r.Bottom(); y++ {
		row := f.cells[y*f.w : (y+1)*f.w]
		breakWide(row, r.X)
		breakWide(row, r.Right()-1)
		fillCells(row[r.X:r.Right()], c)
	}
}

// Clear fills r with spaces in the style st.
func (f *Frame) Clear(r Rect, st Style) { f.Fill(r, st, ' ') }

// HLine draws n cells of ch to the right from (x, y).
func (f *Frame) HLine(x, y, n int, st Style, ch rune) { f.Fill(Rect{x, y, n, 1}, st, ch) }

// VLine draws n cells of ch downwards from (x, y).
func (f *Frame) VLine(x, y, n int, st Style, ch rune) { f.Fill(Rect{x, y, 1, n}, st, ch) }

// Tint applies st on top of the contents of r, for example to highlight a row. Colours set in st replace the existing
// ones, and attributes are added.
func (f *Frame) Tint(r Rect, st Style) {
	r = r.Intersect(f.clip)
	for y := r.Y; y < r.Bottom(); y++ {
		row := f.cells[y*f.w : (y+1)*f.w]
		for x := r.X; x < r.Right(); x++ {
			c := row[x]
			if c.W == 0 && x == r.X || c.W == 2 && x+1 == r.Right() {
				continue // both halves of a wide rune always look the same
			}
			row[x] = newCell(c.R, st.Over(c.style()), int(c.W))
		}
	}
}

// Box draws a border along the inner edge of r, with a title in the top line, and returns the interior. If r is smaller
// than 2 by 2 cells, Box draws nothing and returns an empty rectangle.
func (f *Frame) Box(r Rect, st Style, b Border, title string, titleStyle Style) Rect {
	if r.W < 2 || r.H < 2 {
		return Rect{X: r.X, Y: r.Y}
	}
	right, bottom := r.Right()-1, r.Bottom()-1
	f.HLine(r.X+1, r.Y, r.W-2, st, b.Horizontal)
	f.HLine(r.X+1, bottom, r.W-2, st, b.Horizontal)
	f.VLine(r.X, r.Y+1, r.H-2, st, b.Vertical)
	f.VLine(right, r.Y+1, r.H-2, st, b.Vertical)
	f.Rune(r.X, r.Y, st, b.TopLeft)
	f.Rune(right, r.Y, st, b.TopRight)
	f.Rune(r.X, bottom, st, b.BottomLeft)
	f.Rune(right, bottom, st, b.BottomRight)
	f.label(r, r.Y, titleStyle, title)
	return r.Inset(1, 1)
}

// BoxFooter draws s in the bottom border of the box r, in the same way as Box draws the title.
func (f *Frame) BoxFooter(r Rect, st Style, s string) { f.label(r, r.Bottom()-1, st, s) }

// label draws s, padded with a space on each side, in the border of r at row y.
func (f *Frame) label(r Rect, y int, st Style, s string) {
	avail := r.W - len("+- ") - len(" -+")
	if s == "" || avail < 1 || r.H < 2 {
		return
	}
	end := f.TextIn(Rect{r.X + 3, y, avail, 1}, Left, st, s)
	f.Rune(r.X+2, y, st, ' ')
	f.Rune(end, y, st, ' ')
}

// Bar draws a horizontal bar of n cells starting at (x, y), filled to the fraction value/total. steps lists the runes
// for increasing fractions of a cell and ends with the full cell, as in "▏▎▍▌▋▊▉█" or "#". Unfilled cells are left
// unchanged. value is clamped to [0, total].
func (f *Frame) Bar(x, y, n int, st Style, value, total int64, steps string) {
	glyphs := [16]rune{}
	count := 0
	for _, r := range steps {
		if count < len(glyphs) {
			glyphs[count] = r
			count++
		}
	}
	if count == 0 || total <= 0 || n <= 0 {
		return
	}
	hi, lo := bits.Mul64(uint64(max(0, min(value, total))), uint64(n*count))
	filled, _ := bits.Div64(hi, lo, uint64(total))
	parts := int(filled)
	full := parts / count
	f.HLine(x, y, full, st, glyphs[count-1])
	if rest := parts % count; rest > 0 {
		f.Rune(x+full, y, st, glyphs[rest-1])
	}
}
