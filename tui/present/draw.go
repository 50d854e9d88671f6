package present

import (
	"fmt"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
)

// show updates the screen and the speaker's notes for the current position.
func (p *Presenter) show() {
	l, s := &p.driver, p.scene()
	_, lang := p.m.Appearance()
	l.Caption, l.DrawSidebar, l.Choices = "", nil, p.choices
	switch {
	case p.freePlay:
		l.Choices = nil
	case p.playing, p.over:
	case p.asked:
		l.Caption = s.Question.Text.In(lang)
		if len(p.votes) > 0 {
			l.DrawSidebar = p.drawAnswers
		}
	default:
		l.Caption = p.slides[p.at].caption().In(lang)
	}
	p.m.SetDriver(l)
	if p.plan.OnNotes != nil {
		p.plan.OnNotes(p.page())
	}
}

// choices returns the buttons for a viewer without a speaker: the answers to the question and the navigation keys.
func (p *Presenter) choices() (all []screentext.Choice) {
	_, lang := p.m.Appearance()
	if q := p.scene().Question; q != nil && p.asked {
		for i, text := range q.Answers {
			all = append(all, screentext.Choice{Key: string(rune('a' + i)), Text: text.In(lang), Primary: true})
		}
	}
	keys := screentext.ParseKeys(i18n.Text("talk.keys").In(lang))
	keys[0].Primary = true
	return append(all, keys...)
}

// drawFooter draws the slide number in the last row. During free play it instead shows the key that returns to the
// script, and returns the remaining space for the application's key bar.
func (p *Presenter) drawFooter(f *frame.Frame, r frame.Rect) frame.Rect {
	th, lang := p.m.Appearance()
	l, x := lang, r.Right()-1
	put := func(st frame.Style, text string) {
		x -= frame.Width(text)
		f.Text(x, r.Y, st, text)
		x -= 2
	}
	if p.freePlay {
		put(th.Strong, "PgDn "+i18n.Text("talk.back").In(l))
		put(th.Strong.With(frame.Reverse), " "+i18n.Text("talk.aside").In(l)+" ")
		return frame.Rect{X: r.X, Y: r.Y, W: x - r.X, H: 1}
	}
	put(th.Faint, fmt.Sprintf("%d/%d", p.at+1, len(p.slides)))
	switch {
	case p.err != nil:
		f.TextIn(frame.Rect{X: r.X + 2, Y: r.Y, W: x - r.X - 2, H: 1}, frame.Left, th.Warn, i18n.Error(l, p.err))
	case p.quitPending:
		f.Text(r.X+2, r.Y, th.Strong, i18n.Text("talk.leaves").In(l))
	case p.plan.Leave != nil && !p.m.HasButtons(): // the presentation was opened from the menu
		f.Text(r.X+2, r.Y, th.Faint, i18n.Text("talk.alone").In(l))
	}
	return frame.Rect{}
}
