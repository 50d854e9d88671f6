package screen

import (
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// Names of the regions that the screen registers in a frame.
const (
	RegionBanner   = "banner"
	RegionTimeline = "timeline"
	regionTab      = "tab"  // the region number is the view's index
	RegionView     = "view" // the region number is the view's index
)

// Key passes a key to the inspector, if it is open, and then to the current view. The arrow keys therefore still move
// the selection while the inspector is open.
func (s *Screen) Key(key string, in *Input) view.Action {
	if s.inspecting && s.inspector.Scroll(key) {
		return view.Action{Handled: true}
	}
	s.Update(in)
	return s.views[s.current].Key(key, &in.Input)
}

// Hints returns the keys of the current view.
func (s *Screen) Hints(in *Input) []view.Hint { return s.views[s.current].Hints(&in.Input) }

// Click handles a click on cell (x, y) of f, which must be the last frame drawn from in. A click on the selected object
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

// Drag returns the seek action for a drag to column x that started in RegionTimeline.
func (s *Screen) Drag(x int, in *Input) view.Action {
	return view.Action{Handled: true, Seek: s.timeline.eventAt(x, in)}
}
