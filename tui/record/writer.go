package record

import (
	"time"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// Writer writes a recording in one file format. Timestamps are offsets from the start and must not decrease; calls with
// the same timestamp may come in any order. The same calls always produce the same bytes.
type Writer interface {
	// Show displays f from the time at. The caller may reuse f afterwards. The first frame must be at time 0, and all
	// frames must have the same size.
	Show(at time.Duration, f *frame.Frame) error
	// Mark displays a caption from the time at until the next mark.
	Mark(at time.Duration, m Caption) error
	// End completes the file. The last frame is displayed until the time at.
	End(at time.Duration) error
}

// Caption is a sentence displayed below the frame. If it has a Name, it also starts a chapter. A Caption with empty
// Text clears the previous one.
type Caption struct {
	Name    string
	Segment int // number of the demo segment, or 0; the player can seek to a segment but does not pause there
	Text    i18n.String
	Answers []i18n.String // answers to a question; the HTML player offers them as buttons
}

// Options configures a Writer.
type Options struct {
	Scheme   ColorScheme
	Title    string    // one-sentence description of the content
	Lang     i18n.Lang // caption language, for formats that hold only one
	MarkName string    // name of the mark whose frame a still image shows; empty for the last frame
}
