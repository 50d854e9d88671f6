package record

import (
	"fmt"
	"strings"

	"etcdscope/tui/frame"
)

// Cells tells player/cells.js what to draw: how cells look and the forms of blocks once, and of every picture what is
// new in it.
type Cells struct {
	paper  Paper
	last   frame.Frame
	looks  map[style]int // their numbers
	formed map[rune]bool // signs whose form was told
}

// News is what is new in a picture.
type News struct {
	Size   *Size             `json:"size,omitempty"` // that of the first picture, and of one with another size
	Looks  []look            `json:"looks,omitempty"`
	Shapes map[string]string `json:"shapes,omitempty"` // SVG paths of the signs that no font draws
	Runs   []any             `json:"runs,omitempty"`   // of new cells that look alike: row, column, look and text by turns
}

// Size is how many cells a picture has, and in which fonts.
type Size struct {
	Width  int    `json:"width"`
	Height int    `json:"height"`
	Fonts  string `json:"fonts"`
}

// style is what looks differ by.
type style struct {
	ink, ground rgb
	attrs       frame.Attr
	width       uint8
}

// look is how signs look, with colours as they are seen.
type look struct {
	Ink    string `json:"ink"`
	Ground string `json:"ground"`
	Font   string `json:"font,omitempty"` // words of CSS
	Wide   bool   `json:"wide,omitempty"`
	Lines  string `json:"lines,omitempty"` // a path under and through the signs
}

// NewCells returns Cells that have told nothing yet.
func NewCells(paper Paper) *Cells {
	return &Cells{paper: paper, looks: map[style]int{}, formed: map[rune]bool{}}
}

// Show returns what is new since the picture before; without anything new, nil.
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

// run is what begins at x, and where it ends.
func (c *Cells) run(n *News, row, before []frame.Cell, x int) (look int, text string, end int) {
	look = c.look(n, &row[x])
	for end = x; end < len(row) && fresh(row, before, end) && c.look(n, &row[end]) == look; end += int(row[end].W) {
		text += c.sign(n, &row[end])
	}
	return look, text, end
}

// look returns the number of how a cell looks.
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

// sign returns a sign as text, and tells its form if no font draws it.
func (c *Cells) sign(n *News, of *frame.Cell) string {
	r := of.R
	if boldDots(of) { // it has another form, so it needs another name
		r += privateSigns
	}
	if r >= '░' && r <= '▓' {
		return " " // a mixed ground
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

// privateSigns moves braille into the part of Unicode that is for private use.
const privateSigns = 0xF0000

// path draws what has ink, in each of some cells.
func path(m mask, cells int) string {
	var b strings.Builder
	c := newCanvas(cellW*cells, cellH, 0)
	for x := range cells {
		c.draw(x, 0, m, 1)
	}
	c.areas(func(_ rgb, x, y, w, h int) { fmt.Fprintf(&b, "M%d %dh%dv%dh-%dz", x, y, w, h, w) })
	return b.String()
}

// dots draws the dots of a braille sign.
func dots(r rune) string {
	var b strings.Builder
	for i, at := range brailleDots {
		if r>>i&1 != 0 {
			fmt.Fprintf(&b, "M%d.5 %da1.5 1.5 0 1 0 3 0 1.5 1.5 0 1 0-3 0z", at[0]*4, at[1]*4+2)
		}
	}
	return b.String()
}
