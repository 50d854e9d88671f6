// Package dialog implements the modal overlays (lists, help, glossary, partition editor, rule menu, review questions
// and confirmations) and the command prompt.
//
// An open dialog receives keys before the application. Dialogs do not access the application or a session; the caller
// supplies callbacks for their actions.
package dialog

import (
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
	"etcdscope/tui/theme"
)

// Dialog is a modal overlay that receives keys before the application.
type Dialog interface {
	// Key handles a key and reports whether it consumed it. Other keys go to the application's global bindings.
	Key(st *Stack, key string) (taken bool)
	// Click handles a click on a region that the dialog registered.
	Click(st *Stack, region string, n int)
	Draw(s *Screen, r frame.Rect)
	// ScreenText returns the dialog's content as text and choices.
	ScreenText(st *Stack, s *Screen) screentext.Page
	Pauses() bool // whether the simulation pauses while the dialog is open
}

// Mouse region IDs of dialogs. The region's number identifies the choice.
const (
	Region        = "dialog" // the whole dialog, which hides the regions below it
	regionChoice  = "choice"
	regionConcept = "concept"
	regionGroup   = "group"
)

// IsChoiceRegion reports whether a click on region selects something in a dialog.
func IsChoiceRegion(region string) bool {
	return region == regionChoice || region == regionConcept || region == regionGroup
}

// Stack holds the open dialogs. The last one has the focus.
type Stack []Dialog

// Top returns the dialog that has the focus, or nil.
func (st Stack) Top() Dialog {
	if len(st) == 0 {
		return nil
	}
	return st[len(st)-1]
}

// Open pushes d onto the stack.
func (st *Stack) Open(d Dialog) { *st = append(*st, d) }

// Close pops the top dialog, if there is one.
func (st *Stack) Close() { *st = (*st)[:max(len(*st)-1, 0)] }

// Draw draws the dialogs from bottom to top. If a glossary entry is on top, the glossary pages below it are skipped.
func (st Stack) Draw(s *Screen, r frame.Rect) {
	last, reads := st.Top().(*GlossaryEntry)
	for _, d := range st {
		if !reads || !IsGlossary(d) || d == Dialog(last) {
			d.Draw(s, r)
		}
	}
}

// Translate rebuilds the dialogs in the current language, preserving their order and selections.
func (st *Stack) Translate() {
	old := *st
	*st = nil
	for _, d := range old {
		switch d := d.(type) {
		case *List:
			d.Reopen()
			if l, ok := st.Top().(*List); ok {
				l.Selected = min(d.Selected, len(l.Choices)-1)
			}
		case *Help:
			d.Reopen()
		default:
			st.Open(d)
		}
	}
}

// Screen is the frame, theme and language with which dialogs are drawn.
type Screen struct {
	*frame.Frame
	Theme *theme.Theme
	Lang  i18n.Lang
}

// text returns the catalog message key, formatted with args.
func (s *Screen) text(key string, args ...any) string { return i18n.Text(key).With(s.Lang, args...) }

// Box clears an area of w by h cells in the centre of r, draws a dialog border and returns the interior.
func (s *Screen) Box(r frame.Rect, w, h int, title string) frame.Rect {
	out := r.Center(min(w, r.W), min(h, r.H))
	s.Clear(out, s.Theme.Text)
	s.Region(Region, out)
	return s.Frame.Box(out, s.Theme.BorderFocus, s.Theme.Glyph.BorderDialog, title, s.Theme.TitleFocus)
}

// NoClick can be embedded in dialogs that ignore clicks.
type NoClick struct{}

// Click does nothing.
func (NoClick) Click(*Stack, string, int) {}

// Confirm is a yes-or-no question before a consequential action.
type Confirm struct {
	NoClick
	Text string
	Yes  func()

	// GrantsAccess is set if confirming grants access to something. The q key then declines instead of confirming.
	GrantsAccess bool
}

// IsConfirm reports whether d is a *Confirm.
func IsConfirm(d Dialog) bool {
	_, ok := d.(*Confirm)
	return ok
}

// Pauses implements Dialog.
func (a *Confirm) Pauses() bool { return true }

// Key implements Dialog. It calls Yes if the user confirms.
func (a *Confirm) Key(st *Stack, key string) bool {
	if key == "q" && a.GrantsAccess {
		key = "n"
	}
	switch key {
	case "y", "Y", "enter", "q":
		st.Close()
		a.Yes()
	case "n", "N", "esc":
		st.Close()
	}
	return key != "g"
}

// Draw implements Dialog.
func (a *Confirm) Draw(s *Screen, r frame.Rect) {
	lines := frame.Wrap(a.Text, min(60, r.W-4))
	in := s.Box(r, 64, len(lines)+4, "etcdscope").Inset(1, 0)
	for i, line := range lines {
		s.TextIn(in.Row(i), frame.Left, s.Theme.Text, line)
	}
	screentext.DrawKeys(s.Frame, in.Row(len(lines)+1), s.Theme.Key, s.text("dialog.yes-no"))
}

// ScreenText implements Dialog.
func (a *Confirm) ScreenText(_ *Stack, s *Screen) screentext.Page {
	keys := screentext.ParseKeys(s.text("dialog.yes-no"))
	for i := range keys {
		keys[i].Primary = true
	}
	return screentext.Page{Text: a.Text, Choices: keys}
}
