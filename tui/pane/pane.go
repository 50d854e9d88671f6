package pane

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/block"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
)

// Input is everything that a pane may draw. Panes read it and keep nothing of it but what they cache by the
// identity of View, so an input may be reused from picture to picture.
type Input struct {
	View          *state.View
	Now           clock.Time // what is shown: at or after View.At, before the next event; places moving things
	Running       bool
	Selected      raft.ID
	Message       uint64 // ID of the selected message, 0 for none
	Pos, End      uint64 // the present event and the last one recorded on this branch
	Event         func(id uint64) *event.Event
	Chain         func(id uint64, limit int) []*event.Event
	Detail        event.Level
	Branches      []session.Branch
	Marks         []session.Mark
	Theme         *theme.Theme
	Lang          i18n.Lang
	ReducedMotion bool // no moving glyph: counters
	Focused       bool // the keys go to the pane that is asked now
	Zoomed        bool // the pane has all the room there is
	Covered       bool // a prediction is open: what would give it away stays hidden
	Heard         bool // in plain mode: no sentence names a key

	list block.List // of the pane that is drawn, so that its memory is used again
}

// Pane is one part of the screen. It says what there is to say and draws nothing itself: package block finds the room,
// the border, the title and the hints are drawn by Framed and by the shell.
type Pane interface {
	Name() string                    // of the pane menu, English, one word
	Title(s *Input) string           // what stands in the border: what the pane shows, and of which member
	Blocks(l *block.List, s *Input)  // what there is to say now, in reading order
	Key(key string, s *Input) Result // in Bubble Tea's spelling: "j", "left", "enter"
	Hints(s *Input) []Hint           // the keys that Key would handle, most useful first
}

// Result is what a key asks of the shell. Zero fields ask nothing.
type Result struct {
	Handled bool
	Command string     // a line of the command language, such as "get x --rev 5"
	Select  raft.ID    // select this member
	Message uint64     // select this message
	Why     uint64     // explain this event
	Entry   raft.Index // explain why this entry is not committed
}

// Hint is one key of the key bar.
type Hint struct {
	Key      string
	Text     i18n.String // what it does
	Disabled string      // why it does nothing at the moment, or empty
}

// The regions that panes name for the mouse; the number of a region says which one. A pane's whole rectangle is named
// like the pane.
const (
	RegionMember  = "member"  // number: its ID
	RegionMessage = "message" // number: the message's ID
	RegionEvent   = "event"   // number: the event's ID
	RegionBranch  = "branch"  // number: its place in Input.Branches
)

// Framed draws the pane with its border and its title, and with the focus in the look of the focus.
func Framed(f *frame.Frame, r frame.Rect, p Pane, s *Input, focused bool) {
	t := s.Theme
	border, line, title := t.Glyph.Border, t.Border, t.Title
	if focused {
		border, line, title = t.Glyph.BorderFocus, t.BorderFocus, t.TitleFocus
	}
	text := p.Title(s)
	if s.Covered {
		text = p.Name() // a title tells numbers too
	}
	f.Region(p.Name(), r)
	in := f.Box(r, line, border, text, title)
	if left := Draw(f, in, p, s, focused); left > 0 && focused && !s.Zoomed {
		f.BoxFoot(r, t.Faint, s.say("pane.more"))
	}
}

// Draw draws what a pane says into r, and returns how many of its blocks have no room there.
func Draw(f *frame.Frame, r frame.Rect, p Pane, s *Input, focused bool) (left int) {
	switch {
	case r.Empty() || s.View == nil:
		return 0
	case s.Covered:
		f.PushClip(r)
		defer f.PopClip()
		cover(f, r, s)
		return 0
	}
	s.Focused = focused
	s.list.Reset(s.Theme)
	p.Blocks(&s.list, s)
	return s.list.Draw(f, r)
}

// Rows is how many rows a pane could use at a width.
func Rows(p Pane, s *Input, width int) int {
	if s.View == nil || s.Covered {
		return 1
	}
	s.list.Reset(s.Theme)
	p.Blocks(&s.list, s)
	return s.list.Rows(width)
}

// Aloud says what a pane shows, for plain mode.
func Aloud(p Pane, s *Input) []string {
	s.list.Reset(s.Theme)
	p.Blocks(&s.list, s)
	return s.list.Lines()
}

func none() Result { return Result{} }

func handled() Result { return Result{Handled: true} }
