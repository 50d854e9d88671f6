package pane

import (
	"bytes"
	"slices"
	"unicode"
	"unicode/utf8"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/panes"
	"etcdscope/tui/block"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
)

// Timeline shows the branches over virtual time, where the learner is, and which marks can be gone to.
type Timeline struct {
	picture branches
	buf     line
}

func init() { add(NewTimeline) }

// NewTimeline returns the pane of the branches.
func NewTimeline() *Timeline { return &Timeline{buf: make(line, 0, 64)} }

// Name is the pane's name in the pane menu.
func (p *Timeline) Name() string { return "timeline" }

// Title names the pane.
func (p *Timeline) Title(s *Input) string { return s.say("timeline.title") }

// Blocks says where the learner is, draws the branches, and names the nearest marks.
func (p *Timeline) Blocks(l *block.List, s *Input) {
	t := s.Theme
	current := slices.IndexFunc(s.Branches, func(b session.Branch) bool { return b.Current })
	if current < 0 {
		return
	}
	b, words := &s.Branches[current], i18n.Text("timeline.end")
	if s.Pos < b.End {
		words = i18n.Text("timeline.past")
	}
	l.Say(block.Point, t.Text, s.tell(words, "now", millis(s.Now), "name", b.Name, "end", millis(b.EndAt)))
	if first := s.first(); first != nil && first.ForkAt > 0 {
		l.Say(block.Detail, t.Text, s.say("timeline.forgotten", "at", millis(first.ForkTime)))
	}
	p.picture.s, p.picture.current = s, current
	l.Show(block.Proof, &p.picture)
	l.Say(block.Detail, t.Text, p.marks(s))
	l.Space()
	l.Say(block.Legend, t.Faint, p.legend(s))
}

// first is the branch with which history begins, or nil.
func (s *Input) first() *session.Branch {
	i := slices.IndexFunc(s.Branches, func(b session.Branch) bool { return b.Parent == "" })
	if i < 0 {
		return nil
	}
	return &s.Branches[i]
}

func millis(t clock.Time) string { return string(line(nil).ms(t)) }

// marks says how to go to the nearest marks.
func (p *Timeline) marks(s *Input) string {
	back, on := -1, -1
	for i := range s.Marks {
		if s.Marks[i].Event < s.Pos {
			back = i
		} else if s.Marks[i].Event > s.Pos && on < 0 {
			on = i
		}
	}
	say := func(i int, key string) string {
		if i < 0 {
			return ""
		}
		m := &s.Marks[i]
		return s.press(key, "what", panes.Mark(s.lang(), m.Kind, m.Name), "at", millis(m.At))
	}
	switch before, behind := say(back, "timeline.back"), say(on, "timeline.on"); {
	case before == "" && behind == "":
		return s.press("timeline.none")
	case before == "" || behind == "":
		return before + behind
	default:
		return before + s.Lang.Space() + behind
	}
}

// legend says what the signs on the lines mean, each once.
func (p *Timeline) legend(s *Input) string {
	b := p.buf[:0].glyph(s.Theme.Glyph.Here).text(" ").text(s.say("events.now"))
	for i := range s.Marks {
		m := &s.Marks[i]
		_, sign := markLook(s.Theme, m)
		if word := panes.Mark(s.lang(), m.Kind, m.Name); !bytes.Contains(b, []byte(word)) {
			b = b.text("   ").glyph(sign).text(" ").text(word)
		}
	}
	p.buf = b
	return string(b)
}

// Key handles nothing: the keys of branches and marks work everywhere.
func (p *Timeline) Key(string, *Input) Result { return none() }

// Hints lists the keys that move along the timeline; the shell handles them.
func (p *Timeline) Hints(s *Input) []Hint {
	mark := Hint{Key: "[ ]", Text: i18n.Text("hint.mark")}
	if len(s.Marks) == 0 {
		mark.Disabled = s.say("off.no-mark-yet")
	}
	branch := Hint{Key: "{ }", Text: i18n.Text("hint.branch")}
	if len(s.Branches) < 2 {
		branch.Disabled = s.say("off.only-one-branch")
	}
	return []Hint{mark, branch}
}

// branches is the picture: a line for each branch from where it left its parent to its end, under an axis.
type branches struct {
	s       *Input
	current int
	top     int // the first branch that is shown

	x, width   int
	begin, end clock.Time // of the axis
}

const (
	branchName = 10 // cells of a branch's name, with the space around it
	tickLabel  = 10 // cells between two numbers of the axis, at least
)

// Rows is one for the axis and one for each branch.
func (p *branches) Rows(int) (least, good, most int) {
	n := len(p.s.Branches) + 1
	return 1, n, n
}

// Draw draws the axis, if it has room for that, and the branches around the current one.
func (p *branches) Draw(f *frame.Frame, r frame.Rect) {
	s := p.s
	p.x, p.width, p.begin, p.end = r.X+branchName, max(1, r.W-branchName), s.first().ForkTime, s.Now
	for i := range s.Branches {
		p.end = max(p.end, s.Branches[i].EndAt)
	}
	p.end = max(p.end, p.begin+1)
	if r.H > 1 {
		p.axis(f, r)
		_, r = r.SplitTop(1)
	}
	p.top = window(p.top, p.current, r.H, len(s.Branches))
	for i := p.top; i < min(len(s.Branches), p.top+r.H); i++ {
		p.branch(f, r.Row(i-p.top), i)
	}
}

// column is where a time lies.
func (p *branches) column(t clock.Time) int {
	return p.x + int((max(p.begin, min(t, p.end))-p.begin)*clock.Time(p.width-1)/(p.end-p.begin))
}

// axis draws round times.
func (p *branches) axis(f *frame.Frame, r frame.Rect) {
	st, step, most := p.s.Theme.Faint, clock.Millisecond, clock.Time(max(1, p.width/tickLabel))
	for i := 0; (p.end-p.begin)/step > most && i < 40; i++ {
		step = step * [...]clock.Time{2, 5, 2}[i%3] / [...]clock.Time{1, 2, 1}[i%3]
	}
	f.Text(r.X, r.Y, st, "ms")
	for at := (p.begin + step - 1) / step * step; at <= p.end; at += step {
		if x, n := p.column(at), uint64(at/clock.Millisecond); x+digits(n) <= r.Right() {
			num(f, x, r.Y, st, n)
		}
	}
}

// branch draws one branch with the marks that were made on it, and the present.
func (p *branches) branch(f *frame.Frame, r frame.Rect, i int) {
	s, t, b := p.s, p.s.Theme, &p.s.Branches[i]
	st, corner := t.Text, t.Glyph.TreeTee
	if b.Current {
		st = t.Now
	}
	if b.Parent != "" {
		corner = t.Glyph.TreeEnd
	}
	f.TextIn(frame.Rect{X: r.X, Y: r.Y, W: branchName - 1, H: 1}, frame.Left, st, b.Name)
	from := p.column(b.ForkTime)
	end := max(from, p.column(b.EndAt))
	f.HLine(from, r.Y, end-from, t.Timeline, t.Glyph.Rail)
	f.Rune(from, r.Y, t.Timeline, corner)
	f.Rune(end, r.Y, st, t.Glyph.Head)
	for j := range s.Marks {
		if m := &s.Marks[j]; p.home(m.Event) == i {
			look, sign := markLook(t, m)
			f.Rune(p.column(m.At), r.Y, look, sign)
		}
	}
	if b.Current {
		f.Rune(p.column(s.Now), r.Y, t.Now, t.Glyph.Here)
	}
	f.RegionN(RegionBranch, i, r)
}

// home is the branch on which an event of the current one was recorded.
func (p *branches) home(event uint64) int {
	at := p.current
	for range p.s.Branches {
		b := &p.s.Branches[at]
		up := slices.IndexFunc(p.s.Branches, func(o session.Branch) bool { return o.Name == b.Parent })
		if up < 0 || event > b.ForkAt {
			break
		}
		at = up
	}
	return at
}

// Lines says of each branch where it comes from and how long it is.
func (p *branches) Lines() []string {
	var out []string
	for i := range p.s.Branches {
		b, words := &p.s.Branches[i], i18n.Text("branch.fork")
		if b.Parent == "" {
			words = i18n.Text("branch.root")
		}
		at, end := millis(b.ForkTime), millis(b.EndAt)
		out = append(out, p.s.tell(words, "name", b.Name, "parent", b.Parent, "at", at, "end", end))
	}
	return out
}

// markLook is the sign of a mark: the first letter of its name, if that can be seen.
func markLook(t *theme.Theme, m *session.Mark) (frame.Style, rune) {
	r, _ := utf8.DecodeRuneInString(m.Name)
	switch {
	case m.Kind == "violation":
		return t.Error, t.Glyph.No
	case m.Kind == "break":
		return t.Marker, t.Glyph.Breakpoint
	case r == utf8.RuneError || !unicode.IsPrint(r):
		return t.Marker, t.Glyph.Bullet
	}
	return t.Marker, r
}
