package stage

import (
	"github.com/hajimehoshi/bitmapfont/v3"
	"golang.org/x/image/math/fixed"

	"etcdscope/tui/frame"
)

// Chinese signs of twelve pixels, from a bitmap font. It is unpacked when the first large sign is drawn.
const (
	hanPixels = 12
	hanTop    = 2 // rows of the font above its signs
	hanRows   = (hanPixels + 2) / 2
)

// sign is a Chinese sign as rows of bits, the leftmost pixel highest.
type sign [hanPixels]uint16

// sign is the sign for a rune; an empty one where the font has none.
func (p *Stage) sign(r rune) *sign {
	if known, ok := p.signs[r]; ok {
		return known
	}
	if p.signs == nil {
		p.signs = make(map[rune]*sign)
	}
	out := new(sign)
	p.signs[r] = out
	area, mask, at, _, ok := bitmapfont.FaceSC.Glyph(fixed.P(0, 0), r)
	for y := range hanPixels {
		for x := 0; ok && x < min(hanPixels, area.Dx()); x++ {
			if _, _, _, a := mask.At(at.X+x, at.Y+y+hanTop).RGBA(); a > 0x7fff {
				out[y] |= 1 << (hanPixels - 1 - x)
			}
		}
	}
	return out
}

// drawWord writes what stands behind the large letters: in large signs if they have room, bold if not.
func (p *Stage) drawWord(r frame.Rect, x int, h headline, letters, ground ink, s *Input) {
	if h.word == "" {
		return
	}
	if h.large != "" {
		x += 2 * h.k
	}
	n := len([]rune(h.word))
	if r.H > hanRows && x+n*(hanPixels+1) <= r.Right() && !p.b.ascii {
		p.drawHan(x, r.Y, letters, ground, h.word)
		return
	}
	st := bold(p.tone(s))
	if ground != none {
		st = solid(&s.Theme.Stage, p.tone(s))
	}
	if h.dotted {
		if h.lead != "" {
			x = p.b.f.Text(x, r.Y+2, st, h.lead) + 2
		}
		p.drawDotted(x, r.Y, st, h.word)
		return
	}
	if h.large == "" && ground == none { // nothing else is large: the words stand on an area of their own
		st = solid(&s.Theme.Stage, p.tone(s))
		p.b.f.Fill(frame.Rect{X: x, Y: r.Y, W: frame.Width(spread(h.word)) + 4, H: min(3, r.H)}, st, ' ')
		x += 2
	}
	p.b.f.Text(x, r.Y+(min(4, r.H)-1)/2, st, spread(h.word))
}

// spread puts air between Chinese signs, which makes them wider at once.
func spread(s string) string {
	out := make([]rune, 0, 8)
	for i, r := range []rune(s) {
		if i > 0 {
			out = append(out, ' ')
		}
		out = append(out, r)
	}
	return string(out)
}

// drawHan draws large signs one pixel below the top.
func (p *Stage) drawHan(x, y int, letters, ground ink, text string) {
	if letters == none {
		w := len([]rune(text)) * (hanPixels + 1)
		p.b.f.Clear(frame.Rect{X: x, Y: y, W: w, H: hanRows + 1}, frame.Style{})
	}
	for _, r := range text {
		sign := p.sign(r)
		pick := func(px, py int) ink {
			if py >= 0 && py < hanPixels && px < hanPixels && sign[py]>>(hanPixels-1-px)&1 == 1 {
				return letters
			}
			return ground
		}
		for cx := range hanPixels + 1 {
			for cy := range hanRows {
				p.b.cell(x+cx, y+cy, pick(cx, 2*cy-1), pick(cx, 2*cy))
			}
		}
		x += hanPixels + 1
	}
}
