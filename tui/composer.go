package tui

import (
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/tui/frame"
	"etcdscope/tui/screen"
	"etcdscope/tui/view"
)

// composer builds the input of the screens from the runs, the selection and the displayed time.
type composer struct {
	*runs
	display *display
	clock   *playClock
}

// fill rebuilds the input of p from session s at time now.
func (c *composer) fill(p *panel, s *session.Session, now clock.Time) *screen.Input {
	v := s.View()
	p.in = screen.Input{
		Input: view.Input{
			Instant: explain.Instant{
				View: v, Now: max(now, v.At), Pos: s.Pos(), Event: s.Event, Paused: !c.clock.animating(),
			},
			End: s.End(), Oldest: s.Oldest(), Causes: c.display.causes, Selection: c.display.selection,
			Theme: &c.look.theme, Lang: c.look.lang, Names: c.mode.clientNames().With(v),
			ReducedMotion: c.opt.ReducedMotion, Projector: c.display.projector, LargeLogs: c.display.largeLogs,
			Auth:    c.display.auth,
			Targets: p.in.Targets,
		},
		Status: screen.Status{
			Title: c.title, Speed: c.clock.speed.String(),
			Invariants: s.InvariantCount(), Violations: len(firstViolations(s)),
		},
		Marks: s.Marks(), Branches: s.Branches(),
	}
	p.in.Status.Breakpoint = breakpointSummary(c.session.Breakpoints())
	return &p.in
}

// input returns the input of the main screen for the current frame.
func (c *composer) input() *screen.Input {
	s, now := c.clock.shownSession()
	in := c.fill(&c.display.main, s, now)
	in.Violation = c.mode.featured(s.Violations())
	in.ExternalText, in.Simple = c.externalText, c.simpleWording()
	for _, ctl := range c.controllers {
		ctl.decorate(in)
	}
	return in
}

// rightInput returns the input of the twin's screen for the current frame.
func (c *composer) rightInput() *screen.Input {
	right := &c.display.right
	if name := c.display.main.Current(); right.Current() != name {
		right.Show(name)
	}
	in := c.fill(right, c.twinRun.Right(), c.clock.shown)
	in.ExternalText, in.Simple = c.externalText, c.simpleWording()
	in.Violation, in.SingleView, in.Status.Title = c.twinRun.Violation(true), true, ""
	if e := c.explanation(); e != nil && e.right {
		e.decorate(in)
	}
	return in
}

// focusedInput returns the input of the screen that has the focus.
func (c *composer) focusedInput() *screen.Input {
	in := c.input()
	if c.rightFocused {
		return c.rightInput()
	}
	return in
}

// simpleWording reports whether the banner uses the narration for beginners. Lessons and drivers choose their own.
func (c *composer) simpleWording() bool {
	return c.opt.SimpleWording && !c.mode.traits().guided && !c.driver.active()
}

// deviation returns a sentence that describes the settings in which the run differs from etcd, or "" if there are none.
// The sentence lists as many disabled rules as fit in width cells. For twin runs it lists only rules disabled in both.
func (c *composer) deviation(width int) string {
	s := c.focused()
	if c.clock.player.Playing() {
		s = c.clock.player.Session()
	}
	d := explain.DeviationFromEtcd(s.View())
	if s.View().Chaos != "" { // the warning would come and go with the faults, and move the views each time
		d.ShortTimeout = false
	}
	if c.hasTwin() {
		left, right := c.session.View().Config, c.twinRun.Right().View().Config
		d.DisabledRules = slices.DeleteFunc(d.DisabledRules,
			func(rule string) bool { return left.On(rule) || right.On(rule) })
	}
	describe := c.mode.traits().player.Deviation
	for n := len(d.DisabledRules); n > 1; n-- {
		if text := describe(c.look.lang, d, n); frame.Width(text) <= width {
			return text
		}
	}
	return describe(c.look.lang, d, 1)
}
