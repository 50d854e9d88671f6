package lessonpage

import (
	"slices"
	"strings"

	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
)

// block is one paragraph, optionally preceded by a mark, which is a key or a symbol. If space is short, the blocks with
// the highest rank are dropped first. Blocks of rank 0 are essential and never dropped.
type block struct {
	rank int
	kind screentext.Kind
	mark string
	text string
	gap  bool // whether a blank row precedes it if space allows
}

// Ranks, from most to least important.
const (
	rankEssential = iota
	rankText
	rankQuestion
	rankCount
	rankOldHint
)

// Page is the text of a lesson at one point, as a list of paragraphs.
type Page struct {
	Style
	blocks   []block
	tight    bool // whether blank rows are omitted
	Overflow int  // number of essential rows that did not fit, set by Fit
}

func (n *Page) add(rank int, kind screentext.Kind, text string) {
	if text != "" {
		n.blocks = append(n.blocks, block{rank: rank, kind: kind, text: text, gap: len(n.blocks) > 0})
	}
}

// mark adds a paragraph preceded by a key or symbol. Consecutive marked paragraphs have no gap between them.
func (n *Page) mark(rank int, kind screentext.Kind, mark, text string) {
	apart := len(n.blocks) > 0 && n.blocks[len(n.blocks)-1].mark == "" && len(mark) != 1
	n.blocks = append(n.blocks, block{rank: rank, kind: kind, mark: mark, text: text, gap: apart})
}

// Fit drops blank rows and then the least important paragraphs until the page fits in w columns and h rows.
func (n *Page) Fit(w, h int) {
	for n.rows(w) > h {
		if !n.tight {
			n.tight = true
			continue
		}
		worst := -1
		for i := range n.blocks {
			if n.blocks[i].rank > 0 && (worst < 0 || n.blocks[i].rank > n.blocks[worst].rank) {
				worst = i
			}
		}
		if worst < 0 {
			n.Overflow = max(n.rows(w)-h, 0)
			return
		}
		n.blocks = slices.Delete(n.blocks, worst, worst+1)
	}
}

func (n *Page) rows(w int) int {
	rows := 0
	for i := range n.blocks {
		b := &n.blocks[i]
		rows += len(frame.Wrap(newMarkup(b.text).plain, w-b.indent()))
		if b.gap && !n.tight {
			rows++
		}
	}
	return rows
}

// indent returns the hanging indent that leaves the mark in its own column.
func (b *block) indent() int {
	if b.mark == "" {
		return 0
	}
	return frame.Width(b.mark) + 2
}

// Draw draws the page in r. Call Fit first.
func (n *Page) Draw(f *frame.Frame, r frame.Rect) {
	for i := range n.blocks {
		b := &n.blocks[i]
		if b.gap && !n.tight && i > 0 {
			_, r = r.SplitTop(1)
		}
		marked, st := newMarkup(b.text), b.kind.Style(n.Theme)
		lines := frame.Wrap(marked.plain, r.W-b.indent())
		if r.H > 0 && b.mark != "" {
			f.TextIn(r.Row(0), frame.Left, b.markStyle(n), b.mark)
		}
		for k, line := range lines {
			if k == r.H {
				return
			}
			row := r.Row(k)
			row.X, row.W = row.X+b.indent(), row.W-b.indent()
			marked.draw(f, &n.Theme.Code, row, st, line)
		}
		if b.isKey() {
			screentext.AddKeyRegion(f, frame.Rect{X: r.X, Y: r.Y, W: r.W, H: min(len(lines), r.H)}, b.mark)
		}
		_, r = r.SplitTop(len(lines))
	}
}

// markStyle returns the key style for a key, and the paragraph's style for a symbol.
func (b *block) markStyle(n *Page) frame.Style {
	if b.isKey() {
		return n.Theme.Key
	}
	return b.kind.Style(n.Theme)
}

// isKey reports whether the mark is a key.
func (b *block) isKey() bool { return b.mark != "" && b.mark[0] >= 'a' && b.mark[0] <= 'z' }

// ScreenText returns the page as lines of text. Paragraphs marked with a key become choices.
func (n *Page) ScreenText() (lines []screentext.Line, choices []screentext.Choice) {
	for i := range n.blocks {
		b := &n.blocks[i]
		if b.isKey() {
			choices = append(choices, screentext.Choice{Key: b.mark, Text: b.text, Primary: b.rank == rankEssential})
			continue
		}
		lines = append(lines, screentext.Line{Kind: b.kind, Mark: b.mark, Text: b.text})
	}
	return lines, choices
}

// markup is text whose `code spans` are drawn in a separate style, without the backticks.
type markup struct {
	plain string
	code  []bool // for each non-space rune of plain, whether it is in a code span
	at    int
}

func newMarkup(s string) *markup {
	m := &markup{plain: strings.ReplaceAll(s, "`", "")}
	inside := false
	for _, r := range s {
		switch r {
		case '`':
			inside = !inside
		case ' ', '\n':
		default:
			m.code = append(m.code, inside)
		}
	}
	return m
}

// draw draws the next wrapped line of the text, with code spans in the style code. Wrapping removes only spaces, so the
// nth non-space rune drawn still corresponds to k.code[n].
func (k *markup) draw(f *frame.Frame, code *frame.Style, r frame.Rect, st frame.Style, line string) {
	x := r.X
	for _, ch := range line {
		style := st
		if ch != ' ' && k.at < len(k.code) {
			if k.code[k.at] {
				style = *code
			}
			k.at++
		}
		if x < r.Right() {
			x = f.Text(x, r.Y, style, string(ch))
		}
	}
}
