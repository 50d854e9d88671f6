package tui

import (
	"cmp"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/errdefs"
	"etcdscope/lessons"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
	"etcdscope/tui/web/buttons"
)

// webController adapts the App to the web page, whose visitors use buttons and may have no keyboard.
type webController struct {
	*runs
	display   *display
	clock     *playClock
	composer  *composer
	exec      *executor
	responses *responses
	faults    *faults
	keyBar    *keyBar
	explainer *explainer

	openMenu func()
}

// HasButtons reports whether the frontend shows the choices of ScreenText as buttons.
func (a *App) HasButtons() bool { return a.opt.Buttons }

// SetExternalText sets whether the frontend renders ScreenText itself, so that the frame omits it.
func (a *App) SetExternalText(on bool) { a.externalText, a.dirty = on, true }

// outcome returns a sentence that states the result of the last request issued by a button. It returns "" while a
// notice, dialog or playback is shown.
func (w *webController) outcome() string {
	op := w.responses.buttonRequest()
	if op == nil || w.notices.visible() || w.dialogs.Top() != nil || w.clock.player.Playing() {
		return ""
	}
	o, names := explain.OutcomeOf(w.session.View(), op), w.mode.clientNames()
	own := o.Result != explain.ReadFound || strings.EqualFold(o.Value.Value, names.Client(i18n.English, o.Client))
	text := frame.Safe(names.Outcome(w.look.lang, &o, w.booking() && lessons.IsSeat(op) && own))
	paused := text + w.look.t("play.paused") // a pending request cannot complete while paused
	if op.State == api.OpPending && !w.clock.animating() && (w.externalText || fitsRow(paused, w.w)) {
		return paused
	}
	return text
}

// buttonState returns the state from which the buttons are built.
func (w *webController) buttonState() *buttons.State {
	f, selected := w.faults, w.display.member()
	b := &buttons.State{
		Lang: w.look.lang, Lesson: w.mode.traits().guided, FreePlay: w.inFreePlay() && !w.hasTwin(),
		Running: w.clock.animating(), Bookings: w.booking(),
		Selected: memberName(selected), SelectedDown: selected != raft.None && !f.view().Members[selected-1].Up,
		WriteLabel: f.putLabel(), Read: w.read, PowerOff: w.powerOff, DemoAction: w.demoAction(),
		Tabs: w.tabs(), Inspecting: w.display.focusedPanel().Inspecting(), Inspect: w.display.toggleInspector,
		Key: func(name string) screentext.KeyHint { return w.keyBar.offer(w.keyBar.keys.named(name)) },
	}
	if !w.driver.active() { // open the menu directly, since esc would first clear the selection
		b.Menu = w.openMenu
	}
	if b.FreePlay {
		b.KeyHints = w.keyBar.hints()
	} else {
		b.KeyHints = w.keyBar.offers()
	}
	if !w.display.onCluster() {
		b.Leave = w.display.toggleMember
	}
	return b
}

// tabs returns a button for each view.
func (w *webController) tabs() (all []screentext.Choice) {
	d := w.display
	for _, name := range d.main.Names() {
		all = append(all, screentext.Choice{
			Text: w.look.t("view." + name + ".tab"), Place: screentext.Tab, Current: name == d.main.Current(),
			Do: func() { d.show(name) },
		})
	}
	return all
}

// read issues a get for the most recently written key.
func (w *webController) read() {
	if len(w.session.View().Writes()) == 0 && !w.booking() {
		w.notices.report(&errdefs.CommandError{Reason: errdefs.NoWrites})
		return
	}
	w.exec.run(lessons.NextRead(w.session.View(), w.faults.endpoint()))
}

// powerOff powers off all members and shows a notice that explains how to restart them.
func (w *webController) powerOff() {
	if w.exec.run("poweroff all"); !w.notices.failed {
		w.notices.info(w.look.t("notice.power-is-off"))
	}
}

// demoAction returns the button for the demo's additional action (an unlock or a serializable read), or nil.
func (w *webController) demoAction() *screentext.Choice {
	if !w.booking() {
		return nil
	}
	v := w.session.View()
	switch holder, hasLocks := lessons.HeldLock(v); {
	case holder != nil:
		text := w.look.t("buttons.unlock", "key", frame.Safe(holder.LockName()))
		return &screentext.Choice{Text: text, Do: func() { w.unlock(holder) }}
	case hasLocks:
		explainWhy := func() { w.notices.info(w.look.t("play.nobody-holds")) }
		return &screentext.Choice{Text: w.look.t("buttons.no-lock"), Disabled: true, Do: explainWhy}
	}
	i := slices.IndexFunc(v.Ops, func(op *api.Op) bool { return op.IsGet() && op.Mode() == api.Local })
	if i < 0 {
		return nil
	}
	via := cmp.Or(w.faults.endpoint(), v.Ops[i].Via)
	return &screentext.Choice{
		Text: w.look.t("buttons.only-at", "who", memberName(via)),
		Do:   func() { w.exec.run(lessons.NextRead(v, via) + " --serializable") },
	}
}

func (w *webController) unlock(lock *api.Op) {
	if w.exec.run("unlock " + lock.Caller.Tag); !w.notices.failed {
		w.responses.button = 0
		client := w.mode.clientNames().Client(w.look.lang, lock.Client())
		w.notices.info(w.look.t("play.given-back", "client", client, "key", frame.Safe(lock.LockName())))
	}
}
