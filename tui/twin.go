package tui

import (
	"errors"
	"fmt"
	"time"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/control"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/manual"
	"etcdscope/tui/playback"
	"etcdscope/tui/screen"
	"etcdscope/tui/twin"
)

// twinWidth is the minimum window width, in cells, for showing both runs side by side.
const twinWidth = 120

// twinController shows a twin run to the right of the session. A twin is a second run that differs from the session in
// one respect, such as a disabled rule. One of the two runs has the focus, and a narrow window shows only that run.
// Without a twin, the session has the focus.
type twinController struct {
	noHooks
	app *App
	run *twin.Twin // nil if there is no twin

	right        panel
	rightFocused bool
	pacer        playback.Pacer
	comparison   explain.Comparison
	rejected     *control.Command // last command reported as rejected by the right run
}

func (t *twinController) active() bool { return t.run != nil }

func (t *twinController) narrow() bool { return t.app.w < twinWidth }

func (t *twinController) bindings() []binding {
	swap := func() { t.rightFocused = !t.rightFocused }
	return inGroup(twinKeys,
		binding{name: "swap-twin", keys: keys("S"), do: swap, active: t.active},
		binding{
			name: "end-twin", keys: keys("esc"), do: t.app.escape, active: t.active,
			offered: func() bool { return !t.app.inPast() },
		},
	)
}

// beforeCommand handles the twin command.
func (t *twinController) beforeCommand(_ string, call *command.Call) bool {
	a := t.app
	if call.Action != command.Twin {
		return false
	}
	if call.Difference == nil && call.Name == "" {
		a.showText(call.Text, manual.Explain(a.look.lang, call.Spec.Name))
		return true
	}
	next, err := twin.Exec(t.run, a.session, call)
	if err != nil {
		t.run = next
		a.notices.report(err)
		return true
	}
	t.set(next)
	return true
}

// set shows run next to the session. A nil run means that the twin run has ended.
func (t *twinController) set(run *twin.Twin) {
	a := t.app
	if run == nil {
		*t = twinController{app: a}
		a.notices.info(a.look.t("notice.one-run"))
		return
	}
	if t.run != run {
		*t = twinController{app: a, run: run, right: newPanel()}
	}
	a.clock.endPlayback()
	a.leaveHome()
	a.notices.clear()
	t.afterMove()
}

func (t *twinController) close() error {
	run := t.run
	if *t = (twinController{app: t.app}); run == nil {
		return nil
	}
	return run.Close()
}

// end closes the twin at the user's request.
func (t *twinController) end() {
	err := t.close()
	t.set(nil)
	t.app.notices.report(err)
}

// afterMove advances the twin to the session's time. If exactly one of the two runs has lost a write, afterMove pauses
// the simulation and moves the focus to that run.
func (t *twinController) afterMove() {
	a := t.app
	if !t.active() {
		return
	}
	if err := t.run.Follow(); err != nil {
		a.clock.running = false
		a.explainer.close()
		a.notices.report(errors.Join(err, t.close()))
		return
	}
	if c, err := t.run.Rejected(); err != nil && c != t.rejected {
		t.rejected = c
		a.notices.warn(i18n.RejectedInRun(a.look.lang, c.Text, true) + i18n.Error(a.look.lang, err))
	}
	lostBefore := t.comparison.Lost.Kind != explain.Nothing
	if t.comparison = t.run.Compare(); t.comparison.Lost.Kind != explain.Nothing && !lostBefore {
		a.clock.running, t.rightFocused = false, t.comparison.LostInSecondRun
	}
}

// focused returns the run that has the focus, which is the run that the selection and the view's keys apply to.
func (t *twinController) focused() *session.Session {
	if t.rightFocused {
		return t.run.Right()
	}
	return t.app.session
}

func (t *twinController) focusedPanel() *panel {
	if t.rightFocused {
		return &t.right
	}
	return &t.app.display.main
}

// panelAt focuses and returns the panel that is drawn in column x.
func (t *twinController) panelAt(x int) *panel {
	if t.active() && !t.narrow() {
		t.rightFocused = x >= t.app.w/2
	}
	return t.focusedPanel()
}

// violated reports, for each side, whether the run has a client-visible violation.
func (t *twinController) violated() [2]bool {
	return [2]bool{t.run.Violation(false).Name != "", t.run.Violation(true).Name != ""}
}

// explainsRight reports whether "why?" refers to the right run. This is the case if the right run is focused, or if
// both runs are visible and only the right one has a violation.
func (t *twinController) explainsRight() bool {
	return t.rightFocused || t.active() && !t.narrow() && t.violated() == [2]bool{false, true}
}

// explainedRun returns the run that "why?" refers to.
func (t *twinController) explainedRun() *session.Session {
	if t.explainsRight() {
		return t.run.Right()
	}
	return t.app.session
}

// seekCommand returns the command that seeks to an event of the focused run. Commands execute in the left run, so an
// event of the right run is addressed by its time rather than its ID.
func (t *twinController) seekCommand(id uint64) string {
	if !t.rightFocused {
		return fmt.Sprintf("goto @%d", id)
	}
	if e := t.run.Right().Event(id); e != nil {
		return fmt.Sprintf("goto %dus", e.At/clock.Microsecond)
	}
	return "goto start"
}

// limitRate returns the rate at which virtual time should advance: the lower of rate and the rate at which a viewer can
// follow the events of the right-hand run.
func (t *twinController) limitRate(rate float64, wall time.Duration) float64 {
	if !t.active() {
		return rate
	}
	return min(rate, t.pacer.Rate(t.run.Right().View(), t.right.Situation(), t.app.look.lang, wall))
}

func (t *twinController) decorate(in *screen.Input) {
	if t.active() {
		in.Violation, in.SingleView, in.Status.Title = t.run.Violation(false), true, ""
	}
}

// rightInput returns the input of the right screen for the current frame.
func (t *twinController) rightInput() *screen.Input {
	a := t.app
	if name := a.display.main.Current(); t.right.Current() != name {
		t.right.Show(name)
	}
	in := a.display.fill(&t.right, t.run.Right(), a.clock.shown)
	in.Violation, in.SingleView, in.Status.Title = t.run.Violation(true), true, ""
	a.web.decorate(in)
	if e := a.explainer.current(); e != nil && e.right {
		e.decorate(in)
	}
	return in
}
