package record

import (
	"strings"
	"unicode/utf8"

	"etcdscope/tui/frame"
)

// grid is how large a cell is, in the units of a picture: at most 8 by 16.
type grid struct{ w, h int }

// mask says which units of a cell have ink: a byte for each row, its lowest bit at the left.
type mask [16]uint8

// box is a rectangle of ink, from its upper left corner to before its lower right one.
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

// all is a whole cell.
func (g grid) all() mask { return box(0, 0, g.w, g.h) }

// ruled is the lines under and through a text.
func (g grid) ruled(a frame.Attr) (m mask) {
	if a&frame.Underline != 0 {
		m = box(0, g.h-g.h/8, g.w, g.h-g.h/8+1)
	}
	if a&frame.Strike != 0 {
		m = m.or(box(0, g.h/2, g.w, g.h/2+1))
	}
	return m
}

// shape returns the form of a block or a line; ok is false for what a font draws. Where halves and eighths are no whole
// numbers of units, two halves still make a whole.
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

// quadrants are the blocks made of quarters.
func (g grid) quadrants(r rune) mask {
	// Upper left 1, upper right 2, lower left 4, lower right 8, in Unicode's order.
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

// families are the lines of boxes. Each has the same forms in the same order; arms says where a form leads: left 1,
// up 2, right 4, down 8.
var families = [...]struct {
	forms  string
	more   int  // units that a line is thicker, on both sides
	hollow bool // its middle is empty
}{
	{forms: "─│┌┐└┘├┤┬┴┼"},
	{forms: "──╭╮╰╯"},
	{forms: "━┃┏┓┗┛┣┫┳┻╋", more: 1},
	{forms: "═║╔╗╚╝╠╣╦╩╬", more: 1, hollow: true},
}

var arms = [...]int{5, 10, 12, 9, 6, 3, 14, 11, 13, 7, 15}

// dashes are light lines with gaps: the form that they are cut out of, and the units that stay, by column and by row.
var dashes = map[rune]struct {
	form    int
	columns uint8
	rows    uint16
}{
	'┄': {5, 0b01101101, 0xffff}, '┈': {5, 0b01010101, 0xffff},
	'╌': {5, 0b00011111, 0xffff}, '╏': {10, 0xff, 0b0111111001111110}, '╎': {10, 0xff, 0b0111110001111100},
	'┆': {10, 0xff, 0b0011110111101111}, '┊': {10, 0xff, 0b0011001100110011},
}

// line returns the form of a line.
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

// lines draws the arms of a form. A heavy line without the light one in it is a double line, at corners and crossings.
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
