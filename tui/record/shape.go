package record

import (
	"strings"
	"unicode/utf8"

	"etcdscope/tui/frame"
)

// grid is the width and height of a terminal cell in pixels or SVG units, at most 8 by 16.
type grid struct{ w, h int }

// mask is the bitmap of a cell. Each byte is a row, with the lowest bit on the left.
type mask [16]uint8

// box returns a filled rectangle. right and bottom are exclusive.
func box(left, top, right, bottom int) mask {
	var m mask
	for y := top; y < bottom; y++ {
		m[y] = 1<<right - 1<<left
	}
	return m
}

func (m mask) or(o mask) mask {
	for y := range m {
		m[y] |= o[y]
	}
	return m
}

func (m mask) without(o mask) mask {
	for y := range m {
		m[y] &^= o[y]
	}
	return m
}

// all returns a completely filled cell.
func (g grid) all() mask { return box(0, 0, g.w, g.h) }

// ruled returns the underline and strikethrough selected by a.
func (g grid) ruled(a frame.Attr) (m mask) {
	if a&frame.Underline != 0 {
		m = box(0, g.h-g.h/8, g.w, g.h-g.h/8+1)
	}
	if a&frame.Strike != 0 {
		m = m.or(box(0, g.h/2, g.w, g.h/2+1))
	}
	return m
}

// shape returns the bitmap of a block or box-drawing character; ok is false for other runes. Fractions are rounded so
// that complementary blocks still fill the cell.
func (g grid) shape(r rune) (m mask, ok bool) {
	switch {
	case r == '▀':
		return box(0, 0, g.w, g.h/2), true
	case r >= '▁' && r <= '█':
		return box(0, int('█'-r)*g.h/8, g.w, g.h), true
	case r >= '▉' && r <= '▏':
		return box(0, 0, max(1, int('▐'-r)*g.w/8), g.h), true
	case r == '▐':
		return box(g.w/2, 0, g.w, g.h), true
	case r == '▔':
		return box(0, 0, g.w, g.h/8), true
	case r == '▕':
		return box(g.w-1, 0, g.w, g.h), true
	case r >= '▖' && r <= '▟':
		return g.quadrants(r), true
	}
	return g.line(r)
}

// quadrants returns the bitmap of a quadrant block character.
func (g grid) quadrants(r rune) mask {
	// One entry per rune from ▖ to ▟. The bits are upper left 1, upper right 2, lower left 4, lower right 8.
	bits := [...]int{4, 8, 1, 13, 9, 7, 11, 2, 6, 14}[r-'▖']
	var m mask
	for q := range 4 {
		if bits>>q&1 != 0 {
			x, y := q%2, q/2
			m = m.or(box(x*g.w/2, y*g.h/2, (x+1)*g.w/2, (y+1)*g.h/2))
		}
	}
	return m
}

// families lists the box-drawing characters by line style, each in the same order. For each position in that order,
// arms holds the directions of the lines: left 1, up 2, right 4, down 8.
var families = [...]struct {
	forms  string
	more   int  // extra line thickness on each side, in pixels
	hollow bool // whether it is a double line
}{
	{forms: "─│┌┐└┘├┤┬┴┼"},
	{forms: "──╭╮╰╯"},
	{forms: "━┃┏┓┗┛┣┫┳┻╋", more: 1},
	{forms: "═║╔╗╚╝╠╣╦╩╬", more: 1, hollow: true},
}

var arms = [...]int{5, 10, 12, 9, 6, 3, 14, 11, 13, 7, 15}

// dashes describes each dashed box-drawing character as a solid line (form, encoded as in arms) and bit masks of the
// pixel columns and rows that remain visible.
var dashes = map[rune]struct {
	form    int
	columns uint8
	rows    uint16
}{
	'┄': {5, 0b01101101, 0xffff}, '┈': {5, 0b01010101, 0xffff},
	'╌': {5, 0b00011111, 0xffff}, '╏': {10, 0xff, 0b0111111001111110}, '╎': {10, 0xff, 0b0111110001111100},
	'┆': {10, 0xff, 0b0011110111101111}, '┊': {10, 0xff, 0b0011001100110011},
}

// line returns the bitmap of a box-drawing character.
func (g grid) line(r rune) (m mask, ok bool) {
	if d, ok := dashes[r]; ok {
		m = g.lines(d.form, 0)
		for y := range m {
			m[y] &= d.columns * uint8(d.rows>>y&1)
		}
		return m, true
	}
	for _, f := range &families {
		i := strings.IndexRune(f.forms, r)
		if i < 0 {
			continue
		}
		form := arms[i/utf8.RuneLen(r)]
		if m = g.lines(form, f.more); f.hollow {
			m = m.without(g.lines(form, 0))
		}
		return m, true
	}
	return m, false
}

// lines returns the bitmap of lines from the centre of the cell to its edges. form is a bit set of directions, as in
// arms, and more is the extra thickness in pixels. Subtracting the thin bitmap from the thick one gives a double line,
// even at corners and crossings.
func (g grid) lines(form, more int) mask {
	x, y := g.w/2, g.h/2
	m := box(x-more, y-more, x+1+more, y+1+more)
	for i, arm := range [...]mask{
		box(0, y-more, x, y+1+more), box(x-more, 0, x+1+more, y),
		box(x, y-more, g.w, y+1+more), box(x-more, y, x+1+more, g.h),
	} {
		if form>>i&1 != 0 {
			m = m.or(arm)
		}
	}
	return m
}
