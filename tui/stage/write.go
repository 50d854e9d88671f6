package stage

import (
	"strings"

	"github.com/hajimehoshi/bitmapfont/v3"
	"golang.org/x/image/math/fixed"

	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
)

// LargeRows is how many rows a text takes in large letters, in lines of a width; 0: it cannot be written so.
func LargeRows(t *theme.Theme, text string, w int) int {
	return smallRows * len(largeLines(t, text, w))
}

// WriteLarge writes a text in letters three rows high, which it must have room for.
func WriteLarge(f *frame.Frame, r frame.Rect, t *theme.Theme, st frame.Style, text string) {
	b := newBrush(f, t)
	for i, line := range largeLines(t, text, r.W) {
		b.line(r.X, r.Y+i*smallRows, smallRows, st, line)
	}
}

// line writes a line in letters three rows high, or one, and returns the column behind it.
func (b *brush) line(x, y, high int, st frame.Style, text string) int {
	if high < smallRows {
		return b.f.Text(x, y, st, text)
	}
	for _, run := range runs(text) {
		if isWide(run) {
			x = b.dotted(x, y, st, run)
		} else {
			x = b.small(x, y, st, run)
		}
	}
	return x
}

// lineWidth is how many cells such a line takes.
func lineWidth(high int, text string) int {
	if high < smallRows {
		return frame.Width(text)
	}
	return largeWidth(text)
}

// hasLines says whether letters of a height have every sign of a text.
func hasLines(high int, text string) bool {
	return high < smallRows || !strings.ContainsFunc(text, func(r rune) bool { return r < firstWide && drawn[r] == nil })
}

// largeLines are the lines of a text in large letters; none if a word is too long for that, or a sign has no letter.
func largeLines(t *theme.Theme, text string, w int) (lines []string) {
	if t.Glyph.ASCII {
		return nil
	}
	line := ""
	for _, p := range pieces(text) {
		longer := line + p
		switch piece := strings.TrimSpace(p); {
		case !isWide(piece) && !hasLetters(strings.TrimRight(piece, wideEnds)), largeWidth(piece) > w:
			return nil
		case largeWidth(longer) > w:
			lines, line = append(lines, line), piece
		default:
			line = longer
		}
	}
	if line == "" {
		return nil
	}
	return append(lines, line)
}

// wideEnds are the Chinese signs with which no line begins.
const wideEnds = "，。：；？！、）"

// pieces cuts a text where a line may end: at blanks, which begin a piece, and beside every Chinese sign.
func pieces(text string) (out []string) {
	cut := true
	for _, r := range text {
		switch wide := r >= firstWide; {
		case len(out) > 0 && strings.ContainsRune(wideEnds, r):
			out[len(out)-1] += string(r)
			cut = true
		case cut && len(out) > 0 && out[len(out)-1] == " ":
			out[len(out)-1] += string(r)
			cut = wide
		case cut || wide || r == ' ':
			out = append(out, string(r))
			cut = wide || r == ' '
		default:
			out[len(out)-1] += string(r)
		}
	}
	return out
}

// firstWide is the first sign that is as wide as two letters.
const firstWide = 0x2e80

// isWide says whether a run of a text is Chinese.
func isWide(run string) bool { return run >= string(rune(firstWide)) }

// runs parts a line into what is Chinese and what is not.
func runs(line string) (out []string) {
	for _, r := range line {
		if n := len(out); n > 0 && isWide(out[n-1]) == (r >= firstWide) {
			out[n-1] += string(r)
		} else {
			out = append(out, string(r))
		}
	}
	return out
}

// dottedCells is how wide a Chinese sign of dots is: two of its twelve pixels in each cell.
const dottedCells = hanPixels / 2

func largeWidth(line string) (w int) {
	for _, run := range runs(line) {
		if isWide(run) {
			w += dottedCells * len([]rune(run))
		} else {
			w += smallWidth(run)
		}
	}
	return w
}

// dotted writes Chinese signs as high as small letters. They have too many strokes for blocks, so they are dots.
func (b *brush) dotted(x, y int, st frame.Style, text string) int {
	for _, r := range text {
		b.dottedSign(x, y, 0, st, r)
		x += dottedCells
	}
	return x
}

// dottedSign writes one of them, so many dots further down.
func (b *brush) dottedSign(x, y, down int, st frame.Style, r rune) {
	area, mask, at, _, ok := bitmapfont.FaceSC.Glyph(fixed.P(0, 0), r)
	var cells [smallRows + 1][dottedCells]uint8
	for py := range hanPixels {
		for px := 0; ok && px < min(hanPixels, area.Dx()); px++ {
			if _, _, _, a := mask.At(at.X+px, at.Y+py+hanTop).RGBA(); a > 0x7fff {
				cells[(py+down)/4][px/2] |= braille[(py+down)%4][px%2]
			}
		}
	}
	for cy := range cells {
		for cx, bits := range cells[cy] {
			if bits != 0 {
				b.f.Rune(x+cx, y+cy, st, 0x2800+rune(bits))
			}
		}
	}
}
