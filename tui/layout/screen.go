// Package layout decides what is seen, the stage or the panes, and which pane stands where and has the keys. It never
// draws, and knows of a run only how many members and branches it has.
//
// Start reading at Screen, then Screen.Place.
package layout

import (
	"slices"

	"etcdscope/cluster/command/cue"
	"etcdscope/lessons"
	"etcdscope/tui/frame"
	"etcdscope/tui/pane"
	"etcdscope/tui/stage"
)

// paneMenu names the panes in the order of Screen.Panes.
var paneMenu = cue.PaneMenu()

// The panes that the screen itself places or opens, by their number there.
var (
	PaneLanes    = slices.Index(paneMenu, "lanes")
	paneLogs     = slices.Index(paneMenu, "logs")
	paneStore    = slices.Index(paneMenu, "keys")
	paneEvents   = slices.Index(paneMenu, "events")
	paneMember   = slices.Index(paneMenu, "inspect")
	paneDisk     = slices.Index(paneMenu, "disk")
	paneTimeline = slices.Index(paneMenu, "timeline")
	PaneFollow   = slices.Index(paneMenu, "follow")
	PaneRequests = slices.Index(paneMenu, "requests")
)

// Screen is what the user sees of the program: the stage, the panes in their layout, or one pane that has all the room.
// Its methods alone change that.
type Screen struct {
	home    bool          // the stage with a cluster behind the menu
	picture stage.Picture // on the stage, that the user chose instead of the ring
	machine bool          // the panes are on the screen instead of the stage
	panes   []pane.Pane   // all there are
	slots   []Slot        // those that are seen
	focus   int           // the pane that has the keys
	free    int           // the pane that stands in the free place
	zoomed  bool          // the pane in focus has all the room
	lies    bool          // it lies over the stage
	below   bool          // the requests lie below the way of one of them
}

// Slot is a pane with its place on the screen.
type Slot struct {
	Pane int
	Rect frame.Rect
}

// New is the stage, with all panes behind it.
func New() Screen { return Screen{panes: pane.All()} }

// Home says whether the cluster on the stage is the one behind the menu.
func (s *Screen) Home() bool { return s.home }

// Picture is what the stage shows.
func (s *Screen) Picture() stage.Picture { return s.picture }

// Machine says whether the user has turned to the panes.
func (s *Screen) Machine() bool { return s.machine }

// Panes are all that there are. Everywhere else a pane is its number in this list.
func (s *Screen) Panes() []pane.Pane { return s.panes }

// Slots are the panes that were placed last.
func (s *Screen) Slots() []Slot { return s.slots }

// Focus is the number of the pane that has the keys.
func (s *Screen) Focus() int { return s.focus }

// Focused is that pane.
func (s *Screen) Focused() pane.Pane { return s.panes[s.focus] }

// FocusRect is its place; that is empty where it is not seen.
func (s *Screen) FocusRect() frame.Rect {
	if i := s.slotOf(s.focus); i >= 0 {
		return s.slots[i].Rect
	}
	return frame.Rect{}
}

// Zoomed says whether the pane in focus has all the room.
func (s *Screen) Zoomed() bool { return s.zoomed }

// Alone says whether this pane has all the room.
func (s *Screen) Alone(p int) bool { return s.zoomed && s.focus == p }

// OverStage says whether a pane lies over the stage.
func (s *Screen) OverStage() bool { return s.lies }

// OverRequests says whether the way of a request lies over the list of them all.
func (s *Screen) OverRequests() bool { return s.below && s.Alone(PaneFollow) }

// OnStage says whether the stage is on the screen.
func (s *Screen) OnStage() bool { return !s.machine || s.home }

// PaneNamed finds a pane by its name, or -1.
func (s *Screen) PaneNamed(name string) int {
	return slices.IndexFunc(s.panes, func(p pane.Pane) bool { return p.Name() == name })
}

// slotOf finds the place of a pane, or -1 where it is not seen.
func (s *Screen) slotOf(p int) int {
	return slices.IndexFunc(s.slots, func(s Slot) bool { return s.Pane == p })
}

// Shows says whether a pane has a place.
func (s *Screen) Shows(p int) bool { return s.slotOf(p) >= 0 }

// Begin is how another session is first seen. Who looked at the panes before goes on doing so.
func (s *Screen) Begin(home bool) { s.home, s.zoomed, s.picture = home, false, stage.Ring }

// LeaveHome is for a cluster that now belongs to the user.
func (s *Screen) LeaveHome() { s.home = false }

// ShowStage puts everything away that hides the stage.
func (s *Screen) ShowStage() { s.machine, s.zoomed, s.lies = false, false, false }

// Turn changes between the stage and the panes.
func (s *Screen) Turn() { s.machine, s.zoomed, s.lies = !s.machine, false, false }

// Overlay lets a pane have the whole screen. From the stage, one key leads back there.
func (s *Screen) Overlay(p int) {
	s.lies = s.lies || s.OnStage()
	s.below = s.Alone(PaneRequests) && p == PaneFollow
	s.Zoom(p)
	s.machine = true
}

// Lift ends an overlay, or any other zoom.
func (s *Screen) Lift() { s.machine, s.zoomed, s.lies = s.machine && !s.lies, false, false }

// Show shows the stage with a picture, or another pane alone.
func (s *Screen) Show(name string) {
	s.picture = stage.PictureOf([]string{name})
	if p := s.PaneNamed(name); p >= 0 && s.picture == stage.Ring {
		s.Overlay(p)
		return
	}
	s.ShowStage()
}

// Zoom gives a pane all the room of the panes.
func (s *Screen) Zoom(p int) { s.focus, s.zoomed = p, true }

// ToggleZoom gives the pane in focus all the room, or takes that back.
func (s *Screen) ToggleZoom() { s.zoomed = !s.zoomed }

// SetFree puts a pane into the free place, and shows the panes.
func (s *Screen) SetFree(p int) { s.free, s.focus, s.zoomed, s.machine = p, p, false, true }

// FocusOn gives the keys to a pane, if it is seen.
func (s *Screen) FocusOn(p int) {
	if s.Shows(p) {
		s.focus = p
	}
}

// keepFocus gives the keys to the first pane where the one that had them is not seen.
func (s *Screen) keepFocus() {
	if !s.Shows(s.focus) {
		s.focus = s.slots[0].Pane
	}
}

// CycleFocus gives the keys to the next pane. One that has the whole screen makes way for it.
func (s *Screen) CycleFocus(by int) {
	if len(s.slots) <= 1 {
		s.Zoom((s.focus + by + len(s.panes)) % len(s.panes))
		return
	}
	at := max(s.slotOf(s.focus), 0)
	s.focus = s.slots[(at+by+len(s.slots))%len(s.slots)].Pane
}

// ShowAsked shows the panes that a step of a lesson asks for.
func (s *Screen) ShowAsked(v *lessons.PlayerView) {
	for _, name := range v.Focus {
		if p := s.PaneNamed(name); p > paneLogs {
			s.free = p
		}
	}
	s.zoomed, s.machine = false, v.Zoom != ""
	if p := s.PaneNamed(v.Zoom); p >= 0 {
		s.Zoom(p)
	}
}
