package tui

import (
	"errors"

	"etcdscope/cluster/command"
	"etcdscope/cluster/control"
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
	*runs
	display  *display
	clock    *playClock
	composer *composer

	comparison explain.Comparison
	rejected   *control.Command // last command reported as rejected by the right run
}

func (t *twinController) bindings(escape func()) []binding {
	swap := func() { t.rightFocused = !t.rightFocused }
	return inGroup(twinKeys,
		binding{name: "swap-twin", keys: keys("S"), do: swap, active: t.hasTwin},
		binding{
			name: "end-twin", keys: keys("esc"), do: escape, active: t.hasTwin,
			offered: func() bool { return !t.inPast() },
		},
	)
}

// beforeCommand handles the twin command.
func (t *twinController) beforeCommand(_ string, call *command.Call) bool {
	if call.Action != command.Twin {
		return false
	}
	if call.Difference == nil && call.Name == "" {
		t.showText(call.Text, manual.Explain(t.look.lang, call.Spec.Name))
		return true
	}
	next, err := twin.Exec(t.twinRun, t.session, call)
	if err != nil {
		t.twinRun = next
		t.notices.report(err)
		return true
	}
	t.set(next)
	return true
}

// set shows run next to the session. A nil run means that the twin run has ended.
func (t *twinController) set(run *twin.Twin) {
	if run == nil {
		t.reset(nil)
		t.notices.info(t.look.t("notice.one-run"))
		return
	}
	if t.twinRun != run {
		t.reset(run)
	}
	t.clock.endPlayback()
	t.mode.leaveHome()
	t.notices.clear()
	t.afterMove()
}

// reset forgets the previous twin, without closing it, and takes run, which may be nil, in its place.
func (t *twinController) reset(run *twin.Twin) {
	t.twinRun, t.rightFocused, t.comparison, t.rejected = run, false, explain.Comparison{}, nil
	if run != nil {
		t.display.right, t.clock.twinPacer = newPanel(), playback.Pacer{}
	}
}

func (t *twinController) close() error {
	run := t.twinRun
	if t.reset(nil); run == nil {
		return nil
	}
	return run.Close()
}

// end closes the twin at the user's request.
func (t *twinController) end() {
	err := t.close()
	t.set(nil)
	t.notices.report(err)
}

// afterMove advances the twin to the session's time. If exactly one of the two runs has lost a write, afterMove pauses
// the simulation and moves the focus to that run.
func (t *twinController) afterMove() {
	if !t.hasTwin() {
		return
	}
	if err := t.twinRun.Follow(); err != nil {
		t.clock.pause()
		t.closeExplanation()
		t.notices.report(errors.Join(err, t.close()))
		return
	}
	if c, err := t.twinRun.Rejected(); err != nil && c != t.rejected {
		t.rejected = c
		t.notices.warn(i18n.RejectedInRun(t.look.lang, c.Text, true) + i18n.Error(t.look.lang, err))
	}
	lostBefore := t.comparison.Lost.Kind != explain.Nothing
	if t.comparison = t.twinRun.Compare(); t.comparison.Lost.Kind != explain.Nothing && !lostBefore {
		t.clock.pause()
		t.rightFocused = t.comparison.LostInSecondRun
	}
}

func (t *twinController) decorate(in *screen.Input) {
	if t.hasTwin() {
		in.Violation, in.SingleView, in.Status.Title = t.twinRun.Violation(false), true, ""
	}
}
