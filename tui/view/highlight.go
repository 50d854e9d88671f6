package view

import (
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/command/cue"
	"etcdscope/raft"
	"etcdscope/tui/frame"
)

// Area is a place where a view has drawn something that can be highlighted but not selected.
type Area struct {
	Part   cue.Part
	Member raft.ID // raft.None if it belongs to no member
	Rect   frame.Rect
}

// AddArea records that a part of the given member is drawn in r. It does nothing unless there are highlights.
func (in *Input) AddArea(r frame.Rect, part cue.Part, member raft.ID) {
	if len(in.Highlights) > 0 && !r.Empty() {
		in.Areas = append(in.Areas, Area{part, member, r})
	}
}

// Locate returns the places where the last frame shows h. The selection of a place is zero if it is an Area.
func (in *Input) Locate(h cue.Highlight) (found []Target) {
	for _, a := range in.Areas {
		if a.Part == h.Part && !h.Inspect && (h.Member == 0 || h.Member == uint64(a.Member)) {
			found = append(found, Target{Rect: a.Rect})
		}
	}
	for _, t := range in.Targets {
		if member, ok := in.isPart(&t.Selection, h); ok && !t.Rect.Empty() && (h.Member == 0 || h.Member == uint64(member)) {
			found = append(found, t)
		}
	}
	if h.Part == cue.PartClient && len(found) > 1 { // keep the latest request
		latest := slices.MaxFunc(found, func(a, b Target) int { return int(a.Op) - int(b.Op) }).Op
		found = slices.DeleteFunc(found, func(t Target) bool { return t.Op != latest })
	}
	return found
}

// isPart reports whether s is the part that h names, and returns the member that holds or sent it.
func (in *Input) isPart(s *Selection, h cue.Highlight) (member raft.ID, ok bool) {
	switch h.Part {
	case cue.PartMember:
		ok = s.Kind == Member
	case cue.PartEntry:
		ok = s.Kind == Entry && strconv.FormatUint(uint64(s.Index), 10) == h.Value
	case cue.PartRecord:
		ok = s.Kind == WALRecord
	case cue.PartKey:
		ok = s.Kind == Key && s.Key == h.Value
	case cue.PartRevision:
		ok = (s.Kind == Revision || s.Kind == Key) && strconv.FormatInt(s.Revision, 10) == h.Value
	case cue.PartWatcher:
		ok = s.Kind == Watcher
	case cue.PartLease:
		ok = s.Kind == Lease
	case cue.PartMessage:
		return in.sender(s), s.Kind == Message
	case cue.PartClient, cue.PartLock:
		for _, o := range in.View.Ops {
			if o.ID == s.Op && s.Kind == Request {
				named := in.ClientName(o.Client()) == h.Value || "c"+strconv.Itoa(o.Client()) == h.Value
				ok = named || h.Part == cue.PartLock && o.Contender != nil
			}
		}
	}
	return s.Member, ok
}

// sender returns the member that sent the selected message, or raft.None.
func (in *Input) sender(s *Selection) raft.ID {
	if s.Kind != Message || s.Event == 0 {
		return raft.None
	}
	if e := in.Event(s.Event); e != nil {
		for _, m := range e.Sent {
			if m.ID == s.Message {
				return m.From
			}
		}
	}
	return raft.None
}

// Inspected returns the object on which a highlight opens the inspector, and reports whether the last frame shows one.
func (in *Input) Inspected() (Selection, bool) {
	for _, h := range in.Highlights {
		if found := in.Locate(h); h.Inspect && len(found) > 0 {
			return found[len(found)-1].Selection, true
		}
	}
	return Selection{}, false
}

// DrawHighlights emphasizes the highlighted parts of the view that has just been drawn in r. A box gets a heavy border,
// and anything else is inverted, so that it keeps its hue and stands out without color too.
func (in *Input) DrawHighlights(f *frame.Frame, r frame.Rect) {
	f.PushClip(r)
	defer f.PopClip()
	for _, h := range in.Highlights {
		found := in.Locate(h)
		if h.Part == cue.PartMessage && len(found) > 1 && found[0].Rect.W == r.W {
			found = found[len(found)-1:] // the sequence view has a row for every message ever sent
		}
		for _, t := range found {
			if t.Rect.H > 1 && strings.ContainsRune("╭┏", f.Cell(t.Rect.X, t.Rect.Y).R) {
				in.thicken(f, t.Rect)
			} else {
				in.invert(f, t.Rect)
			}
		}
	}
}

var heavyRunes = map[rune]rune{'╭': '┏', '╮': '┓', '╰': '┗', '╯': '┛', '─': '━', '│': '┃', '╌': '━', '╎': '┃'}

// thicken redraws the border of the box r with heavy lines, leaving its labels in place.
func (in *Input) thicken(f *frame.Frame, r frame.Rect) {
	for y := r.Y; y < r.Bottom(); y++ {
		edge := y == r.Y || y == r.Bottom()-1 && f.Cell(r.X, y).R == '╰'
		for x := r.X; x < r.Right(); x++ {
			if heavy, ok := heavyRunes[f.Cell(x, y).R]; ok && (edge || x == r.X || x == r.Right()-1) {
				f.Fill(frame.Rect{X: x, Y: y, W: 1, H: 1}, in.Colors().Strong, heavy)
			}
		}
	}
}

// invert swaps the colors of the text in r. Text that is on a solid color already is underlined instead.
func (in *Input) invert(f *frame.Frame, r frame.Rect) {
	solid := in.Colors().Leader.Solid
	for y := r.Y; y < r.Bottom(); y++ {
		first, last := r.X, r.Right()-1
		empty := func(x int) bool { c := f.Cell(x, y); return c.R == ' ' && c.BG == 0 && c.W == 1 }
		for first <= last && empty(first) {
			first++
		}
		for last > first && empty(last) {
			last--
		}
		var ink frame.Color // a space has no foreground, so it takes that of its neighbor
		for x := last; x >= first; x-- {
			if c := f.Cell(x, y); c.R != ' ' {
				ink = c.FG
			}
		}
		for x := first; x <= last; x++ {
			c := f.Cell(x, y)
			if c.R != ' ' {
				ink = c.FG
			}
			style := frame.Style{FG: ink, Attrs: frame.Reverse | frame.Bold}
			if c.BG != 0 && (ink == solid.FG || c.BG == in.Colors().Motion.Solid.BG) {
				style.Attrs = frame.Underline | frame.Bold
			}
			f.Tint(frame.Rect{X: x, Y: y, W: int(c.W), H: 1}, style)
		}
	}
}
