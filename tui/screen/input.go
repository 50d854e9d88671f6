package screen

import (
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// Input holds all data that the screen draws. The caller reuses it for every frame. The screen itself sets the fields
// Situation, Tally, Connectivity and Targets.
type Input struct {
	view.Input
	Status   Status
	Marks    []session.Mark // marks of the current branch, in order
	Branches []session.Branch

	Cue  *Cue                               // overrides for the banner, or nil
	Side func(f *frame.Frame, r frame.Rect) // draws a column of text beside the view, such as a lesson; may be nil

	// Advise checks the banner's hint for a situation. Unless it reports that the usual hint works, the hint that it
	// returns, which may be empty, is shown instead. If Advise is nil, the usual hint is shown.
	Advise func(m *explain.Situation) (hint string, usual bool)

	ExternalText bool // whether the frontend renders the banner's sentence and the side column itself
	Simple       bool // whether the banner uses simplified wording for beginners
	NoHints      bool // whether the banner omits key hints
	HideBars     bool // whether to omit the tabs, the status bar and the timeline
	SingleView   bool // whether to show only one view even in a wide window
}

// Status holds the values for the status bar, other than the current tick.
type Status struct {
	Title      string // name of the run or lesson
	Speed      string // playback speed while running, such as "2x"; may be empty
	Breakpoint string // summary of the breakpoints, or ""
	Invariants int    // number of invariants that are checked
	Violations int    // number of invariants that are violated
}

// Cue overrides the banner for a lesson or a presentation.
type Cue struct {
	Narration     i18n.Narration     // replaces the banner's text; if only Text is set, the headline is kept
	Situation     *explain.Situation // situation that determines the colors and the tally; nil for the current one
	KeepText      bool               // whether Narration replaces only the headline
	Solid         bool               // whether to draw a solid band, as for a decisive event
	Neutral       bool               // whether to use a neutral color that does not reveal a quiz answer
	HighlightKeys bool               // whether to emphasize the key names in the sentence

	Keys   []string // keys that the onboarding asks the user to press
	Action string   // description of what Keys do
}
