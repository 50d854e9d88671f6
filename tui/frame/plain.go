package frame

import (
	"strings"
	"unicode/utf8"
)

// Plain returns the text of the frame without styles: every row in full width, each ended by a newline.
func (f *Frame) Plain() string { return f.plain(false) }

// Trimmed is like [Frame.Plain] but omits trailing spaces. It is meant for golden files and pipes.
func (f *Frame) Trimmed() string { return f.plain(true) }

func (f *Frame) plain(trim bool) string {
	var out strings.Builder
	out.Grow(f.h * (f.w + 1) * 2)
	for y := range f.h {
		row := f.Row(y)
		for trim && len(row) > 0 && row[len(row)-1].R == ' ' {
			row = row[:len(row)-1]
		}
		for i := range row {
			if c := &row[i]; c.R < utf8.RuneSelf && c.W == 1 {
				out.WriteByte(byte(c.R))
			} else if c.W != 0 {
				out.WriteRune(c.R)
			}
		}
		out.WriteByte('\n')
	}
	return out.String()
}

// PlainText returns the unstyled text in the first row of r.
func (f *Frame) PlainText(r Rect) string {
	var b strings.Builder
	for x := r.X; x < r.Right(); x++ {
		if c := f.Cell(x, r.Y); c.W > 0 { // skip the right half of a wide rune
			b.WriteRune(c.R)
		}
	}
	return b.String()
}
