package layout

import (
	"slices"

	"etcdscope/tui/frame"
)

// The sizes at which a layout begins (screens of the design: stage, normal, wide, very wide).
const (
	LeastW  = 60
	LeastH  = 20
	NormalW = 80
	NormalH = 24

	wideW, wideH         = 120, 36
	veryWideW, veryWideH = 180, 50
)

// Room is all that the places of the panes depend on.
type Room struct {
	W, H              int // of the whole screen
	Members, Branches int
	Lesson            bool // one is open
	Wordless          bool // the front writes the lesson beside the picture
}

// Place decides which panes stand where in body, and where the lesson is. The last slot of a column takes what is left.
func (s *Screen) Place(r Room, body frame.Rect) (lesson frame.Rect) {
	s.slots = s.slots[:0]
	if r.Lesson && !r.Wordless {
		body, lesson = body.SplitBottom(r.lessonRows(body))
	}
	switch {
	case s.zoomed:
		s.put(s.focus, body)
	case r.W >= veryWideW && r.H >= veryWideH:
		s.placeVeryWide(r, body)
	case r.W >= wideW && r.H >= wideH:
		lesson = s.placeWide(r, body, lesson)
	case r.W >= NormalW && r.H >= NormalH:
		s.placeNormal(r, body)
	default:
		s.put(PaneLanes, body)
	}
	s.keepFocus()
	return lesson
}

func (s *Screen) put(p int, at frame.Rect) { s.slots = append(s.slots, Slot{p, at}) }

// lessonRows is how much of the body the lesson takes when it stands below the panes.
func (r Room) lessonRows(body frame.Rect) int {
	switch {
	case r.H >= veryWideH:
		return 16
	case r.H >= wideH:
		return 14
	case r.H >= NormalH:
		return 10
	}
	return min(9, body.H/2)
}

// RowsOf is how many rows a pane with one line per member wants, border included.
func (r Room) RowsOf(extra int) int { return r.Members + 2 + extra }

// placeNormal shows the lanes and one more pane under them, if it has room to say something.
func (s *Screen) placeNormal(r Room, body frame.Rect) {
	below := paneLogs
	if s.free > paneLogs {
		below = s.free
	}
	lanes := r.RowsOf(3)
	if r.Lesson {
		lanes = r.RowsOf(0)
	}
	if body.H-lanes < 5 {
		s.put(PaneLanes, body)
		return
	}
	top, rest := body.SplitTop(lanes)
	s.put(PaneLanes, top)
	s.put(below, rest)
}

// chosen is the pane of the free place. taken are the panes that stand elsewhere.
func (s *Screen) chosen(taken ...int) int {
	if s.free > paneLogs && !slices.Contains(taken, s.free) {
		return s.free
	}
	return paneStore
}

// placeWide adds the free pane and the timeline; a lesson stands beside the free pane.
func (s *Screen) placeWide(r Room, body, lesson frame.Rect) frame.Rect {
	lanes, rest := body.SplitTop(r.RowsOf(4))
	logs, rest := rest.SplitTop(min(r.RowsOf(4), rest.H))
	s.put(PaneLanes, lanes)
	s.put(paneLogs, logs)
	if r.Lesson {
		if rest.H >= 5 {
			s.put(s.chosen(), rest)
			return lesson
		}
		s.slots[1].Rect.H += rest.H
		return lesson
	}
	rest, timeline := rest.SplitBottom(r.timelineRows())
	if rest.H >= 5 {
		s.put(s.chosen(paneTimeline), rest)
		s.put(paneTimeline, timeline)
		return lesson
	}
	s.slots[1].Rect.H += rest.H
	last := paneTimeline // another pane that the user chose takes its place
	if s.free > paneLogs {
		last = s.free
	}
	s.put(last, timeline)
	return lesson
}

// PlaceColumn shows the cluster, its logs and the free pane below each other, beside the stage.
func (s *Screen) PlaceColumn(r Room, body frame.Rect) {
	s.slots = s.slots[:0]
	lanes, rest := body.SplitTop(r.RowsOf(4))
	logs, rest := rest.SplitTop(min(r.RowsOf(6), rest.H))
	s.put(PaneLanes, lanes)
	s.put(paneLogs, logs)
	if rest.H >= 5 {
		s.put(s.chosen(), rest)
	}
	s.keepFocus()
}

func (r Room) timelineRows() int { return min(r.Branches, 4) + 5 }

// placeVeryWide shows the cluster, the free pane, the disk and the timeline on the left, events and the member on the
// right. Where one of them is chosen, the key space has its place.
func (s *Screen) placeVeryWide(r Room, body frame.Rect) {
	left, right := body.SplitLeft(body.W * 6 / 10)
	lanes, left := left.SplitTop(r.RowsOf(5))
	logs, left := left.SplitTop(min(r.RowsOf(6), left.H))
	free, timeline := left.SplitBottom(r.timelineRows())
	s.put(PaneLanes, lanes)
	s.put(paneLogs, logs)
	upper, lower := right.SplitTop(right.H * 11 / 20)
	chosen := s.chosen(paneTimeline)
	rest := []int{paneDisk, paneEvents, paneMember}
	if i := slices.Index(rest, chosen); i >= 0 {
		rest[i] = paneStore
	}
	top, below := free.SplitTop(free.H * 11 / 20)
	if below.H >= companionRows {
		s.put(chosen, top)
		s.put(rest[0], below)
	} else {
		s.put(chosen, free)
	}
	s.put(paneTimeline, timeline)
	s.put(rest[1], upper)
	s.put(rest[2], lower)
}

// companionRows is how high a place must be to hold a pane beside the chosen one.
const companionRows = 10
