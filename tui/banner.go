package tui

import (
	"slices"

	"etcdscope/cluster/invariant"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
)

// broken lists the promises that are broken at the present moment, each with what broke it first.
func (m *Model) broken() (all []session.Violation) {
	for _, v := range m.askedRun().Violations() {
		if !slices.ContainsFunc(all, func(o session.Violation) bool { return o.Name == v.Name }) {
			all = append(all, v)
		}
	}
	return all
}

// foremost is the place of the broken promise to speak of: the first, unless the user plays on behind a lesson.
// The banner over the panes counts them, and always names the first.
func (m *Model) foremost(all []session.Violation) int {
	if m.breaks == "" || !m.onStage() {
		return 0
	}
	return max(0, slices.IndexFunc(all, func(v session.Violation) bool { return v.Name == m.breaks }))
}

// leadsToBroken lets a click on a line about a broken promise do what its key does.
func (m *Model) leadsToBroken(r frame.Rect) {
	if m.top() == nil && !m.prompt.Open {
		screentext.Presses(m.f, r, keyNamed("broken").Keys[0])
	}
}

// bannerLines say over the panes which promise is broken, as long as one is. On the stage the headline does.
func (m *Model) bannerLines() []string {
	all := m.broken()
	if len(all) == 0 {
		return nil
	}
	text := string(m.th.Glyph.No) + " "
	if len(all) > 1 {
		text += m.word("screen.promises-broken", "n", len(all))
	}
	text += i18n.ViolationWithInvariant(m.lang, &all[0]) + m.word("screen.see-how")
	return frame.Wrap(text, m.w-2)
}

// promiseLines say below the stage which promise is broken, and that time stopped for it.
func (m *Model) promiseLines(w int) []string {
	all := m.broken()
	if len(all) == 0 {
		return nil
	}
	promise := i18n.Invariant(m.lang, all[m.foremost(all)].Name)
	text := string(m.th.Glyph.No) + m.word("screen.broken-promise") + promise
	if m.halted == m.s.Pos() && !m.moves() {
		text += m.word("screen.time-stopped")
	}
	return frame.Wrap(text+m.word("screen.see-how"), w)
}

// halts says whether time stops for what has just been broken: for the first promise, and once more when a finished
// write is lost. After that time goes on, so that a user who switched a rule off sees the consequences.
func (m *Model) halts(all []session.Violation) bool {
	lost := func(v session.Violation) bool { return v.Breach == invariant.LosesDone }
	if len(all) <= m.violations {
		return false
	}
	if m.lesson != nil {
		return m.told(all[m.violations:]).Name != ""
	}
	before, now := all[:m.violations], all[m.violations:]
	return len(before) == 0 || slices.ContainsFunc(now, lost) && !slices.ContainsFunc(before, lost)
}

func (m *Model) drawBanner(r frame.Rect) {
	st := m.th.Error.With(frame.Reverse)
	m.f.Fill(r, st, ' ')
	m.leadsToBroken(r)
	for i, line := range m.bannerLines() {
		m.f.Text(r.X+1, r.Y+i, st, line)
	}
}

// askBroken tells how a promise was broken, and asked again how the next one was.
func (m *Model) askBroken() { m.tellBroken(m.foremost(m.broken())) }

func (m *Model) tellBroken(n int) {
	all := m.broken()
	v := all[n%len(all)]
	sc, right := m.stageInput().Instant, m.asksRight()
	if right {
		sc = m.rightInput(&m.seen).Instant
	}
	sc.Violation = v
	subject := explain.Situation{Kind: explain.InvariantViolated, Violation: v, Event: v.Event}
	why := explain.Why(&sc, &subject)
	m.open(&explanation{m: m, scene: sc, why: why, broken: n%len(all) + 1, past: true, right: right})
}

// allHold says why there is no broken promise to speak of.
func (m *Model) allHold() string {
	if len(m.askedRun().Violations()) == 0 {
		return m.word("screen.no-promise-broken")
	}
	return ""
}
