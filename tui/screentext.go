package tui

import (
	"math"
	"strings"

	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/buttons"
	"etcdscope/tui/frame"
	"etcdscope/tui/lessonpage"
	"etcdscope/tui/pane"
	"etcdscope/tui/screentext"
)

// ScreenText is what the picture says, for who does not see it or reads it elsewhere.
func (m *Model) ScreenText() (p screentext.Page) {
	m.Frame() // its words belong to the newest moment
	switch {
	case m.tooSmall():
		return p
	case m.top() != nil:
		p = m.top().Says(&m.dialogs, m.paper())
		if p.Covers(); m.screen.Home() && len(m.dialogs) == 1 {
			p.Offer(buttons.File(m.lang))
		}
	case m.guide != nil && m.guide.Choices != nil:
		p.Choices = m.guide.Choices()
	case m.watching():
		p.Choices = []screentext.Choice{{Key: "enter", Text: m.word("screen.skip-film")}}
		if n, shot := m.Shot(); n > 0 {
			p.Title = m.lesson.Lesson().Title.In(m.lang)
			if !m.onStage() {
				p.Text = shot.In(m.lang)
			}
		}
	default:
		p = m.playText()
	}
	if _, answers := m.answering(); m.onStage() && p.Text == "" && (m.screen.Home() || answers || m.top() == nil) {
		words := m.stage.Says(&m.seen)
		p.Head, p.Text = strings.TrimSpace(words.Name+" "+words.Headline), words.Text
	}
	if m.guide != nil && p.Text == "" {
		p.Text = m.guide.Text
	}
	if m.prompt.Open {
		p.Prompt, p.Choices = m.prompt.Says(m.paper()), screentext.Keys(m.word("dialog.prompt-keys"))
		p.More = nil
		p.Covers()
	}
	p.Lines = append(p.Lines, m.noticeText()...)
	return p
}

// playText is a lesson or free play, with the keys that do something now.
func (m *Model) playText() (p screentext.Page) {
	if !m.onStage() {
		d := m.paneInput()
		p.Title, p.Lines = m.screen.Focused().Title(d), m.paneText(m.screen.Focused())
	}
	if m.lesson != nil {
		v, st := m.lesson.View(), m.lessonStyle()
		p.Title = lessonpage.Title(&v, st)
		p.Lines, p.Choices = lessonpage.At(&v, st).Says()
	}
	if text := m.unlikeLine(math.MaxInt16); text != "" { // a small picture cuts it off
		p.Lines = append(p.Lines, screentext.Line{Kind: screentext.Warning, Text: text})
	}
	m.buttons().Offer(&p)
	return p
}

// buttons is what the buttons depend on.
func (m *Model) buttons() *buttons.State {
	v := m.facing().View()
	b := &buttons.State{
		Lang: m.lang, Lesson: m.lesson != nil, Steady: m.lesson == nil && m.guide == nil && !m.twins(),
		Runs: m.moves(), Chosen: nameOf(m.picked()),
		Down: m.picked() != raft.None && !v.Members[m.picked()-1].Up, Write: m.writeWords(), Read: m.readNewest,
		Books: m.books(), PowerOff: m.powerOff, Deed: m.deed(),
		Key: func(name string) screentext.Offer { return m.offer(keyNamed(name)) },
	}
	if m.guide == nil { // the key lets go of other things first
		b.Menu = m.openMenu
	}
	switch {
	case !m.onStage():
		b.Offers, b.Leave = m.paneOffers(), m.screen.ShowStage
	case !b.Steady:
		b.Offers = m.offers()
	}
	return b
}

// paneText is what a pane says, line by line. While time runs nobody can read it.
func (m *Model) paneText(of pane.Pane) (lines []screentext.Line) {
	if m.moves() {
		return nil
	}
	d := m.paneInput()
	f := frame.New(m.w, min(pane.Rows(of, d, m.w), m.h))
	pane.Draw(f, f.Bounds(), of, d, true)
	for line := range strings.SplitSeq(f.Trimmed(), "\n") {
		if line = strings.TrimSpace(line); line != "" {
			lines = append(lines, screentext.Line{Text: line})
		}
	}
	return lines
}

// noticeText is how the last command went, and which promise is broken.
func (m *Model) noticeText() (lines []screentext.Line) {
	if text := m.notice.text; text != "" && !m.notice.echo {
		kind := screentext.Plain
		if m.notice.bad {
			kind = screentext.Warning
		}
		lines = append(lines, screentext.Line{Kind: kind, Text: text})
	}
	if text := m.outcome(); text != "" {
		lines = append(lines, screentext.Line{Text: text})
	}
	for _, text := range m.notice.lines {
		lines = append(lines, screentext.Line{Text: text})
	}
	if all := m.broken(); len(all) > 0 && m.lesson == nil && m.top() == nil {
		// Not how it was broken: that was true of a moment that may be long gone.
		promise := i18n.Invariant(m.lang, all[m.foremost(all)].Name)
		text := m.word("play.broken", "promise", promise)
		lines = append(lines, screentext.Line{Kind: screentext.Bad, Mark: string(m.th.Glyph.No), Text: text})
	}
	return lines
}

// Choose does what ScreenText offers at a place, if it is still the same.
func (m *Model) Choose(i int, text string) {
	all := m.ScreenText().Choices
	if i < 0 || i >= len(all) || all[i].Text != text || all[i].File {
		return
	}
	if m.dirty = true; all[i].Do != nil {
		m.notice, m.byKey = notice{}, true // as after a key
		defer func() { m.byKey = false }()
		all[i].Do()
		return
	}
	m.Key(all[i].Key)
}

// HasButtons says whether the front makes buttons of the choices, so that the picture needs no keys.
func (m *Model) HasButtons() bool { return m.opt.Buttons }

// Wordless leaves the words out of the picture, because the front writes them itself.
func (m *Model) Wordless(on bool) { m.wordless, m.dirty = on, true }
