package record

import (
	"fmt"
	"strings"

	"etcdscope/tui/frame"
)

// CellEncoder encodes frames incrementally for player/cells.js. It sends each style and glyph shape once, and for each
// frame only the cells that changed.
type CellEncoder struct {
	scheme    ColorScheme
	last      frame.Frame
	styles    map[styleKey]int // index of each style sent so far
	shapeSent map[rune]bool    // runes whose shape has been sent
}

// Delta is the difference between a frame and the previous one.
type Delta struct {
	Size   *Size             `json:"size,omitempty"` // set for the first frame and after a resize
	Styles []cellStyle       `json:"looks,omitempty"`
	Shapes map[string]string `json:"shapes,omitempty"` // SVG paths for glyphs drawn without a font
	Runs   []any             `json:"runs,omitempty"`   // changed cells, as repeated row, column, style index, text
}

// Size is the size of a frame in cells, with the CSS font list to draw it in.
type Size struct {
	Width  int    `json:"width"`
	Height int    `json:"height"`
	Fonts  string `json:"fonts"`
}

// styleKey identifies a cellStyle.
type styleKey struct {
	fg, bg rgb
	attrs  frame.Attr
	width  uint8
}

// cellStyle is the appearance of a cell, with its colours resolved.
type cellStyle struct {
	FG    string `json:"ink"`
	BG    string `json:"ground"`
	Font  string `json:"font,omitempty"` // CSS font keywords
	Wide  bool   `json:"wide,omitempty"`
	Lines string `json:"lines,omitempty"` // SVG path for underline and strikethrough
}

// NewCellEncoder returns a CellEncoder that has sent nothing yet.
func NewCellEncoder(scheme ColorScheme) *CellEncoder {
	return &CellEncoder{scheme: scheme, styles: map[styleKey]int{}, shapeSent: map[rune]bool{}}
}

// Encode returns the difference between f and the previous frame, or nil if there is none.
func (c *CellEncoder) Encode(f *frame.Frame) *Delta {
	n := &Delta{Shapes: map[string]string{}}
	w, h := f.Size()
	if lastW, lastH := c.last.Size(); w != lastW || h != lastH {
		c.last.Reset(0, 0)
		n.Size = &Size{w, h, fonts}
	}
	for y := range h {
		c.row(n, y, f.Row(y), c.last.Row(y))
	}
	if n.Size == nil && n.Runs == nil {
		return nil
	}
	c.last.CopyFrom(f)
	return n
}

func (c *CellEncoder) row(n *Delta, y int, row, before []frame.Cell) {
	for x := 0; x < len(row); {
		if !cellChanged(row, before, x) {
			x++
			continue
		}
		style, text, end := c.run(n, row, before, x)
		n.Runs = append(n.Runs, y, x, style, text)
		x = end
	}
}

func cellChanged(row, before []frame.Cell, x int) bool {
	return row[x].W != 0 && (before == nil || before[x] != row[x])
}

// run returns the style, text and end column of the run of changed cells that starts at column x.
func (c *CellEncoder) run(n *Delta, row, before []frame.Cell, x int) (style int, text string, end int) {
	style = c.styleIndex(n, &row[x])
	for end = x; end < len(row) && cellChanged(row, before, end) && c.styleIndex(n, &row[end]) == style; {
		text += c.cellText(n, &row[end])
		end += int(row[end].W)
	}
	return style, text, end
}

// styleIndex returns the index of the cell's style, adding the style to n if it is new.
func (c *CellEncoder) styleIndex(n *Delta, of *frame.Cell) int {
	fg, bg := c.scheme.colors(of)
	key := styleKey{fg, bg, of.Attrs, of.W}
	number, known := c.styles[key]
	if known {
		return number
	}
	number = len(c.styles)
	c.styles[key] = number
	l := cellStyle{FG: fg.String(), BG: bg.String(), Wide: of.W == 2, Lines: path(cell.ruled(of.Attrs), int(of.W))}
	if of.Attrs&frame.Bold != 0 {
		l.Font = "bold"
	}
	if of.Attrs&frame.Italic != 0 {
		l.Font += " italic"
	}
	n.Styles = append(n.Styles, l)
	return number
}

// cellText returns the text for a cell. If its glyph is drawn without a font, cellText adds the shape to n on first
// use.
func (c *CellEncoder) cellText(n *Delta, of *frame.Cell) string {
	r := of.R
	if boldDots(of) { // bold braille has its own shape, so it needs its own code point
		r += privateUseOffset
	}
	if r >= '░' && r <= '▓' {
		return " " // shades are drawn as a blended background
	}
	s := string(r)
	if c.shapeSent[r] {
		return s
	}
	if m, drawn := shapeOf(of); drawn {
		n.Shapes[s], c.shapeSent[r] = path(m, 1), true
	} else if braille(r) {
		n.Shapes[s], c.shapeSent[r] = dots(r), true
	}
	return s
}

// privateUseOffset moves bold braille into a Unicode private use area.
const privateUseOffset = 0xF0000

// path returns an SVG path that fills m in each of the given number of adjacent cells.
func path(m mask, cells int) string {
	var b strings.Builder
	c := newCanvas(cellW*cells, cellH, 0)
	for x := range cells {
		c.draw(x, 0, m, 1)
	}
	c.rects(func(_ rgb, x, y, w, h int) { fmt.Fprintf(&b, "M%d %dh%dv%dh-%dz", x, y, w, h, w) })
	return b.String()
}

// dots returns an SVG path for the dots of a braille character.
func dots(r rune) string {
	var b strings.Builder
	for i, at := range brailleDots {
		if r>>i&1 != 0 {
			fmt.Fprintf(&b, "M%d.5 %da1.5 1.5 0 1 0 3 0 1.5 1.5 0 1 0-3 0z", at[0]*4, at[1]*4+2)
		}
	}
	return b.String()
}
