package tui

import (
	"slices"

	"etcdscope/cluster/command/cue"
	"etcdscope/lessons"
	"etcdscope/tui/frame"
	"etcdscope/tui/pane"
	"etcdscope/tui/stage"
)

// paneMenu names the panes in the order of Model.panes.
var paneMenu = cue.PaneMenu()

// The panes that the screen itself places or opens, by their number there.
var (
	paneLanes    = slices.Index(paneMenu, "lanes")
	paneLogs     = slices.Index(paneMenu, "logs")
	paneStore    = slices.Index(paneMenu, "keys")
	paneEvents   = slices.Index(paneMenu, "events")
	paneMember   = slices.Index(paneMenu, "inspect")
	paneDisk     = slices.Index(paneMenu, "disk")
	paneTimeline = slices.Index(paneMenu, "timeline")
	paneFollow   = slices.Index(paneMenu, "follow")
	paneRequests = slices.Index(paneMenu, "requests")
)

// screen is what the user sees of the program: the stage, the panes in their layout, or one pane that has all the room.
// Its methods alone change that.
type screen struct {
	home    bool          // the stage with a cluster behind the menu
	picture stage.Picture // on the stage, that the user chose instead of the ring
	machine bool          // the panes are on the screen instead of the stage
	panes   []pane.Pane   // all there are
	slots   []slot        // those that are seen
	focus   int           // the pane that has the keys
	free    int           // the pane that stands in the free place
	zoomed  bool          // the pane in focus has all the room
	lies    bool          // it lies over the stage
	below   bool          // the requests lie below the way of one of them
}

// slot is a pane with its place on the screen.
type slot struct {
	pane int
	r    frame.Rect
}

// onStage says whether the stage is on the screen.
func (s *screen) onStage() bool { return !s.machine || s.home }

// paneNamed finds a pane by its name, or -1.
func (s *screen) paneNamed(name string) int {
	return slices.IndexFunc(s.panes, func(p pane.Pane) bool { return p.Name() == name })
}

// slotOf finds the place of a pane, or -1 where it is not seen.
func (s *screen) slotOf(p int) int {
	return slices.IndexFunc(s.slots, func(s slot) bool { return s.pane == p })
}

func (s *screen) shows(p int) bool { return s.slotOf(p) >= 0 }

// begin is how another session is first seen. Who looked at the panes before goes on doing so.
func (s *screen) begin(home bool) { s.home, s.zoomed, s.picture = home, false, stage.Ring }

// leaveHome is for a cluster that now belongs to the user.
func (s *screen) leaveHome() { s.home = false }

// showStage puts everything away that hides the stage.
func (s *screen) showStage() { s.machine, s.zoomed, s.lies = false, false, false }

// turn changes between the stage and the panes.
func (s *screen) turn() { s.machine, s.zoomed, s.lies = !s.machine, false, false }

// overlay lets a pane have the whole screen. From the stage, one key leads back there.
func (s *screen) overlay(p int) {
	s.lies = s.lies || s.onStage()
	s.below = s.zoomed && s.focus == paneRequests && p == paneFollow
	s.zoom(p)
	s.machine = true
}

// lift ends an overlay, or any other zoom.
func (s *screen) lift() { s.machine, s.zoomed, s.lies = s.machine && !s.lies, false, false }

// show shows the stage with a picture, or another pane alone.
func (s *screen) show(name string) {
	s.picture = stage.PictureOf([]string{name})
	if p := s.paneNamed(name); p >= 0 && s.picture == stage.Ring {
		s.overlay(p)
		return
	}
	s.showStage()
}

// zoom gives a pane all the room of the panes.
func (s *screen) zoom(p int) { s.focus, s.zoomed = p, true }

func (s *screen) toggleZoom() { s.zoomed = !s.zoomed }

// setFree puts a pane into the free place, and shows the panes.
func (s *screen) setFree(p int) { s.free, s.focus, s.zoomed, s.machine = p, p, false, true }

// focusOn gives the keys to a pane, if it is seen.
func (s *screen) focusOn(p int) {
	if s.shows(p) {
		s.focus = p
	}
}

// keepFocus gives the keys to the first pane where the one that had them is not seen.
func (s *screen) keepFocus() {
	if !s.shows(s.focus) {
		s.focus = s.slots[0].pane
	}
}

// cycleFocus gives the keys to the next pane. One that has the whole screen makes way for it.
func (s *screen) cycleFocus(by int) {
	if len(s.slots) <= 1 {
		s.zoom((s.focus + by + len(s.panes)) % len(s.panes))
		return
	}
	at := max(s.slotOf(s.focus), 0)
	s.focus = s.slots[(at+by+len(s.slots))%len(s.slots)].pane
}

// showAsked shows the panes that a step of a lesson asks for.
func (s *screen) showAsked(v *lessons.PlayerView) {
	for _, name := range v.Focus {
		if p := s.paneNamed(name); p > paneLogs {
			s.free = p
		}
	}
	s.zoomed, s.machine = false, v.Zoom != ""
	if p := s.paneNamed(v.Zoom); p >= 0 {
		s.zoom(p)
	}
}

// showPane puts a pane into the free place, or over all others where the layout has no such place.
func (m *Model) showPane(p int) {
	m.setFree(p)
	if m.place(m.body()); !m.shows(p) {
		m.zoom(p)
	}
}
