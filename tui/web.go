package tui

import (
	"cmp"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/opcode"
	"etcdscope/lessons"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/screen"
	"etcdscope/tui/screentext"
	"etcdscope/tui/web/buttons"
)

// webController adapts the App to the web page, whose visitors use buttons and may have no keyboard.
type webController struct {
	noHooks
	app *App

	externalText bool   // whether the page renders all prose as HTML, so that the frame holds only the view
	request      uint64 // ID of the event in which a button issued the last read or write
}

// HasButtons reports whether the frontend shows the choices of ScreenText as buttons.
func (a *App) HasButtons() bool { return a.opt.Buttons }

// SetExternalText sets whether the frontend renders ScreenText itself, so that the frame omits it.
func (a *App) SetExternalText(on bool) { a.web.externalText, a.dirty = on, true }

func (w *webController) decorate(in *screen.Input) {
	in.ExternalText = w.externalText
	in.Simple = in.Simple || w.app.opt.SimpleWording && w.app.lesson() == nil && !w.app.driver.active()
}

// booking reports whether free play continues a demo in which named clients book seats.
func (w *webController) booking() bool {
	return w.app.lesson() == nil && w.app.mode.clientNames() != nil
}

// trackRequest starts tracking the request that a button has just issued, and reports whether it is tracked. The
// outcome of a tracked request is shown as a sentence, because button users do not know the command syntax.
func (w *webController) trackRequest() bool {
	a := w.app
	if !a.opt.Buttons || a.UserSession() == nil || a.twin.active() {
		return false
	}
	w.request = a.session.Pos()
	return true
}

// trackedRequest returns the last read or write issued by a button, or nil.
func (w *webController) trackedRequest() *api.Op {
	if w.request == 0 {
		return nil
	}
	for _, op := range slices.Backward(w.app.session.View().Ops) {
		// Also check the operation's type, because after a rewind a different request may have the same event ID.
		if op.CallEvent == w.request && (op.IsGet() || op.Kind() == opcode.ClientPut) {
			return op
		}
	}
	return nil
}

// outcome returns a sentence that states the result of the last request issued by a button. It returns "" while a
// notice, dialog or playback is shown.
func (w *webController) outcome() string {
	a, op := w.app, w.trackedRequest()
	if op == nil || a.notices.visible() || a.dialogs.Top() != nil || a.Playing() {
		return ""
	}
	o, names := explain.OutcomeOf(a.session.View(), op), a.mode.clientNames()
	own := o.Result != explain.ReadFound || strings.EqualFold(o.Value.Value, names.Client(i18n.English, o.Client))
	text := frame.Safe(names.Outcome(a.look.lang, &o, w.booking() && lessons.IsSeat(op) && own))
	paused := text + a.look.t("play.paused") // a pending request cannot complete while paused
	if op.State == api.OpPending && !a.clock.animating() && (w.externalText || fitsRow(paused, a.w)) {
		return paused
	}
	return text
}

// buttonState returns the state from which the buttons are built.
func (w *webController) buttonState() *buttons.State {
	a := w.app
	f, selected := faults{a}, a.display.member()
	b := &buttons.State{
		Lang: a.look.lang, Lesson: a.lesson() != nil, FreePlay: a.UserSession() != nil && !a.twin.active(),
		Running: a.clock.animating(), Bookings: w.booking(),
		Selected: memberName(selected), SelectedDown: selected != raft.None && !f.view().Members[selected-1].Up,
		WriteLabel: f.putLabel(), Read: w.read, PowerOff: w.powerOff, DemoAction: w.demoAction(),
		Tabs: w.tabs(), Inspecting: a.twin.focusedPanel().Inspecting(), Inspect: a.display.toggleInspector,
		Key: func(name string) screentext.KeyHint { return keyBar{a}.offer(a.keys.named(name)) },
	}
	if !a.driver.active() { // open the menu directly, since esc would first clear the selection
		b.Menu = a.menu.open
	}
	if b.FreePlay {
		b.KeyHints = keyBar{a}.hints()
	} else {
		b.KeyHints = keyBar{a}.offers()
	}
	if !a.display.onCluster() {
		b.Leave = a.display.toggleMember
	}
	return b
}

// tabs returns a button for each view.
func (w *webController) tabs() (all []screentext.Choice) {
	d := &w.app.display
	for _, name := range d.main.Names() {
		all = append(all, screentext.Choice{
			Text: w.app.look.t("view." + name + ".tab"), Place: screentext.Tab, Current: name == d.main.Current(),
			Do: func() { d.show(name) },
		})
	}
	return all
}

// read issues a get for the most recently written key.
func (w *webController) read() {
	a := w.app
	if len(a.session.View().Writes()) == 0 && !w.booking() {
		a.notices.report(&errdefs.CommandError{Reason: errdefs.NoWrites})
		return
	}
	a.exec.run(lessons.NextRead(a.session.View(), faults{a}.endpoint()))
}

// powerOff powers off all members and shows a notice that explains how to restart them.
func (w *webController) powerOff() {
	a := w.app
	if a.exec.run("poweroff all"); !a.notices.failed {
		a.notices.info(a.look.t("notice.power-is-off"))
	}
}

// demoAction returns the button for the demo's additional action (an unlock or a serializable read), or nil.
func (w *webController) demoAction() *screentext.Choice {
	a := w.app
	if !w.booking() {
		return nil
	}
	v := a.session.View()
	switch holder, hasLocks := lessons.HeldLock(v); {
	case holder != nil:
		text := a.look.t("buttons.unlock", "key", frame.Safe(holder.LockName()))
		return &screentext.Choice{Text: text, Do: func() { w.unlock(holder) }}
	case hasLocks:
		explainWhy := func() { a.notices.info(a.look.t("play.nobody-holds")) }
		return &screentext.Choice{Text: a.look.t("buttons.no-lock"), Disabled: true, Do: explainWhy}
	}
	i := slices.IndexFunc(v.Ops, func(op *api.Op) bool { return op.IsGet() && op.Mode() == api.Local })
	if i < 0 {
		return nil
	}
	via := cmp.Or(faults{a}.endpoint(), v.Ops[i].Via)
	return &screentext.Choice{
		Text: a.look.t("buttons.only-at", "who", memberName(via)),
		Do:   func() { a.exec.run(lessons.NextRead(v, via) + " --serializable") },
	}
}

func (w *webController) unlock(lock *api.Op) {
	a := w.app
	if a.exec.run("unlock " + lock.Caller.Tag); !a.notices.failed {
		w.request = 0
		client := a.mode.clientNames().Client(a.look.lang, lock.Client())
		a.notices.info(a.look.t("play.given-back", "client", client, "key", frame.Safe(lock.LockName())))
	}
}
