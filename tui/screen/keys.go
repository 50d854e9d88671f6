package screen

import (
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// Names of the regions that the screen registers in a frame.
const (
	RegionBanner   = "banner"
	RegionTimeline = "timeline"
	regionTab      = "tab"  // numbered by view
	RegionView     = "view" // numbered by view
)

// Key gives a key to the inspector, if it is open, and then to the current view. The arrow keys therefore move the
// selection while the inspector follows it.
func (s *Screen) Key(key string, in *Input) view.Action {
	if s.inspecting && s.inspector.Scroll(key) {
		return view.Action{Handled: true}
	}
	s.Look(in)
	return s.views[s.current].Key(key, &in.Input)
}

// Hints returns the keys of the current view.
func (s *Screen) Hints(in *Input) []view.Hint { return s.views[s.current].Hints(&in.Input) }

// Click handles a click on the cell (x, y) of the frame that was drawn last from in. A click on what is already selected
// opens the inspector.
func (s *Screen) Click(f *frame.Frame, x, y int, in *Input) view.Action {
	if target, ok := in.TargetAt(f, x, y); ok {
		s.inspecting = s.inspecting || target == in.Selection
		return view.Action{Handled: true, Select: &target}
	}
	switch hit, _ := f.HitAt(x, y); hit.ID {
	case regionTab, RegionView:
		s.show(hit.N)
		return view.Action{Handled: true}
	case RegionTimeline:
		return s.Drag(x, in)
	}
	return view.Action{}
}

// Drag returns the action for the mouse at column x, after it was pressed in RegionTimeline.
func (s *Screen) Drag(x int, in *Input) view.Action {
	return view.Action{Handled: true, Seek: s.timeline.eventAt(x, in)}
}
