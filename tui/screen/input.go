package screen

import (
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// Input is everything that the screen draws. The caller refills it for every frame. The screen itself sets the fields
// Situation, Tally, Connectivity and Targets.
type Input struct {
	view.Input
	Status   Status
	Marks    []session.Mark // of the current branch, in order
	Branches []session.Branch

	Cue  *Cue                               // changes to the banner, or nil
	Side func(f *frame.Frame, r frame.Rect) // draws a column of text beside the view, such as a lesson; may be nil

	Wordless bool // the frontend displays the banner's sentence and the side column itself, as a web page does
	Simple   bool // the banner uses its wording for visitors who have had no lesson
	NoHints  bool // the banner suggests no keys, because the side column does
	Bare     bool // no tabs, status or timeline
	Single   bool // one view, however wide the screen is
}

// Status is what the status bar shows besides the tick.
type Status struct {
	Title      string // name of the run or lesson
	Speed      string // playback speed while time runs, such as "2x"; may be empty
	Breakpoint string // the predicate at which time will stop, if any
	Invariants int    // number of invariants that are checked
	Violations int    // number of invariants that are violated
}

// Cue is how a lesson or a presentation overrides the banner.
type Cue struct {
	Words     i18n.Narration     // replaces the situation's words; a Text alone keeps its headline
	Situation *explain.Situation // what the colors and the tally are about; nil for the current situation
	Band      bool               // the banner is a solid band, as at a decisive moment
	Plain     bool               // the banner is neutral, so that its color gives nothing away
	Blink     bool               // the keys that the sentence names stand out

	Keys   []string // the keys that a novice should press now
	Action string   // what they do
}
