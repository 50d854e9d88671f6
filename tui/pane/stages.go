package pane

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/lessons/explain/trace"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/panes"
	"etcdscope/raft"
	"etcdscope/tui/frame"
)

// stages is the picture of a way: a row for each stage, a column for each member. How long a stage took is a number
// and a bar, so that the slow one is seen before it is read.
type stages struct {
	way *trace.WritePath
	row int     // of the cursor: 0 is the request, then the stages
	who raft.ID // the member at the cursor

	nth, of int // which write it is, of those that are known

	s   *Input
	top int
}

const (
	stageName   = 14 // cells of a stage's name, with the space behind it
	stageLeast  = 7  // cells of a column
	stageMost   = 24
	stageNumber = 7 // cells of the number in it, with the sign behind it
	headRows    = 2 // the request, and the names of the members
)

// Rows is what the picture needs.
func (p *stages) Rows(int) (least, good, most int) {
	all := headRows + int(trace.NumStages)
	return headRows + 3, all, all + 1 // the last row says what the colours mean
}

// Lines says the way in words.
func (p *stages) Lines() []string { return panes.WayLines(p.s.lang(), p.way, len(p.s.View.Members)) }

// Draw draws the rows around the cursor that fit.
func (p *stages) Draw(f *frame.Frame, r frame.Rect) {
	p.drawRequest(f, r)
	f.Text(r.X, r.Y+1, p.s.Theme.Faint, p.s.say("write-path.unit"))
	members := len(p.s.View.Members)
	shown := max(1, min(members, (r.W-stageName)/stageLeast))
	width := max(1, min(stageMost, (r.W-stageName)/shown))
	first := window(0, int(p.who)-1, shown, members)
	rows := max(0, min(r.H-headRows, int(trace.NumStages)))
	if bright := p.s.say("write-path.bright"); r.H > headRows+rows && frame.Width(bright) <= r.W {
		f.Text(r.X, r.Bottom()-1, p.s.Theme.Faint, bright)
	}
	p.top = window(p.top, p.row-1, rows, int(trace.NumStages))
	for i := range min(rows, int(trace.NumStages)-p.top) {
		p.drawName(f, frame.Rect{X: r.X, Y: r.Y + headRows + i, W: stageName, H: 1}, trace.Stage(p.top+i))
	}
	for i := range shown {
		id, x := raft.ID(first+i+1), r.X+stageName+i*width
		p.drawMember(f, frame.Rect{X: x, Y: r.Y + 1, W: width, H: 1}, id)
		for k := range min(rows, int(trace.NumStages)-p.top) {
			p.drawCell(f, frame.Rect{X: x, Y: r.Y + headRows + k, W: width - 1, H: 1}, id, trace.Stage(p.top+k))
		}
	}
}

// drawRequest draws which write this is, and which of how many.
func (p *stages) drawRequest(f *frame.Frame, r frame.Rect) {
	t, w := p.s.Theme, p.way
	b := line(nil).text(w.Title).text("  ").text(panes.WrittenBy(p.s.lang(), w)).text("  ")
	b = b.text(panes.Millis(w.Total())).text(" ms  PgUp ").count(p.nth, p.of).text(" PgDn")
	x := f.Text(r.X, r.Y, t.Text, string(b))
	if p.row == 0 && p.s.Focused {
		f.Tint(frame.Rect{X: r.X, Y: r.Y, W: x - r.X, H: 1}, t.Selected)
	}
}

func (p *stages) drawName(f *frame.Frame, r frame.Rect, stage trace.Stage) {
	st := p.s.Theme.Faint
	if p.row == int(stage)+1 {
		st = p.s.Theme.Strong
		if p.s.Focused {
			f.Rune(r.X-2, r.Y, st, p.s.Theme.Glyph.HeadRight)
		}
	}
	f.Text(r.X, r.Y, st, panes.Stage(p.s.lang(), stage))
}

// drawMember draws a member's name, whether it led, and whether it was away: its times then say nothing of the answer.
func (p *stages) drawMember(f *frame.Frame, r frame.Rect, id raft.ID) {
	t := p.s.Theme
	st := t.Faint
	if id == p.who {
		st = t.Strong
	}
	text := string(line(nil).member(id))
	if id == p.way.Leader {
		text += " " + string(t.Glyph.Leader)
	}
	if held := " " + p.s.tell(panes.WayHeld[p.way.Held[id-1]]); held != " " && frame.Width(text+held) < r.W {
		text += held
	}
	x := min(r.W-len("n1")-stageNumber+4, r.W-1-frame.Width(text))
	f.Text(r.X+max(0, x), r.Y, st, text)
}

// drawCell draws how long a stage of a member took. What the answer waited for is bright.
func (p *stages) drawCell(f *frame.Frame, r frame.Rect, id raft.ID, stage trace.Stage) {
	t, w := p.s.Theme, p.way
	x, waits := w.Span(id, stage), p.waits(id, stage)
	guilty := !w.Slow.Usual && w.Slow.Member == id && w.Slow.Stage == stage
	st, bar := t.Faint, t.Faint
	if w.OnPath(id, stage) && x.Event <= p.s.Pos { // what comes later is pale while the clock stands in the past
		st, bar = t.Text, t.Timer
	}
	if guilty {
		st, bar = t.Warn.With(frame.Bold), t.Warn
	}
	took, text := x.Took(), ""
	switch {
	case waits > 0:
		took, text = waits, panes.Millis(waits)+string(t.Glyph.Ellipsis)
	case !x.Done():
	case stage == trace.Revision:
		if text = "rev " + i18n.Number(x.Rev); len(text) >= stageNumber { // all others are times
			text = i18n.Number(x.Rev)
		}
	case took < clock.Millisecond/10:
		text = string(t.Glyph.Separator)
	default:
		text = panes.Millis(took)
	}
	if text != "" {
		p.drawTime(f, frame.Rect{X: r.X, Y: r.Y, W: r.W - stageNumber, H: 1}, bar, x.From, took)
	}
	end := r.Right() - 1
	f.Text(end-frame.Width(text), r.Y, st, text)
	if guilty {
		f.Rune(end, r.Y, st, t.Glyph.HeadLeft)
	}
	if p.s.Focused && id == p.who && p.row == int(stage)+1 {
		f.Tint(r, t.Selected)
	}
	if x.Done() {
		f.RegionN(RegionEvent, int(x.Event), r)
	}
}

// placed is how wide a column must be for bars that stand where their time is.
const placed = 8

// drawTime draws a time as a bar: on an axis from the call to the answer, or where that has no room, from the left. One
// that goes on behind the answer ends in an arrow.
func (p *stages) drawTime(f *frame.Frame, r frame.Rect, st frame.Style, from, took clock.Time) {
	total := max(1, p.way.Total())
	goesOn := func(is bool) {
		if is && r.W > 0 {
			f.Rune(r.Right()-1, r.Y, st, p.s.Theme.Glyph.HeadRight)
		}
	}
	if r.W < placed {
		f.Bar(r.X, r.Y, r.W, st, int64(took), int64(total), p.s.Theme.Glyph.Bar)
		goesOn(took > total)
		return
	}
	at := func(t clock.Time) int { return int(max(0, min(t-p.way.Begin, total)) * clock.Time(r.W) / total) }
	if first := at(from); first < r.W {
		f.HLine(r.X+first, r.Y, max(1, at(from+took)-first), st, p.s.Theme.Glyph.Thumb)
		goesOn(from+took > p.way.Begin+total)
	}
}

// waits is for how long the answer has waited for a stage that is not over.
func (p *stages) waits(id raft.ID, stage trace.Stage) clock.Time {
	for i := range p.way.Path {
		if l := &p.way.Path[i]; l.Open && l.Member == id && l.Stage == stage && p.way.State != api.OpDone {
			return l.Took()
		}
	}
	return 0
}
