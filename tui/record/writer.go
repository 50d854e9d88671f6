package record

import (
	"time"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// Writer makes a file of what is seen. Its calls come in the order of time, which is counted and not measured: the same
// calls give the same bytes. Calls of one time belong together, in whatever order they come.
type Writer interface {
	// Show says what is seen from a moment on. The frame belongs to the caller, which draws the next picture into it. The
	// first one comes at the beginning, and all have its size.
	Show(at time.Duration, f *frame.Frame) error
	// Mark says that something is told from a moment on, until the next mark.
	Mark(at time.Duration, m Caption) error
	// End finishes the file. The last picture is seen until then.
	End(at time.Duration) error
}

// Caption is a sentence under the picture, and the beginning of a chapter if it has a name. Without words it ends the
// caption before it.
type Caption struct {
	Name    string
	Shot    int // its number in the story of a demo, or 0: a player can go there, but does not stop
	Text    i18n.String
	Answers []i18n.String // of a question; where people can press something, they bet on one
}

// Options are what a file should be like.
type Options struct {
	Paper Paper
	Title string    // one sentence: what is seen
	Lang  i18n.Lang // en or zh: of captions that are shown, where a file holds one language
	At    string    // the mark whose picture a still holds; empty: the last one
}
