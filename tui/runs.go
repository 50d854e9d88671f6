package tui

import (
	"fmt"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/session"
	"etcdscope/tui/dialog"
	"etcdscope/tui/serving"
	"etcdscope/tui/twin"
)

// runs is the state that the components share: the session, the mode that owns it, and its twin and listeners, if any.
type runs struct {
	*ui
	session *session.Session
	title   string
	mode    mode

	twinRun      *twin.Twin         // nil if there is no twin
	rightFocused bool               // whether the twin has the focus, rather than the session
	listeners    *serving.Listeners // nil while the ports are closed

	controllers []controller // in the order in which their hooks are called
}

func (r *runs) hasTwin() bool   { return r.twinRun != nil }
func (r *runs) isServing() bool { return r.listeners != nil }
func (r *runs) atHome() bool    { return r.mode.traits().home }

// inFreePlay reports whether the user controls the session, rather than a lesson, the home screen or a Driver.
func (r *runs) inFreePlay() bool { return r.mode.traits() == traits{} && !r.driver.active() }

// focused returns the run that has the focus, which is the run that the selection and the view's keys apply to.
func (r *runs) focused() *session.Session {
	if r.rightFocused {
		return r.twinRun.Right()
	}
	return r.session
}

// violated reports, for each side, whether the run has a client-visible violation.
func (r *runs) violated() [2]bool {
	return [2]bool{r.twinRun.Violation(false).Name != "", r.twinRun.Violation(true).Name != ""}
}

// explainsRight reports whether "why?" refers to the right run. This is the case if the right run is focused, or if
// both runs are visible and only the right one has a violation.
func (r *runs) explainsRight() bool {
	return r.rightFocused || r.hasTwin() && !r.narrow() && r.violated() == [2]bool{false, true}
}

// explainedRun returns the run that "why?" refers to.
func (r *runs) explainedRun() *session.Session {
	if r.explainsRight() {
		return r.twinRun.Right()
	}
	return r.session
}

// seekCommand returns the command that seeks to an event of the focused run. Commands execute in the left run, so an
// event of the right run is addressed by its time rather than its ID.
func (r *runs) seekCommand(id uint64) string {
	if !r.rightFocused {
		return fmt.Sprintf("goto @%d", id)
	}
	if e := r.twinRun.Right().Event(id); e != nil {
		return fmt.Sprintf("goto %dus", e.At/clock.Microsecond)
	}
	return "goto start"
}

func (r *runs) narrow() bool { return r.w < twinWidth }

// confirmQuit quits, asking for confirmation first if unsaved commands would be lost.
func (r *runs) confirmQuit() {
	quit := func() { r.effects.quit = true }
	if _, asking := r.dialogs.Top().(*dialog.Confirm); asking || !r.mode.unsaved() {
		quit()
		return
	}
	r.prompt.Open = false
	r.dialogs.Open(&dialog.Confirm{Text: r.look.t("notice.quit-unsaved"), Yes: quit})
}

// confirmLeave calls leave, a function that closes the current session. If the session has unsaved commands,
// confirmLeave first asks the user for confirmation.
func (r *runs) confirmLeave(leave func()) {
	if !r.mode.unsaved() {
		leave()
		return
	}
	r.dialogs.Open(&dialog.Confirm{Text: r.look.t("notice.leave-unsaved"), Yes: leave})
}

// inPast reports whether the session has been rewound, so that esc returns to the end of the history.
func (r *runs) inPast() bool {
	return r.session.Pos() < r.session.End() && r.inFreePlay() && (!r.hasTwin() || r.isServing())
}

// booking reports whether free play continues a demo in which named clients book seats.
func (r *runs) booking() bool {
	return !r.mode.traits().guided && r.mode.clientNames() != nil
}
