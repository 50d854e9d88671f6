package speaker

import (
	"fmt"
	"strings"
	"time"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/bigtext"
	"etcdscope/tui/frame"
)

// block is a paragraph.
type block struct {
	text string
	st   frame.Style
}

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
	for _, b := range m.blocks() {
		_, body = body.SplitTop(m.f.TextWrap(body, b.st, b.text) + 1)
	}
}

// drawClock draws the elapsed time, the slide number and the time of day. It returns the number of rows used.
func (m *Model) drawClock(r frame.Rect) int {
	took := m.now.Sub(m.page.Began).Truncate(time.Second)
	parts := [3]string{
		fmt.Sprintf("%d:%02d", int(took.Minutes()), int(took.Seconds())%60),
		fmt.Sprintf("%d/%d", m.page.At, m.page.Of),
		m.now.Format("15:04"),
	}
	third, size := r.W/len(parts), bigtext.Large
	large := !m.th.Glyph.ASCII && r.H >= 4*size.Rows()
	for _, text := range parts {
		large = large && size.Fits(text, third-1)
	}
	for i, text := range parts {
		if large {
			size.Draw(m.f, r.X+i*third, r.Y, m.th.Strong, text)
		} else {
			m.f.Text(r.X+i*third, r.Y, m.th.Strong, text)
		}
	}
	if large {
		return size.Rows()
	}
	return 1
}

// blocks returns the paragraphs of the page.
func (m *Model) blocks() (all []block) {
	p, l := &m.page, m.page.Lang
	add := func(st frame.Style, text string) {
		if text != "" {
			all = append(all, block{text: text, st: st})
		}
	}
	switch {
	case p.Dark:
		add(m.th.Banner, i18n.Text("talk.dark").In(l))
	case p.Aside:
		add(m.th.Banner, i18n.Text("talk.aside-now").In(l))
	}
	if len(m.all) > 1 {
		add(m.th.Warn, i18n.Text("talk.others").In(l, "title", p.Title))
	}
	add(m.th.Text, p.Caption)
	for _, note := range p.Notes {
		add(m.th.Strong, note)
	}
	if p.Question != "" {
		add(m.th.Question, p.Question)
		var answers []string
		for i, text := range p.Answers {
			answers = append(answers, fmt.Sprintf("%c %s: %d", 'a'+i, text, p.Votes[i]))
		}
		add(m.th.Text, strings.Join(answers, "   "))
	}
	if p.Last {
		add(m.th.Faint, i18n.Text("talk.last").In(l))
	} else {
		add(m.th.Faint, i18n.Text("talk.next").In(l, "text", p.Next))
	}
	return all
}
