package record

import (
	"encoding/xml"
	"fmt"
	"strings"
	"unicode/utf8"

	"etcdscope/tui/frame"
)

// Size of a cell in SVG units, chosen so that all blocks and dots have integer coordinates.
const (
	cellW = 8
	cellH = 16
)

var cell = grid{cellW, cellH}

// svgBuilder builds an SVG document. Elements with the same style are grouped, in order of first use.
type svgBuilder struct {
	scheme ColorScheme
	canvas *canvas
	areas  groups
	dots   groups
	texts  groups
}

// group holds the elements that share a style.
type group struct {
	style string
	body  strings.Builder
}

type groups []*group

// of returns the body of the group with the given style, creating the group if necessary.
func (g *groups) of(style string) *strings.Builder {
	for _, one := range *g {
		if one.style == style {
			return &one.body
		}
	}
	one := &group{style: style}
	*g = append(*g, one)
	return &one.body
}

// SVG returns f as an SVG image. title is a one-sentence description for screen readers.
func SVG(f *frame.Frame, scheme ColorScheme, title string) []byte {
	w, h := f.Size()
	s := svgBuilder{scheme: scheme, canvas: newCanvas(w*cellW, h*cellH, scheme.bg)}
	for y := range h {
		row := f.Row(y)
		for x := range row {
			s.paint(x, y, &row[x])
		}
		for x := 0; x < w; {
			x += s.write(x, y, row[x:])
		}
	}
	s.canvas.rects(func(fg rgb, x, y, w, h int) {
		fmt.Fprintf(s.areas.of(fg.String()), "M%d %dh%dv%dh-%dz", x, y, w, h, w)
	})
	return s.file(w*cellW, h*cellH, title)
}

// file assembles the document. Rectangles use crispEdges, because antialiasing would leave seams between them.
func (s *svgBuilder) file(w, h int, title string) []byte {
	var b strings.Builder
	fmt.Fprintf(&b, `<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" `, w, h)
	fmt.Fprintf(&b, "viewBox=\"0 0 %d %d\" role=\"img\">\n", w, h)
	fmt.Fprintf(&b, "<title>%s</title>\n", escaped(title))
	fmt.Fprintf(&b, "<path fill=\"%v\" d=\"M0 0h%dv%dH0z\"/>\n<g shape-rendering=\"crispEdges\">\n", s.scheme.bg, w, h)
	for _, g := range s.areas {
		fmt.Fprintf(&b, "<path fill=\"%s\" d=\"%s\"/>\n", g.style, g.body.String())
	}
	b.WriteString("</g>\n<g fill=\"none\" stroke-width=\"3\" stroke-linecap=\"round\">\n")
	for _, g := range s.dots {
		fmt.Fprintf(&b, "<path stroke=\"%s\" d=\"%s\"/>\n", g.style, g.body.String())
	}
	b.WriteString("</g>\n<g font-family=\"" + fonts + "\" font-size=\"13\">\n")
	for _, g := range s.texts {
		fmt.Fprintf(&b, "<g %s>\n%s</g>\n", g.style, g.body.String())
	}
	b.WriteString("</g>\n</svg>\n")
	return []byte(b.String())
}

// fonts lists the monospace fonts of common systems.
const fonts = "ui-monospace,SFMono-Regular,Menlo,Consolas,'DejaVu Sans Mono','Liberation Mono',monospace"

// paint draws the parts of a cell that need no font: background, blocks, lines and dots.
func (s *svgBuilder) paint(x, y int, c *frame.Cell) {
	fg, bg := s.scheme.colors(c)
	s.canvas.draw(x, y, cell.all(), bg)
	if m, ok := shapeOf(c); ok {
		s.canvas.draw(x, y, m, fg)
	}
	s.canvas.draw(x, y, cell.ruled(c.Attrs), fg)
	if !braille(c.R) || boldDots(c) {
		return
	}
	for i, at := range brailleDots {
		if c.R>>i&1 != 0 {
			// A dot is a very short line with round caps.
			fmt.Fprintf(s.dots.of(fg.String()), "M%d %dh.1", x*cellW+at[0]*4+2, y*cellH+at[1]*4+2)
		}
	}
}

// brailleDots holds the column and row of each braille dot, in bit order.
var brailleDots = [8][2]int{{0, 0}, {0, 1}, {0, 2}, {1, 0}, {1, 1}, {1, 2}, {0, 3}, {1, 3}}

func braille(r rune) bool { return r >= 0x2800 && r <= 0x28FF }

// boldDots reports whether c is bold braille, whose dots are drawn touching because they form the strokes of a large
// Chinese character.
func boldDots(c *frame.Cell) bool { return braille(c.R) && c.Attrs&frame.Bold != 0 }

// shapeOf returns the bitmap of c if it is drawn as filled rectangles.
func shapeOf(c *frame.Cell) (m mask, ok bool) {
	if boldDots(c) {
		return cell.dots(c.R), true
	}
	return cell.shape(c.R)
}

// usesFont reports whether c is drawn with a font.
func usesFont(c *frame.Cell) bool {
	_, drawn := cell.shape(c.R)
	return c.R != ' ' && c.W != 0 && !drawn && !braille(c.R) && (c.R < '░' || c.R > '▓')
}

// write writes the text at the start of row and returns the number of cells consumed. A run of ASCII is aligned to its
// cells with textLength. Other characters may come from fallback fonts, so each is centred in its cells separately.
func (s *svgBuilder) write(x, y int, row []frame.Cell) int {
	first := &row[0]
	if !usesFont(first) {
		return 1
	}
	style := s.textAttrs(first)
	at := y*cellH + 12
	if first.R >= utf8.RuneSelf {
		fmt.Fprintf(s.texts.of(style+` text-anchor="middle"`), "<text x=\"%d\" y=\"%d\">%s</text>\n",
			x*cellW+int(first.W)*cellW/2, at, escaped(string(first.R)))
		return int(first.W)
	}
	n := s.run(row, style)
	text := make([]byte, n)
	for i := range text {
		text[i] = byte(row[i].R)
	}
	fmt.Fprintf(s.texts.of(style), "<text x=\"%d\" y=\"%d\" textLength=\"%d\">%s</text>\n",
		x*cellW, at, n*cellW, escaped(string(text)))
	return n
}

// run returns the length of the leading run of ASCII cells with the given style. The run may contain single spaces
// only, because SVG collapses consecutive ones.
func (s *svgBuilder) run(row []frame.Cell, style string) int {
	n := 1
	for i := 1; i < len(row) && row[i].W == 1 && row[i].R < utf8.RuneSelf && i-n < 2; i++ {
		if row[i].R == ' ' {
			continue
		}
		if s.textAttrs(&row[i]) != style {
			break
		}
		n = i + 1
	}
	return n
}

// textAttrs returns the SVG attributes for the text of c.
func (s *svgBuilder) textAttrs(c *frame.Cell) string {
	fg, _ := s.scheme.colors(c)
	out := fmt.Sprintf(`fill="%v"`, fg)
	if c.Attrs&frame.Bold != 0 {
		out += ` font-weight="bold"`
	}
	if c.Attrs&frame.Italic != 0 {
		out += ` font-style="italic"`
	}
	return out
}

func escaped(s string) string {
	var b strings.Builder
	_ = xml.EscapeText(&b, []byte(s)) // writing to a Builder cannot fail
	return b.String()
}
