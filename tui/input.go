package tui

import (
	"fmt"
	"unicode/utf8"

	"etcdscope/tui/dialog"
	"etcdscope/tui/fullwidth"
	"etcdscope/tui/view"
)

// Key handles a key press, named as in Bubble Tea. The key is offered to the driver, the prompt, the top dialog, the
// mode, the screen and the key map, in that order.
func (a *App) Key(key string) {
	a.dirty = true
	typed := key
	key = normalizeKey(key)
	switch {
	case key == "ctrl+c", key == "q" && a.tooSmall():
		a.confirmQuit()
		return
	case key == "ctrl+z": // a frontend that can suspend intercepts this key
		a.notices.info(a.look.t("notice.no-shell"))
		return
	case a.tooSmall(), a.driver.interceptKey(key):
		return
	}
	top := a.dialogs.Top()
	a.escClosed = key == "esc" && (a.escClosed || a.prompt.Open || top != nil || len(a.notices.lines) > 0)
	switch {
	case a.prompt.Open:
		a.reader.key(typed)
	case key == ":":
		a.notices.clear()
		a.prompt.Start("")
	case top != nil:
		a.dialogKey(top, key)
	case key == "esc" && a.background.busy():
		a.background.cancel()
		a.escClosed = true
	case !a.skipPlaybackFor(key):
		a.screenKey(key)
	}
}

// normalizeKey maps the full-width characters of Chinese input methods, and the letters of some non-Latin keyboard
// layouts, to the keys that produced them.
func normalizeKey(key string) string {
	if r, size := utf8.DecodeRuneInString(key); size == len(key) && size > 1 {
		key = string(latinKey(fullwidth.Narrow(r)))
	}
	if key == " " {
		return "space"
	}
	return key
}

// dialogKey passes a key to the dialog d. The glossary, language and quit keys keep their global meaning unless the
// dialog handles them itself.
func (a *App) dialogKey(d dialog.Dialog, key string) {
	switch handled := d.Key(&a.dialogs, key); {
	case handled:
	case key == "g":
		a.glossary.open()
	case key == "L":
		a.toggleLanguage()
	case key == "q":
		a.confirmQuit()
	}
}

// skipPlaybackFor handles a key press during the playback of a lesson or presentation by ending the playback. It
// reports whether the key was consumed.
func (a *App) skipPlaybackFor(key string) bool {
	if !a.clock.scripted() || key == "L" || key == "q" || key == "tab" || key == "shift+tab" {
		return false
	}
	a.clock.endPlayback()
	return key != "g" && key != "?" && key != "o" && key != "e"
}

// screenKey handles a key while neither the prompt nor a dialog is open.
func (a *App) screenKey(key string) {
	boxed := len(a.notices.lines) > 0
	a.notices.clear()
	if boxed && (key == "esc" || key == "enter" && a.mode.traits().servesGRPC) {
		return // the key only dismisses the notice box, which may cover the lesson text
	}
	if a.mode.interceptKey(key) || key != "esc" && a.viewKey(key) {
		return
	}
	if b := a.keys.find(key); b != nil {
		a.keys.press(b, key)
		return
	}
	if isNonLatin(key) {
		a.notices.warn(a.look.t("notice.non-latin-key", "key", key))
		return
	}
	a.notices.warn(a.look.t("notice.no-such-key", "key", key))
}

// viewKey offers a key to the focused view and reports whether the view handled it.
func (a *App) viewKey(key string) bool {
	in := a.composer.focusedInput()
	action := a.display.focusedPanel().Key(key, in)
	a.perform(action)
	return action.Handled
}

// escape handles esc. It does the first of the following that applies: close the inspector, clear the selection, return
// to the end of the history, end a twin run, or open the menu.
func (a *App) escape() {
	switch {
	case a.display.back():
		a.escClosed = true
	case a.driver.escape():
	case a.inPast():
		a.exec.run(fmt.Sprintf("goto @%d", a.session.End()))
		a.clock.runIf(a.listeners.Connected()) // resume for connected external clients
		// Ignore an esc that directly follows an esc that closed a dialog or overlay; the second press is probably
		// accidental.
	case a.escClosed && a.hasTwin():
		a.escClosed = false
		a.notices.info(a.look.t("notice.esc-ends-twin"))
	case a.escClosed:
		a.escClosed = false
		a.notices.info(a.look.t("notice.esc-opens-menu"))
	case a.hasTwin():
		a.twin.end()
	default:
		a.menu.open()
	}
}

// HasKey reports whether key is bound in the current mode.
func (a *App) HasKey(key string) bool { return a.keys.find(key) != nil }

// ModalState reports whether the prompt is open (prompting), and whether a dialog that handles its own keys covers the
// screen (covered).
func (a *App) ModalState() (prompting, covered bool) {
	return a.prompt.Open, a.dialogs.Top() != nil && a.explanation() == nil
}

// perform performs an action requested by a view.
func (a *App) perform(action view.Action) {
	if action.Select != nil {
		a.display.selection = *action.Select
	}
	if action.Copy != "" {
		a.effects.clipboard = action.Copy
		a.notices.info(a.look.t("notice.copied"))
	}
	if action.Seek != 0 {
		a.clock.endPlayback()
		a.exec.byKey(func() { a.exec.run(a.seekCommand(action.Seek)) })
	}
	if action.Command != "" {
		a.exec.run(action.Command)
	}
}
