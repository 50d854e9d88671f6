package tui

import (
	"fmt"
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/layout"
	"etcdscope/tui/pane"
)

// draw fills the frame.
func (m *Model) draw() {
	m.f.Reset(m.w, m.h)
	if m.w == 0 || m.h == 0 {
		return
	}
	all := m.f.Bounds()
	if m.guide != nil && m.guide.Dark {
		m.f.Fill(all, frame.Style{BG: frame.RGB(0)}, ' ')
		return
	}
	if m.tooSmall() {
		text := m.word("screen.too-small", "least", layout.LeastW, "high", layout.LeastH, "w", m.w, "h", m.h)
		m.f.TextWrap(all, m.th.Text, text)
		return
	}
	if m.onStage() {
		m.drawStage(all)
		return
	}
	body := m.body()
	m.drawStatus(all.Row(0))
	captioned := m.captionRows()
	m.drawBanner(frame.Rect{X: all.X, Y: 1, W: all.W, H: body.Y - 1 - captioned})
	m.drawCaption(frame.Rect{X: all.X + 1, Y: body.Y - captioned, W: all.W - 2, H: captioned})
	body = m.drawBelow(body)
	_, foot := all.SplitBottom(2)
	lesson := m.screen.Place(m.room(), m.guideColumn(body))
	m.drawSlots()
	if m.wordless {
		return
	}
	if m.lesson != nil {
		m.drawLesson(lesson)
	}
	m.drawFoot(foot)
	m.drawNotice(body)
	m.dialogs.Draw(m.paper(), m.dialogRoom(body))
}

// drawSlots draws the panes where they were placed.
func (m *Model) drawSlots() {
	in := m.paneInput()
	for _, slot := range m.screen.Slots() {
		p := m.screen.Panes()[slot.Pane]
		in.Covered = m.covers(p.Name())
		pane.Framed(m.f, slot.Rect, p, in, slot.Pane == m.screen.Focus() && m.top() == nil)
	}
	in.Covered = false
}

// menuRows is the room that the menu wants under the lanes, which it leaves in sight where it can.
const menuRows = 13

func (m *Model) dialogRoom(body frame.Rect) frame.Rect {
	if _, rest := body.SplitTop(m.room().RowsOf(1)); m.screen.Home() && rest.H >= menuRows {
		return rest
	}
	return body
}

// paneInput is what panes may look at, filled anew for every picture.
func (m *Model) paneInput() *pane.Input {
	s, d := m.facing(), &m.data
	shown := m.play.shown
	if m.watching() {
		s, shown = m.film.Ghost(), m.film.Shown()
	}
	v := s.View()
	d.View, d.Now, d.Running = v, max(shown, v.At), m.moves()
	d.Selected, d.Message = m.picked(), m.message
	d.Pos, d.End, d.Detail = s.Pos(), s.End(), s.Detail()
	d.Branches, d.Marks = s.Branches(), s.Marks()
	d.Event, d.Chain = s.Event, s.CausalChain
	d.Theme, d.Lang, d.ReducedMotion = &m.th, m.lang, m.opt.ReducedMotion
	d.Zoomed = m.screen.Zoomed()
	return d
}

// covers says whether a pane stays hidden until the prediction is made.
func (m *Model) covers(name string) bool {
	if m.lesson == nil {
		return false
	}
	return slices.Contains(m.lesson.View().Covered, name)
}

// drawStatus draws the bar at the top: what runs, when, and how the cluster is.
func (m *Model) drawStatus(r frame.Rect) {
	t := &m.th
	m.f.Fill(r, t.Status, ' ')
	x := r.X
	part := func(st frame.Style, text string) {
		if text != "" && x+frame.Width(text)+1 <= r.Right() {
			x = m.f.Text(x+1, r.Y, st.Over(t.Status), text) + 1
		}
	}
	v := m.facing().View()
	part(t.Strong, "etcdscope")
	if m.other.twin != nil {
		part(t.Warn, m.sideNames()[m.other.pair.Front])
	}
	part(t.Text, m.scene)
	part(t.Number, m.speedText())
	part(t.Number, clockText(max(m.play.shown, v.At)))
	if l := v.Leader(); l != nil {
		part(t.Term(uint64(l.Raft.Term)), m.word("screen.term", "term", l.Raft.Term))
		part(t.Leader, string(t.Glyph.Leader)+" "+i18n.Member(l.ID))
		part(t.Text, m.word("screen.commit", "commit", l.Raft.Commit))
		part(t.Text, m.word("screen.rev", "rev", l.Store.Revision))
	} else {
		part(t.Warn, m.word("screen.no-leader"))
	}
	if n := len(m.broken()); n > 0 {
		part(t.Error, fmt.Sprintf("%c %d", t.Glyph.No, n))
	} else {
		part(t.Ok, fmt.Sprintf("%c %d", t.Glyph.Yes, m.facing().InvariantCount()))
	}
	part(t.Faint, m.word("screen.seed", "n", v.Config.Seed))
	if pos, end := m.facing().Pos(), m.facing().End(); pos < end {
		text := m.word("screen.position", "pos", pos, "end", end)
		if m.away() {
			text += m.word("screen.esc-leads-to-now")
		}
		part(t.Warn, text)
	} else {
		part(t.Faint, fmt.Sprintf("@%d", pos))
	}
	if oldest := m.facing().Oldest(); oldest > 0 {
		part(t.Faint, m.word("screen.oldest", "n", oldest))
	}
	part(t.Faint, m.word("screen.branch", "name", m.branchName()))
	if p := m.play.until; p != nil {
		part(t.Warn, m.word("screen.break-when")+frame.Truncate(frame.Safe(p.Source), breakCells, string(t.Glyph.Ellipsis)))
	}
}

// breakCells is how much of a breakpoint the status bar shows.
const breakCells = 40

func (m *Model) speedText() string {
	if m.moves() {
		return string(m.th.Glyph.HeadRight) + " " + m.play.speed()
	}
	return "|| " + m.word("screen.paused")
}

func clockText(t clock.Time) string { return t.String() }

func (m *Model) branchName() string {
	for _, b := range m.facing().Branches() {
		if b.Current {
			return b.Name
		}
	}
	return ""
}

// drawFoot draws the notice or the prompt, and under it the key bar or help for what is typed.
func (m *Model) drawFoot(r frame.Rect) {
	line := r.Row(0)
	bar, shown := m.foot(r.Row(1))
	if !shown {
		return
	}
	if m.prompt.Open {
		m.prompt.Draw(m.paper(), line)
		m.prompt.DrawHelp(m.paper(), bar)
		return
	}
	st := m.th.Faint
	if m.notice.bad {
		st = m.th.Warn
	}
	if m.notice.text == "" && m.top() == nil { // the panes are full of words, and the key bar has no room for all keys
		hint := m.word("screen.help-line")
		if front := m.other.pair.Front; m.other.twin != nil {
			hint = i18n.ShownSide(m.lang, front == 1, m.sideNames()[front], m.other.turned)
		}
		m.f.TextIn(line.Inset(1, 0), frame.Left, st, hint)
	}
	m.f.TextIn(line.Inset(1, 0), frame.Left, st, m.notice.text)
	m.drawBar(bar)
}

// drawNotice lays the lines of an answer over the lowest panes, and what did not work if its line is too short: the end
// of an error says most.
func (m *Model) drawNotice(r frame.Rect) {
	lines, title := m.notice.lines, m.word("screen.answer")
	if m.withPorts() { // it may cover what the lesson says
		title = m.word("lesson-page.answer-closes")
	}
	if len(lines) == 0 && m.notice.bad && !m.fits(m.notice.text) {
		lines, title = frame.Wrap(m.notice.text, m.w-4), ""
	}
	if len(lines) == 0 || m.prompt.Open || m.top() != nil {
		return
	}
	_, out := r.SplitBottom(min(len(lines)+2, r.H))
	m.f.Clear(out, m.th.Text)
	in := m.f.Box(out, m.th.BorderFocus, m.th.Glyph.BorderDialog, title, m.th.TitleFocus).Inset(1, 0)
	for i := range min(len(lines), in.H) {
		m.f.TextIn(in.Row(i), frame.Left, m.th.Text, lines[i])
	}
}
