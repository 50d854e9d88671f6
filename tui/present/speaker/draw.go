package speaker

import (
	"fmt"
	"strings"
	"time"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/stage"
)

// block is a paragraph. It has large letters as long as there is room for them.
type block struct {
	text  string
	st    frame.Style
	large bool
	dim   int // gives up its large letters first where this is higher
}

// draw draws the page.
func (m *Model) draw() {
	w, h := m.f.Size()
	m.f.Reset(w, h)
	all := m.f.Bounds().Inset(2, 1)
	if all.Empty() {
		return
	}
	if l := m.lang; m.from == "" {
		says := i18n.Text("talk.waits")
		if m.seen {
			says = i18n.Text("talk.over")
		}
		m.f.TextWrap(all, m.th.Strong, says.In(l))
		return
	}
	_, body := all.SplitTop(m.drawClock(all) + 1)
	blocks := m.blocks()
	fit(m, blocks, body)
	for i := range blocks {
		b := &blocks[i]
		rows := m.rows(b, body.W)
		if b.large {
			stage.WriteLarge(m.f, body, &m.th, b.st, b.text)
		} else {
			m.f.TextWrap(body, b.st, b.text)
		}
		_, body = body.SplitTop(rows + 1)
	}
}

// drawClock says how long the talk has taken, where it is, and what time it is. It returns how many rows that takes.
func (m *Model) drawClock(r frame.Rect) int {
	took := m.now.Sub(m.page.Began).Truncate(time.Second)
	parts := [3]string{
		fmt.Sprintf("%d:%02d", int(took.Minutes()), int(took.Seconds())%60),
		fmt.Sprintf("%d/%d", m.page.At, m.page.Of),
		m.now.Format("15:04"),
	}
	high := stage.LargeRows(&m.th, strings.Join(parts[:], "   "), r.W)
	third := r.W / len(parts)
	for i, text := range parts {
		at := frame.Rect{X: r.X + i*third, Y: r.Y, W: third, H: r.H}
		if high > 0 {
			stage.WriteLarge(m.f, at, &m.th, m.th.Strong, text)
		} else {
			m.f.Text(at.X, at.Y, m.th.Strong, text)
		}
	}
	return max(1, high)
}

// blocks are the paragraphs of the page.
func (m *Model) blocks() (all []block) {
	p, l := &m.page, m.page.Lang
	add := func(st frame.Style, dim int, text string) {
		if text != "" {
			all = append(all, block{text: text, st: st, large: true, dim: dim})
		}
	}
	switch {
	case p.Dark:
		add(m.th.Banner, 0, i18n.Text("talk.dark").In(l))
	case p.Aside:
		add(m.th.Banner, 0, i18n.Text("talk.aside-now").In(l))
	}
	if len(m.all) > 1 {
		add(m.th.Warn, 3, i18n.Text("talk.others").In(l, "title", p.Title))
	}
	add(m.th.Text, 2, p.Caption)
	for _, note := range p.Notes {
		add(m.th.Strong, 0, note)
	}
	if p.Question != "" {
		add(m.th.Question, 1, p.Question)
		var answers []string
		for i, text := range p.Answers {
			answers = append(answers, fmt.Sprintf("%c %s: %d", 'a'+i, text, p.Votes[i]))
		}
		add(m.th.Text, 2, strings.Join(answers, "   "))
	}
	if p.Last {
		add(m.th.Faint, 3, i18n.Text("talk.last").In(l))
	} else {
		add(m.th.Faint, 3, i18n.Text("talk.next").In(l, "text", p.Next))
	}
	return all
}

// rows is how many rows a paragraph takes.
func (m *Model) rows(b *block, w int) int {
	if b.large {
		return stage.LargeRows(&m.th, b.text, w)
	}
	return len(frame.Wrap(b.text, w))
}

// fit gives up large letters until there is room for everything.
func fit(m *Model, blocks []block, r frame.Rect) {
	for i := range blocks {
		b := &blocks[i]
		b.large = stage.LargeRows(&m.th, b.text, r.W) > 0
	}
	for {
		rows, worst := 0, -1
		for i := range blocks {
			b := &blocks[i]
			rows += m.rows(b, r.W) + 1
			if b.large && (worst < 0 || b.dim >= blocks[worst].dim) {
				worst = i
			}
		}
		if rows <= r.H || worst < 0 {
			return
		}
		blocks[worst].large = false
	}
}
