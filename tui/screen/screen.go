// Package screen lays out the views and the elements around them: the tabs and status bar, the banner that describes
// the current situation, a side column, the inspector and the timeline. Like the views, it draws plain data and is
// independent of modes.
package screen

import (
	"slices"

	"etcdscope/lessons/explain"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
	"etcdscope/tui/view/inspector"
)

// Sizes, in cells, at which the layout changes.
const (
	twoViewsWidth = 190 // minimum width for two views side by side
	narrowWidth   = 76  // below this width the side column is placed under the view
	sideWidth     = 43  // width of the side column, for which lesson texts are written
	noviceHeight  = 22  // minimum height for the onboarding to use projector mode
	roomyHeight   = 34  // minimum height for projector mode to show the tabs and the timeline
	paddedHeight  = 45  // minimum height for padding around the banner
)

// Screen is a set of views of which one is current.
type Screen struct {
	views      []view.View
	current    int
	second     int // the view on the right when two are shown
	inspecting bool
	inspector  inspector.Inspector
	reader     explain.Reader
	banner     banner
	timeline   timeline
	recorded   uint64 // Input.End in the last frame
}

// New returns a screen with the given views as its tabs. The first is the default; there must be at least one.
func New(views ...view.View) *Screen { return &Screen{views: views, second: 1} }

// Names returns the names of the views, in the order of their tabs.
func (s *Screen) Names() []string {
	names := make([]string, len(s.views))
	for i, v := range s.views {
		names[i] = v.Name()
	}
	return names
}

// Current returns the name of the view that receives the keys.
func (s *Screen) Current() string { return s.views[s.current].Name() }

// Show switches to the named view and reports whether it exists.
func (s *Screen) Show(name string) bool {
	i := slices.Index(s.Names(), name)
	if i >= 0 {
		s.show(i)
	}
	return i >= 0
}

func (s *Screen) show(i int) {
	if s.current = i; i > 0 {
		s.second = i
	}
}

// Inspecting reports whether the inspector is open.
func (s *Screen) Inspecting() bool { return s.inspecting }

// Inspect opens or closes the inspector, which shows the selection or, if there is none, the leader.
func (s *Screen) Inspect(open bool) { s.inspecting = open }

// Update computes and returns the current situation without drawing a frame.
func (s *Screen) Update(in *Input) explain.Situation {
	in.UpdateSituation(&s.reader)
	s.banner.update(in, &s.reader)
	if in.Cue != nil && in.Cue.Situation != nil {
		in.Situation = *in.Cue.Situation
		in.Tally = s.reader.Tally(&in.Instant, &in.Situation)
	}
	s.banner.subject = in.Situation
	return in.Situation
}

// Situation returns the situation computed by the last call to Draw or Update.
func (s *Screen) Situation() explain.Situation { return s.banner.subject }

// Draw draws the screen into r.
func (s *Screen) Draw(f *frame.Frame, r frame.Rect, in *Input) {
	if in.View == nil || r.Empty() {
		return
	}
	s.Update(in)
	s.prefetch(in)
	in.Targets, in.Areas = in.Targets[:0], in.Areas[:0]
	f.PushClip(r)
	defer f.PopClip()
	padded := r.H >= paddedHeight
	in.Projector = in.Projector || in.Beginner && !in.ExternalText && r.W >= narrowWidth && r.H >= noviceHeight
	if in.Beginner && !in.ExternalText && r.H >= roomyHeight && r.W >= 110 {
		var bottom frame.Rect
		r, bottom = r.SplitBottom(promptRows)
		drawPrompt(f, bottom, in)
	}
	if !in.HideBars && (!in.Projector || r.H >= roomyHeight) {
		var top, bottom frame.Rect
		top, r = r.SplitTop(1)
		r, bottom = r.SplitBottom(1)
		s.drawTabs(f, top, in)
		s.timeline.draw(f, bottom, in)
	}
	r = s.banner.draw(f, r, in, padded)
	r, side := splitSide(r, in)
	panel := r
	if s.inspecting && r.W >= 2*inspector.Width {
		r, panel = r.SplitLeft(r.W - inspector.Width)
	}
	s.drawViews(f, r, in)
	in.DrawHighlights(f, r)
	if !side.Empty() {
		in.Side(f, side)
	}
	if s.inspecting {
		s.inspector.Draw(f, panel, &in.Input)
	} else if object, ok := in.Inspected(); ok && in.Paused {
		inspected := in.Input
		inspected.Selection = object
		s.inspector.Draw(f, panel, &inspected)
	}
}

// catchUp is the number of older events that a view may index per frame after the history was replaced.
const catchUp = 4096

// prefetch lets the views index the events recorded since the last frame, so that switching to a view is fast. Indexing
// an event is much cheaper than simulating it.
func (s *Screen) prefetch(in *Input) {
	n := in.End - min(in.End, s.recorded) + catchUp
	s.recorded = in.End
	for _, v := range s.views {
		if p, ok := v.(view.Prefetcher); ok {
			p.Prefetch(&in.Input, n)
		}
	}
}

// splitSide divides the body between the views and the side column.
func splitSide(r frame.Rect, in *Input) (views, side frame.Rect) {
	switch {
	case in.Side == nil || in.ExternalText:
		return r, frame.Rect{}
	case r.W < narrowWidth:
		views, side = r.SplitTop(r.H / 2)
		return views, side.Inset(1, 0)
	case r.W < 100:
		views, side = r.SplitLeft(r.W - sideWidth - 1)
		return views, frame.Rect{X: side.X + 1, Y: side.Y + 1, W: side.W - 1, H: side.H - 1}
	}
	views, side = r.SplitLeft(r.W - max(sideWidth+3, r.W/3))
	return views, frame.Rect{X: side.X + 2, Y: side.Y + 1, W: side.W - 3, H: side.H - 1}
}

func (s *Screen) drawViews(f *frame.Frame, r frame.Rect, in *Input) {
	draw := func(i int, r frame.Rect) {
		f.PushClip(r)
		f.RegionN(RegionView, i, r)
		s.views[i].Draw(f, r, &in.Input)
		f.PopClip()
	}
	if !s.showsTwo(r.W, in) {
		draw(s.current, r)
		return
	}
	left, right := r.SplitLeft(r.W / 2)
	draw(0, left)
	draw(s.second, right)
}

func (s *Screen) showsTwo(width int, in *Input) bool {
	return width >= twoViewsWidth && len(s.views) > 1 && in.Side == nil && !in.SingleView && !in.Projector && !s.inspecting
}

// Describe returns the named view as lines of text, or nil if there is no such view.
func (s *Screen) Describe(name string, in *Input) []string {
	i := slices.Index(s.Names(), name)
	if i < 0 {
		return nil
	}
	s.Update(in)
	return s.views[i].Describe(&in.Input)
}
