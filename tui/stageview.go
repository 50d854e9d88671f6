package tui

import (
	"strings"

	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/lessonpage"
	"etcdscope/tui/screentext"
	"etcdscope/tui/stage"
)

// The stage is the first screen; one key changes to the panes, which show the machine. Where there is room for both
// they stand side by side.
const (
	besideW = 160 // from this width on
	stageW  = 110 // of the stage then, at least
)

// beside says whether the panes stand beside the stage. In lessons and shows there is one thing to look at.
func (m *Model) beside() bool {
	free := m.lesson == nil && m.guide == nil && !m.screen.Home()
	return m.w >= besideW && free && !m.screen.Zoomed() && m.other.twin == nil
}

// toggleStage changes between the stage and the panes. Two runs have an inside each: the panes first show that of the
// run in front, and then the other's.
func (m *Model) toggleStage() {
	if o := &m.other; o.twin != nil && !m.screen.OverStage() {
		if o.turned = m.screen.Machine() && !o.turned; o.turned {
			m.swapTwin()
			return
		}
		if m.screen.Machine() {
			m.swapTwin()
		}
	}
	m.screen.Turn()
}

// drawStage draws the stage, what lies over it, and the keys below it.
func (m *Model) drawStage(all frame.Rect) {
	body, bar := all.SplitBottom(1)
	if m.wordless {
		body = all
	}
	left := body
	if m.beside() {
		var right frame.Rect
		left, right = body.SplitLeft(max(stageW, m.w*11/20))
		m.drawPanes(right)
	}
	if above := m.drawBelow(left); m.other.twin != nil {
		m.drawTwins(above)
	} else {
		m.stage.Draw(m.f, m.drawPromise(above), m.stageInput())
	}
	if m.wordless {
		return
	}
	m.drawStageFoot(left, bar)
	if len(m.dialogs) > 0 {
		m.paneInput() // dialogs about events read it
	}
	over := m.dialogs
	if m.screen.Home() && len(over) > 0 { // the menu stands in the right column
		over = over[1:]
	}
	over.Draw(m.paper(), m.stageRoom(body))
}

// drawPromise says below the stage which promise is broken, also while the headline tells what happened since. It
// returns the room above.
func (m *Model) drawPromise(r frame.Rect) frame.Rect {
	_, asked := m.answering()
	captioned := m.guide != nil && m.guide.Text != ""
	if captioned || asked || m.screen.Home() || m.lesson != nil || m.wordless {
		return r
	}
	lines := m.promiseLines(r.W - 2)
	rest, out := r.SplitBottom(len(lines))
	m.leadsToBroken(out)
	for i, line := range lines {
		m.f.Fill(out.Row(i), m.th.Banner, ' ')
		m.f.TextIn(out.Row(i).Inset(1, 0), frame.Left, m.th.Banner, line)
	}
	return rest
}

// stageRoom is where dialogs lie: the headline stays in sight where that leaves them room.
func (m *Model) stageRoom(body frame.Rect) frame.Rect {
	if _, rest := body.SplitTop(6); rest.H >= menuRows {
		return rest
	}
	return body
}

// stageInput is what the stage shows, filled anew for every picture.
func (m *Model) stageInput() *stage.Input {
	s, d := m.s, &m.seen
	if m.film.Playing() {
		s = m.film.Ghost()
	}
	v := s.View()
	*d = stage.Input{
		Instant: explain.Instant{View: v, Now: max(m.play.shown, v.At), Pos: s.Pos(), Event: s.Event, Paused: !m.moves()},
		Theme:   &m.th, Lang: m.lang, Selected: m.selected, Quiet: m.opt.ReducedMotion,
		Picture:  m.screen.Picture(),
		Wordless: m.wordless, Near: m.opt.Near && (m.guide == nil || m.lesson != nil), // a talk is for a hall
	}
	if m.film.Playing() {
		d.Now, d.Paused = max(m.film.Shown(), v.At), false
	}
	d.Violation, d.Names = m.told(s.Violations()), m.names
	a, asked := m.answering()
	switch {
	case asked && !a.right:
		a.cue(m, d)
	case m.lesson != nil:
		d.Side, d.Reads = m.drawLessonBeside, true
		d.Picture = stage.PictureOf(m.lesson.View().Focus)
		v := m.lesson.View()
		d.Ends, d.Since, d.Brief = (v.Met || v.Finished) && d.Paused, v.Since, len(v.Story) > 0
		d.Demo = d.Brief
		switch {
		case m.film.Tells():
			m.film.Cue(d, m.lang)
		case m.watching() && m.covers(lessons.Headline):
			words := i18n.Narration{Headline: m.word("screen.look"), Text: m.word("screen.look-then-bet")}
			d.Cue = &stage.Cue{Words: words, Plain: true}
		case m.watching():
		case v.Waiting: // the headline would answer it
			words := i18n.Narration{Headline: m.word("screen.your-bet"), Text: v.Question.Text.In(m.lang)}
			d.Cue = &stage.Cue{Words: words, Plain: true}
		case len(v.Choices) > 0 && !v.Chosen && !v.Met:
			words := i18n.Narration{Headline: m.word("screen.your-move"), Text: m.word("screen.choose")}
			d.Cue = &stage.Cue{Words: words, Plain: true}
		case v.ShellLine != "" && v.Used == 0:
			words := i18n.Narration{Headline: m.word("screen.your-move"), Text: m.word("screen.waits-for-line")}
			d.Cue = &stage.Cue{Words: words, Plain: true}
		}
	case m.screen.Home():
		d.Side, d.Reads = m.drawMenu, m.wordless
	}
	if l := m.guide; l != nil {
		l.cue(d)
	}
	return d
}

// told is the broken promise that the headline keeps: the first, or in a lesson the one that it is about. What broke
// in a film that the learner has put right is no news any more.
func (m *Model) told(broken []session.Violation) (first session.Violation) {
	if m.lesson == nil {
		if len(broken) > 0 {
			first = broken[m.foremost(broken)]
		}
		return first
	}
	about := m.lesson.View()
	for _, v := range broken {
		if v.Name == about.Breaks && !(about.Met && len(about.Choices) > 0 && v.Event <= about.Since) {
			return v
		}
	}
	return first
}

// drawPanes draws the panes into a part of the screen, one below the other.
func (m *Model) drawPanes(r frame.Rect) {
	status, body := r.SplitTop(1)
	m.drawStatus(status)
	m.screen.PlaceColumn(m.room(), body)
	m.drawSlots()
}

// drawStageFoot draws the last row: the keys, or what is typed. An answer stands over the row above it.
func (m *Model) drawStageFoot(r, bar frame.Rect) {
	bar, shown := m.foot(bar)
	if !shown {
		if m.notice.bad { // the Guide's row has no room for a long one
			m.drawNotice(r)
		}
		return
	}
	_, above := r.SplitBottom(1)
	switch {
	case m.prompt.Open:
		m.f.Clear(above, m.th.Text)
		m.prompt.Draw(m.paper(), above.Inset(1, 0))
		m.prompt.DrawHelp(m.paper(), bar.Inset(1, 0))
		return
	case m.withPorts() && len(m.notice.lines) > 0: // the next line to type stays in sight
		r, _ = r.SplitBottom(lessonpage.ShellRows)
	case m.notice.text != "" && !m.notice.echo && !m.film.Playing():
		st := m.th.Text
		if m.notice.bad {
			st = m.th.Warn
		}
		if m.door != nil && !m.withPorts() { // who waits stays in sight
			above.Y--
			r.H--
		}
		if m.opt.Buttons { // the last row is free, and nothing is covered
			above = bar
		}
		m.f.Clear(above, m.th.Text)
		m.f.TextIn(above.Inset(2, 0), frame.Left, st, m.notice.text)
	}
	if !m.notice.echo {
		m.drawNotice(r)
	}
	if m.opt.Buttons && m.notice.text != "" && !m.notice.echo {
		return
	}
	room := m.drawPace(bar)
	m.f.TextIn(frame.Rect{X: bar.X + 2, Y: bar.Y, W: room - bar.X - 3, H: 1}, frame.Left, m.th.Text, m.outcome())
	m.drawBar(frame.Rect{X: bar.X + 1, Y: bar.Y, W: room - bar.X - 2, H: 1})
}

// drawPace says at the end of the last row whether time runs; it returns where that begins.
func (m *Model) drawPace(r frame.Rect) int {
	text, st := m.word("screen.space-goes-on"), m.th.Faint
	if m.opt.Buttons { // one of them says it
		text = ""
	}
	switch {
	case m.top() != nil:
	case m.away() && !m.opt.Buttons:
		text = m.word("screen.esc-back-to-now") + text
	case m.s.Pos() < m.s.End():
		text = m.word("screen.in-the-past") + text
	}
	if m.reading() || m.withPorts() {
		text = ""
	}
	if m.moves() {
		text = ""
		if m.play.pace != 0 {
			text = speeds[m.play.pace-slowest]
		}
	}
	x := r.Right() - frame.Width(text) - 2
	m.f.Text(x, r.Y, st, text)
	if goOn := m.word("screen.space-goes-on"); strings.HasSuffix(text, goOn) {
		screentext.Presses(m.f, frame.Rect{X: r.Right() - frame.Width(goOn) - 2, Y: r.Y, W: frame.Width(goOn), H: 1}, "space")
	}
	return x
}
