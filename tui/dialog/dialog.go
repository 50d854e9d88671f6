// Package dialog has what lies over the picture to ask something: a list to choose from, the words of the glossary, the
// sides of a cut network, the rules, the questions of a review, a yes or a no, and the command line.
//
// A dialog gets the keys first and knows neither the program nor a session: its caller says what a choice does.
//
// Start reading here, then list.go.
package dialog

import (
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
	"etcdscope/tui/theme"
)

// Dialog is something that lies over the picture and gets the keys first.
type Dialog interface {
	// Key takes a key, or leaves it to the program, where some keys mean the same everywhere.
	Key(st *Stack, key string) (taken bool)
	// Click takes a click on a region that the dialog has drawn.
	Click(st *Stack, region string, n int)
	Draw(s *Screen, r frame.Rect)
	// Says is the same without the picture.
	Says(st *Stack, s *Screen) screentext.Page
	Stops() bool // whether time stands still meanwhile
}

// The regions of dialogs for the mouse. Each choice has its number.
const (
	Region        = "dialog" // the mouse does not reach what is under it
	regionChoice  = "choice"
	regionConcept = "concept"
	regionGroup   = "group"
)

// Chooses says whether a click on a region chooses something in a dialog.
func Chooses(region string) bool {
	return region == regionChoice || region == regionConcept || region == regionGroup
}

// Stack is the open dialogs. The last one has the keys.
type Stack []Dialog

// Top is the dialog that has the keys, or nil.
func (st Stack) Top() Dialog {
	if len(st) == 0 {
		return nil
	}
	return st[len(st)-1]
}

// Open lays a dialog over the others.
func (st *Stack) Open(d Dialog) { *st = append(*st, d) }

// Close takes the last one away.
func (st *Stack) Close() { *st = (*st)[:max(len(*st)-1, 0)] }

// Draw draws the dialogs over each other; of the glossary one page is enough to look at.
func (st Stack) Draw(s *Screen, r frame.Rect) {
	last, reads := st.Top().(*Meaning)
	for _, d := range st {
		if !reads || !OfGlossary(d) || d == Dialog(last) {
			d.Draw(s, r)
		}
	}
}

// Translate makes the dialogs once more, in the present language, each at its place.
func (st *Stack) Translate() {
	old := *st
	*st = nil
	for _, d := range old {
		switch d := d.(type) {
		case *List:
			d.Again()
			if l, ok := st.Top().(*List); ok {
				l.At = min(d.At, len(l.Choices)-1)
			}
		case *Help:
			d.Again()
		default:
			st.Open(d)
		}
	}
}

// Screen is what dialogs are drawn on, and how.
type Screen struct {
	*frame.Frame
	Theme *theme.Theme
	Lang  i18n.Lang
}

// word is an entry of the book, with its arguments.
func (s *Screen) word(key string, args ...any) string { return i18n.Text(key).With(s.Lang, args...) }

// Box draws the frame of a dialog in the middle of r, clears what is under it and returns the inside.
func (s *Screen) Box(r frame.Rect, w, h int, title string) frame.Rect {
	out := r.Center(min(w, r.W), min(h, r.H))
	s.Clear(out, s.Theme.Text)
	s.Region(Region, out)
	return s.Frame.Box(out, s.Theme.BorderFocus, s.Theme.Glyph.BorderDialog, title, s.Theme.TitleFocus)
}

// NoClick is for dialogs that the mouse does nothing in.
type NoClick struct{}

// Click does nothing.
func (NoClick) Click(*Stack, string, int) {}

// Ask asks before something is lost.
type Ask struct {
	NoClick
	Text string
	Yes  func()

	Grants bool // yes lets somebody in, so q, which agrees to quit, says no
}

// Asks says whether a dialog waits for a yes or a no.
func Asks(d Dialog) bool {
	_, ok := d.(*Ask)
	return ok
}

// Stops says that time stands still.
func (a *Ask) Stops() bool { return true }

// Key takes the answer.
func (a *Ask) Key(st *Stack, key string) bool {
	if key == "q" && a.Grants {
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

// Draw draws the question.
func (a *Ask) Draw(s *Screen, r frame.Rect) {
	lines := frame.Wrap(a.Text, min(60, r.W-4))
	in := s.Box(r, 64, len(lines)+4, "etcdscope").Inset(1, 0)
	for i, line := range lines {
		s.TextIn(in.Row(i), frame.Left, s.Theme.Text, line)
	}
	screentext.DrawKeys(s.Frame, in.Row(len(lines)+1), s.Theme.Key, s.word("dialog.yes-no"))
}

// Says is the question with its answers.
func (a *Ask) Says(_ *Stack, s *Screen) screentext.Page {
	keys := screentext.Keys(s.word("dialog.yes-no"))
	for i := range keys {
		keys[i].Main = true
	}
	return screentext.Page{Text: a.Text, Choices: keys}
}
