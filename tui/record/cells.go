package record

import (
	"fmt"
	"strings"

	"etcdscope/tui/frame"
)

// CellEncoder encodes frames incrementally for player/cells.js. It sends each style and glyph shape once, and for each
// frame only the cells that changed.
type Cells struct {
	paper  Paper
	last   frame.Frame
	looks  map[style]int // index of each style sent so far
	formed map[rune]bool // runes whose shape has been sent
}

// Delta is the difference between a frame and the previous one.
type News struct {
	Size   *Size             `json:"size,omitempty"` // set for the first frame and after a resize
	Looks  []look            `json:"looks,omitempty"`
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
type style struct {
	ink, ground rgb
	attrs       frame.Attr
	width       uint8
}

// cellStyle is the appearance of a cell, with its colours resolved.
type look struct {
	Ink    string `json:"ink"`
	Ground string `json:"ground"`
	Font   string `json:"font,omitempty"` // CSS font keywords
	Wide   bool   `json:"wide,omitempty"`
	Lines  string `json:"lines,omitempty"` // SVG path for underline and strikethrough
}

// NewCellEncoder returns a CellEncoder that has sent nothing yet.
func NewCells(paper Paper) *Cells {
	return &Cells{paper: paper, looks: map[style]int{}, formed: map[rune]bool{}}
}

// Encode returns the difference between f and the previous frame, or nil if there is none.
func (c *Cells) Show(f *frame.Frame) *News {
	n := &News{Shapes: map[string]string{}}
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

func (c *Cells) row(n *News, y int, row, before []frame.Cell) {
	for x := 0; x < len(row); {
		if !fresh(row, before, x) {
			x++
			continue
		}
		look, text, end := c.run(n, row, before, x)
		n.Runs = append(n.Runs, y, x, look, text)
		x = end
	}
}

func fresh(row, before []frame.Cell, x int) bool {
	return row[x].W != 0 && (before == nil || before[x] != row[x])
}

// run returns the style, text and end column of the run of changed cells that starts at column x.
func (c *Cells) run(n *News, row, before []frame.Cell, x int) (look int, text string, end int) {
	look = c.look(n, &row[x])
	for end = x; end < len(row) && fresh(row, before, end) && c.look(n, &row[end]) == look; end += int(row[end].W) {
		text += c.sign(n, &row[end])
	}
	return look, text, end
}

// styleIndex returns the index of the cell's style, adding the style to n if it is new.
func (c *Cells) look(n *News, of *frame.Cell) int {
	ink, ground := c.paper.colors(of)
	key := style{ink, ground, of.A, of.W}
	number, known := c.looks[key]
	if known {
		return number
	}
	number = len(c.looks)
	c.looks[key] = number
	l := look{Ink: ink.String(), Ground: ground.String(), Wide: of.W == 2, Lines: path(cell.ruled(of.A), int(of.W))}
	if of.A&frame.Bold != 0 {
		l.Font = "bold"
	}
	if of.A&frame.Italic != 0 {
		l.Font += " italic"
	}
	n.Looks = append(n.Looks, l)
	return number
}

// cellText returns the text for a cell. If its glyph is drawn without a font, cellText adds the shape to n on first
// use.
func (c *Cells) sign(n *News, of *frame.Cell) string {
	r := of.R
	if boldDots(of) { // bold braille has its own shape, so it needs its own code point
		r += privateSigns
	}
	if r >= '░' && r <= '▓' {
		return " " // shades are drawn as a blended background
	}
	s := string(r)
	if c.formed[r] {
		return s
	}
	if m, drawn := shapeOf(of); drawn {
		n.Shapes[s], c.formed[r] = path(m, 1), true
	} else if braille(r) {
		n.Shapes[s], c.formed[r] = dots(r), true
	}
	return s
}

// privateUseOffset moves bold braille into a Unicode private use area.
const privateSigns = 0xF0000

// path returns an SVG path that fills m in each of the given number of adjacent cells.
func path(m mask, cells int) string {
	var b strings.Builder
	c := newCanvas(cellW*cells, cellH, 0)
	for x := range cells {
		c.draw(x, 0, m, 1)
	}
	c.areas(func(_ rgb, x, y, w, h int) { fmt.Fprintf(&b, "M%d %dh%dv%dh-%dz", x, y, w, h, w) })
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
