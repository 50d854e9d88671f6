package record

import (
	"encoding/xml"
	"fmt"
	"strings"
	"unicode/utf8"

	"etcdscope/tui/frame"
)

// A cell is this large in an SVG: every block, and the place of every dot, is a whole number of its units.
const (
	cellW = 8
	cellH = 16
)

var cell = grid{cellW, cellH}

// still is an SVG in the making. What looks alike is written together, in the order in which it came.
type still struct {
	paper  Paper
	canvas *canvas
	areas  groups
	dots   groups
	texts  groups
}

// group is a part of a file in which everything looks the same.
type group struct {
	look string
	body strings.Builder
}

type groups []*group

// of returns what has been written with a look.
func (g *groups) of(look string) *strings.Builder {
	for _, one := range *g {
		if one.look == look {
			return &one.body
		}
	}
	one := &group{look: look}
	*g = append(*g, one)
	return &one.body
}

// SVG returns the frame as a picture that stands still. The title says in a sentence what it shows, for screen readers.
func SVG(f *frame.Frame, paper Paper, title string) []byte {
	w, h := f.Size()
	s := still{paper: paper, canvas: newCanvas(w*cellW, h*cellH, paper.ground)}
	for y := range h {
		row := f.Row(y)
		for x := range row {
			s.paint(x, y, &row[x])
		}
		for x := 0; x < w; {
			x += s.write(x, y, row[x:])
		}
	}
	s.canvas.areas(func(ink rgb, x, y, w, h int) {
		fmt.Fprintf(s.areas.of(ink.String()), "M%d %dh%dv%dh-%dz", x, y, w, h, w)
	})
	return s.file(w*cellW, h*cellH, title)
}

// file puts the parts together. Areas have hard edges: soft ones would let the ground shine through between neighbours.
func (s *still) file(w, h int, title string) []byte {
	var b strings.Builder
	fmt.Fprintf(&b, `<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" `, w, h)
	fmt.Fprintf(&b, "viewBox=\"0 0 %d %d\" role=\"img\">\n", w, h)
	fmt.Fprintf(&b, "<title>%s</title>\n", escaped(title))
	fmt.Fprintf(&b, "<path fill=\"%v\" d=\"M0 0h%dv%dH0z\"/>\n<g shape-rendering=\"crispEdges\">\n", s.paper.ground, w, h)
	for _, g := range s.areas {
		fmt.Fprintf(&b, "<path fill=\"%s\" d=\"%s\"/>\n", g.look, g.body.String())
	}
	b.WriteString("</g>\n<g fill=\"none\" stroke-width=\"3\" stroke-linecap=\"round\">\n")
	for _, g := range s.dots {
		fmt.Fprintf(&b, "<path stroke=\"%s\" d=\"%s\"/>\n", g.look, g.body.String())
	}
	b.WriteString("</g>\n<g font-family=\"" + fonts + "\" font-size=\"13\">\n")
	for _, g := range s.texts {
		fmt.Fprintf(&b, "<g %s>\n%s</g>\n", g.look, g.body.String())
	}
	b.WriteString("</g>\n</svg>\n")
	return []byte(b.String())
}

// fonts are the monospace fonts of the usual systems.
const fonts = "ui-monospace,SFMono-Regular,Menlo,Consolas,'DejaVu Sans Mono','Liberation Mono',monospace"

// paint draws what needs no font: the ground of a cell, blocks, lines and dots.
func (s *still) paint(x, y int, c *frame.Cell) {
	ink, ground := s.paper.colors(c)
	s.canvas.draw(x, y, cell.all(), ground)
	if m, ok := shapeOf(c); ok {
		s.canvas.draw(x, y, m, ink)
	}
	s.canvas.draw(x, y, cell.ruled(c.A), ink)
	if !braille(c.R) || boldDots(c) {
		return
	}
	for i, at := range brailleDots {
		if c.R>>i&1 != 0 {
			// A dot is a line with round ends and next to no length.
			fmt.Fprintf(s.dots.of(ink.String()), "M%d %dh.1", x*cellW+at[0]*4+2, y*cellH+at[1]*4+2)
		}
	}
}

// brailleDots are column and row of the dots, in the order of their bits.
var brailleDots = [8][2]int{{0, 0}, {0, 1}, {0, 2}, {1, 0}, {1, 1}, {1, 2}, {0, 3}, {1, 3}}

func braille(r rune) bool { return r >= 0x2800 && r <= 0x28FF }

// boldDots says whether the dots of a cell touch each other: they are the strokes of a Chinese sign.
func boldDots(c *frame.Cell) bool { return braille(c.R) && c.A&frame.Bold != 0 }

// shapeOf is the form of a cell that is made of areas.
func shapeOf(c *frame.Cell) (m mask, ok bool) {
	if boldDots(c) {
		return cell.dots(c.R), true
	}
	return cell.shape(c.R)
}

// written says whether a cell is left to a font.
func written(c *frame.Cell) bool {
	_, drawn := cell.shape(c.R)
	return c.R != ' ' && c.W != 0 && !drawn && !braille(c.R) && (c.R < '░' || c.R > '▓')
}

// write writes the text that a row begins with, and returns how many cells it took. A run of ASCII is pinned to its
// cells by its length. Other signs may come from any font, so each stands alone in the middle of its place.
func (s *still) write(x, y int, row []frame.Cell) int {
	first := &row[0]
	if !written(first) {
		return 1
	}
	look := s.look(first)
	at := y*cellH + 12
	if first.R >= utf8.RuneSelf {
		fmt.Fprintf(s.texts.of(look+` text-anchor="middle"`), "<text x=\"%d\" y=\"%d\">%s</text>\n",
			x*cellW+int(first.W)*cellW/2, at, escaped(string(first.R)))
		return int(first.W)
	}
	n := s.run(row, look)
	text := make([]byte, n)
	for i := range text {
		text[i] = byte(row[i].R)
	}
	fmt.Fprintf(s.texts.of(look), "<text x=\"%d\" y=\"%d\" textLength=\"%d\">%s</text>\n",
		x*cellW, at, n*cellW, escaped(string(text)))
	return n
}

// run is how many cells of ASCII look alike. Single spaces may stand between them; a file would lose a second one.
func (s *still) run(row []frame.Cell, look string) int {
	n := 1
	for i := 1; i < len(row) && row[i].W == 1 && row[i].R < utf8.RuneSelf && i-n < 2; i++ {
		if row[i].R == ' ' {
			continue
		}
		if s.look(&row[i]) != look {
			break
		}
		n = i + 1
	}
	return n
}

// look is how the letters of a cell look, as attributes.
func (s *still) look(c *frame.Cell) string {
	ink, _ := s.paper.colors(c)
	out := fmt.Sprintf(`fill="%v"`, ink)
	if c.A&frame.Bold != 0 {
		out += ` font-weight="bold"`
	}
	if c.A&frame.Italic != 0 {
		out += ` font-style="italic"`
	}
	return out
}

func escaped(s string) string {
	var b strings.Builder
	_ = xml.EscapeText(&b, []byte(s)) // a Builder takes everything
	return b.String()
}
