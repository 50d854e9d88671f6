package record

import (
	"fmt"

	"charm.land/lipgloss/v2"

	"etcdscope/tui/frame"
)

// rgb is a 24-bit colour, 0xRRGGBB.
type rgb uint32

func (c rgb) String() string { return fmt.Sprintf("#%06x", uint32(c)) }

// blend returns a mix of n quarters of o and 4-n quarters of c.
func (c rgb) blend(o rgb, n rgb) rgb {
	var out rgb
	for shift := 0; shift < 24; shift += 8 {
		a, b := c>>shift&0xff, o>>shift&0xff
		out |= (a*(4-n) + b*n + 2) / 4 << shift
	}
	return out
}

// noColor is not a valid colour. It marks pixels that have not been painted.
const noColor rgb = 1 << 24

// distance returns the squared Euclidean distance between two colours.
func (c rgb) distance(o rgb) (d int) {
	for shift := 0; shift < 24; shift += 8 {
		by := int(c>>shift&0xff) - int(o>>shift&0xff)
		d += by * by
	}
	return d
}

// ColorScheme holds the default foreground and background colours, which a frame leaves to the terminal.
type ColorScheme struct{ fg, bg rgb }

// Dark and Light match the themes of the same names.
var (
	Dark  = ColorScheme{fg: 0xd8dce4, bg: 0x0e1116}
	Light = ColorScheme{fg: 0x1a1d24, bg: 0xffffff}
)

// colors returns the effective foreground and background of a cell. Shade characters become a blended background,
// because a dot pattern would flicker when the image is scaled down.
func (p ColorScheme) colors(c *frame.Cell) (fg, bg rgb) {
	fg, bg = resolve(c.FG, p.fg), resolve(c.BG, p.bg)
	if c.Attrs&frame.Reverse != 0 {
		fg, bg = bg, fg
	}
	if c.Attrs&frame.Faint != 0 {
		fg = fg.blend(bg, 2)
	}
	if shade := c.R - '░'; shade >= 0 && shade < 3 {
		bg = bg.blend(fg, rgb(shade)+1)
	}
	return fg, bg
}

func resolve(c frame.Color, usual rgb) rgb {
	if hex, ok := c.RGB(); ok {
		return rgb(hex)
	}
	if n, ok := c.Index(); ok {
		r, g, b, _ := lipgloss.ANSIColor(n).RGBA()
		return rgb(r>>8<<16 | g>>8<<8 | b>>8)
	}
	return usual
}
