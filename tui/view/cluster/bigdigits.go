package cluster

import (
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// bigRows is the height in rows of the large digits used in projector mode.
const bigRows = 3

var bigGlyphs = map[rune][bigRows]string{
	'0': {"█▀█", "█ █", "▀▀▀"}, '1': {"▄█ ", " █ ", "▀▀▀"}, '2': {"▀▀█", "█▀▀", "▀▀▀"}, '3': {"▀▀█", " ▀█", "▀▀▀"},
	'4': {"█ █", "▀▀█", "  ▀"}, '5': {"█▀▀", "▀▀█", "▀▀▀"}, '6': {"█▀▀", "█▀█", "▀▀▀"}, '7': {"▀▀█", "  █", "  ▀"},
	'8': {"█▀█", "█▀█", "▀▀▀"}, '9': {"█▀█", "▀▀█", "▀▀▀"}, 'n': {"▄▄ ", "█ █", "▀ ▀"}, '/': {"  █", " █ ", "▀  "},
}

// usesBig reports whether numbers are drawn in large digits. Large digits are made of half-block characters, so they
// are unavailable on ASCII-only terminals.
func usesBig(in *view.Input) bool { return in.Projector && !in.Theme.Glyph.ASCII }

func bigWidth(text string) int { return 4*len(text) - 1 }

// drawBig draws digits, 'n' and '/' in large type, and returns the column after them.
func (p *painter) drawBig(x, y int, style frame.Style, text string) int {
	for _, r := range text {
		for i, row := range bigGlyphs[r] {
			p.f.Text(x, y+i, style, row)
		}
		x += 4
	}
	return x
}
