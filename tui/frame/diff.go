package frame

import "strconv"

// maxRewriteGap is the longest run of unchanged cells that is rewritten rather than skipped. A cursor move costs at
// least three bytes.
const maxRewriteGap = 3

// cursor is the position of the terminal's cursor. x is -1 if it is unknown.
type cursor struct{ x, y int }

// AppendDiff appends the escape sequences and text that update a terminal showing prev to show f. It appends nothing if
// the frames look the same, and every cell if prev is nil or differs in size. The terminal must be in the default
// style, and is left in it.
func (f *Frame) AppendDiff(dst []byte, prev *Frame) []byte {
	if prev != nil && (prev.w != f.w || prev.h != f.h) {
		prev = nil
	}
	at, pen := cursor{x: -1}, Style{}
	for y := range f.h {
		row := f.Row(y)
		for x := range row {
			c := &row[x]
			if c.W == 0 || prev != nil && prev.cells[y*f.w+x] == *c {
				continue
			}
			dst = f.appendMove(dst, at, cursor{x, y}, &pen)
			dst = appendCell(dst, &pen, c)
			at = cursor{x + int(c.W), y}
		}
	}
	return appendPen(dst, &pen, Style{})
}

// appendMove appends a cursor move. to must be to the right of or below from.
func (f *Frame) appendMove(dst []byte, from, to cursor, pen *Style) []byte {
	if from == to {
		return dst
	}
	if from.x < 0 || from.y != to.y {
		dst = append(dst, "\x1b["...)
		dst = strconv.AppendInt(dst, int64(to.y+1), 10)
		dst = append(dst, ';')
		dst = strconv.AppendInt(dst, int64(to.x+1), 10)
		return append(dst, 'H')
	}
	gap := f.Row(to.y)[from.x:to.x]
	if cheapToRewrite(gap, *pen) {
		for i := range gap {
			dst = appendCell(dst, pen, &gap[i])
		}
		return dst
	}
	dst = append(dst, "\x1b["...)
	dst = strconv.AppendInt(dst, int64(len(gap)), 10)
	return append(dst, 'C')
}

// cheapToRewrite reports whether rewriting gap costs no more than a cursor move, which is the case for a few ASCII
// cells in the current style.
func cheapToRewrite(gap []Cell, pen Style) bool {
	if len(gap) > maxRewriteGap {
		return false
	}
	for i := range gap {
		if c := &gap[i]; c.R > '~' || c.W != 1 || c.style() != pen {
			return false
		}
	}
	return true
}
