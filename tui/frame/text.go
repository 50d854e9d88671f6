package frame

import "unicode"

// Text draws s on one line starting at (x, y) and returns the column after it. s may be untrusted: runes that are not
// plainly visible are drawn as escapes (see [Safe]).
func (f *Frame) Text(x, y int, st Style, s string) int {
	if f.OnOverlap != nil {
		f.reportOverlap(x, y, s)
	}
	for i := 0; i < len(s); {
		if n := f.ascii(x, y, st, s[i:]); n > 0 {
			x, i = x+n, i+n
			continue
		}
		r, size, width := next(s[i:])
		if width > 0 {
			f.put(x, y, newCell(r, st, width))
			x += width
		} else {
			var esc [12]byte
			for _, b := range appendEscape(esc[:0], s[i:], r, size) {
				f.put(x, y, newCell(rune(b), st, 1))
				x++
			}
		}
		i += size
	}
	return x
}

func (f *Frame) reportOverlap(x, y int, s string) {
	r := Rect{x, y, Width(s), 1}.Intersect(f.clip)
	for x := r.X; x < r.Right() && !r.Empty(); x++ {
		if c := f.Cell(x, y).R; unicode.IsLetter(c) || unicode.IsDigit(c) {
			f.OnOverlap(x, y, s)
			return
		}
	}
}

// ascii draws the leading printable ASCII of s and returns its length, which is the same in bytes and in cells.
func (f *Frame) ascii(x, y int, st Style, s string) int {
	n := 0
	for n < len(s) && s[n] >= ' ' && s[n] <= '~' {
		n++
	}
	if y < f.clip.Y || y >= f.clip.Bottom() {
		return n
	}
	row := f.cells[y*f.w : (y+1)*f.w]
	c, space := newCell('x', st, 1), newCell(' ', st, 1)
	for i := max(0, f.clip.X-x); i < min(n, f.clip.Right()-x); i++ {
		cell := &row[x+i]
		if cell.W != 1 {
			breakWide(row, x+i)
		}
		if s[i] == ' ' {
			*cell = space
			continue
		}
		c.R = rune(s[i])
		*cell = c
	}
	return n
}

// Align is the horizontal alignment of text in a rectangle.
type Align uint8

// Horizontal alignments.
const (
	Left Align = iota
	Center
	Right
)

// TextIn draws s in the first row of r and returns the column after it. Text that is too long is truncated and ends
// with the frame's ellipsis.
func (f *Frame) TextIn(r Rect, align Align, st Style, s string) int {
	if r.Empty() {
		return r.X
	}
	total := Width(s)
	if total > r.W {
		keep, width := fit(s, r.W-1)
		f.Text(r.X, r.Y, st, s[:keep])
		return f.Rune(r.X+width, r.Y, st, f.ellipsis())
	}
	x := r.X
	switch align {
	case Center:
		x += (r.W - total) / 2
	case Right:
		x += r.W - total
	}
	return f.Text(x, r.Y, st, s)
}

// TextWrap wraps s (see [Wrap]) and draws it in r. It returns the total number of lines, including those that do not
// fit; in that case the last row ends with the ellipsis.
func (f *Frame) TextWrap(r Rect, st Style, s string) int {
	if r.Empty() {
		return 0
	}
	lines := Wrap(s, r.W)
	f.PushClip(r)
	defer f.PopClip()
	for i, line := range lines[:min(len(lines), r.H)] {
		end := f.Text(r.X, r.Y+i, st, line)
		if i == r.H-1 && len(lines) > r.H {
			f.Rune(min(end, r.Right()-1), r.Y+i, st, f.ellipsis())
		}
	}
	return len(lines)
}

// Rune draws one rune and returns the column after it. A rune that is not visible is drawn as its escape.
func (f *Frame) Rune(x, y int, st Style, r rune) int {
	if width := runeWidth(r); width > 0 {
		f.put(x, y, newCell(r, st, width))
		return x + width
	}
	return f.Text(x, y, st, string(r))
}

// Truncate returns s escaped as by [Safe] and truncated to width cells. If it truncates, the result ends with tail,
// which must be short and visible.
func Truncate(s string, width int, tail string) string {
	if Width(s) <= width {
		return Safe(s)
	}
	avail := width - Width(tail)
	if avail < 0 {
		keep, _ := fit(s, width)
		return Safe(s[:keep])
	}
	keep, _ := fit(s, avail)
	return Safe(s[:keep] + tail)
}

// fit returns the length in bytes and the width in cells of the longest prefix of s that fits in width cells. It does
// not split runes or escapes.
func fit(s string, width int) (keep, used int) {
	for keep < len(s) {
		r, size, w := next(s[keep:])
		w = shownWidth(r, size, w)
		if used+w > width {
			break
		}
		keep, used = keep+size, used+w
	}
	return keep, used
}

// ellipsis returns the rune that ends truncated text. It is always one cell wide.
func (f *Frame) ellipsis() rune {
	if f.Ellipsis == 0 || runeWidth(f.Ellipsis) != 1 {
		return '…'
	}
	return f.Ellipsis
}
