package member

import (
	"cmp"
	"strconv"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/command/cue"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

func stepName(in *view.Input, s *step) string {
	return in.T("view.member.step."+s.name, "n", i18n.Number(s.number))
}

// explanation returns a sentence that explains the step s or, if s is nil, the highlighted route as a whole.
func explanation(in *view.Input, r *route, s *step) string {
	switch {
	case r.lossReport:
		return ""
	case r.idle && s == nil:
		return in.T("view.member.idle")
	case s == nil && r.at(pipeBatch) != nil && r.at(pipeBatch).name == "batch" && r.at(pipeBatch).status == ahead:
		return in.T("view.member.batch-pending")
	case s == nil && r.err != "":
		return view.ShortenValue(r.err, 200)
	case s == nil:
		return ""
	}
	peer := in.T("view.member.leader")
	if r.peer != raft.None {
		peer = api.MemberName(r.peer)
	}
	index, revision := "N", "R" // placeholders until the values are assigned
	if r.index != 0 {
		index = i18n.Number(r.index)
	}
	if r.revision != 0 {
		revision = i18n.Number(r.revision)
	}
	return in.T("view.member.about."+s.name, "index", index, "rev", revision,
		"peer", peer, "n", i18n.Number(s.number), "err", view.ShortenValue(r.err, 200))
}

// badge draws the letter that labels a step. Steps are labeled with letters because numbers could be mistaken for log
// indexes or revisions.
func (p *painter) badge(w *rowWriter, s *step, padded bool) {
	style := frame.Style{FG: p.c.Dim.FG, BG: p.c.Neutral.Soft.BG}
	switch s.status {
	case done:
		style = p.hue(cmp.Or(s.pipe, s.box)).Soft.With(frame.Bold)
	case active:
		style = p.c.Motion.Solid
	case failed:
		style = p.c.Fault.Solid
	}
	if s == p.route.chosen {
		style = p.c.Motion.Solid.With(frame.Underline)
	}
	if padded {
		w.put(style, " "+string(s.letter)+" ")
	} else {
		w.put(style, string(s.letter))
	}
}

// nameStyle returns the style of a step's name.
func (p *painter) nameStyle(s *step) frame.Style {
	if s == p.route.chosen {
		return p.c.Strong.With(frame.Underline)
	}
	switch s.status {
	case done:
		return p.hue(cmp.Or(s.pipe, s.box)).Text
	case active:
		return p.c.Strong
	case failed:
		return p.c.Fault.Text
	}
	return p.c.Dim
}

// stepLabel writes a step's letter and, if there is space, the step's name. A name written on a border is followed by a
// space.
func (p *painter) stepLabel(w *rowWriter, s *step, onBorder bool) {
	name := " " + stepName(p.in, s)
	if onBorder {
		name += " "
	}
	p.badge(w, s, true)
	w.put(p.nameStyle(s), name)
}

// drawHeader draws the member's name and role and the route's title. If there is no room for the step list, it also
// draws a one-row summary of the steps.
func (p *painter) drawHeader() {
	role, hue := p.in.RoleLabel(p.m)
	w := p.row(p.header, 0)
	if p.boxes[boxApply].Empty() && p.header.W >= minWidth {
		omitted := p.in.T("view.member.omitted", "n", i18n.Number(len(middleBoxes)))
		w.end -= frame.Width(omitted) + 1
		p.f.Text(w.end+1, w.y, p.c.Dim, omitted)
	}
	w.put(hue.Solid, " "+api.MemberName(p.m.ID)+" ")
	name := frame.Rect{X: p.header.X, Y: w.y, W: w.x - p.header.X, H: 1}
	p.in.AddTarget(p.f, name, view.Selection{Kind: view.Member, Member: p.m.ID})
	w.gap(1).put(hue.Text.With(frame.Bold), role).gap(2)
	if p.m.Up {
		x := w.x
		p.field(w, p.in.T("view.member.term"), p.c.Text, i18n.Number(p.m.Raft.Term))
		p.in.AddArea(frame.Rect{X: x, Y: w.y, W: w.x - x, H: 1}, cue.PartTerm, p.m.ID)
	}
	if fault := i18n.DiskLabel(p.in.Lang, p.m); fault != "" {
		w.put(p.c.Fault.Text, "△ "+fault).gap(2)
	}
	switch {
	case !p.list.Empty():
		p.drawTitle(w.gap(max(0, p.left+2-(w.x-p.header.X))), w.room())
	case !p.strip.Empty():
		p.drawTitle(w, w.room())
		p.drawStrip(p.row(p.strip, 0))
	case p.route.lossReport:
		p.drawTitle(w, w.room())
	default:
		p.drawTitle(w, max(12, w.room()-2*len(p.route.steps)-18))
		p.drawStrip(w.gap(1))
	}
}

// drawTitle draws the route's title in at most width cells.
func (p *painter) drawTitle(w *rowWriter, width int) {
	r, style, x := p.route, p.c.Strong, w.x
	width = min(width, w.room())
	title := view.ShortenValue(r.title, width)
	if r.op != nil {
		title = view.RequestLabel(&r.op.Request, width)
	}
	if r.idle {
		style = p.c.Dim
	} else if r.lossReport {
		style = p.c.Fault.Text
	}
	w.put(style, title)
	if r.op != nil {
		p.selectable(frame.Rect{X: x, Y: w.y, W: w.x - x, H: 1}, view.Selection{Kind: view.Request, Op: r.op.ID})
	}
}

// drawStrip draws a one-row summary of the route: the letters of all steps, and the name of the current step.
func (p *painter) drawStrip(w *rowWriter) {
	if p.route.lossReport {
		return
	}
	current, name := p.route.current(), ""
	if current != nil {
		name = " " + stepName(p.in, current) + " "
	}
	spaced := 2*len(p.route.steps)+frame.Width(name) <= w.room()
	for i := range p.route.steps {
		s := &p.route.steps[i]
		if s == current {
			style := p.c.Motion.Solid
			if s.status == failed {
				style = p.c.Fault.Solid
			}
			letter := " " + string(s.letter)
			w.put(style, fitting(w.room()-(len(p.route.steps)-i-1), letter+name, string(s.letter)))
		} else {
			p.badge(w, s, false)
		}
		if spaced {
			w.gap(1)
		}
	}
}

// drawList lists the steps with the time from the start of the route to the end of each.
func (p *painter) drawList() {
	r := p.route
	if p.list.Empty() {
		return
	}
	if r.lossReport {
		p.drawLossReport()
		return
	}
	p.row(p.list, 0).put(p.c.Text.With(frame.Bold), p.in.T("view.member.steps"))
	if r.start != 0 {
		p.f.Text(p.list.Right()-2, p.list.Y, p.c.Dim, "ms")
	}
	steps := r.steps
	for i := range steps {
		s, w := &steps[i], p.row(p.list, 1+i)
		if w.y == p.list.Bottom()-1 && i < len(steps)-1 {
			w.put(p.c.Dim, plus(int64(len(steps)-i)))
			break
		}
		p.stepLabel(w, s, false)
		mark, style := [...]string{done: "✓", active: "◀", failed: "✗"}[s.status], p.nameStyle(s)
		if s.status == done {
			style = p.c.Dim
			if s.at >= r.start && r.start != 0 {
				mark = fitting(p.list.Right()-w.x-1, milliseconds(s.at-r.start), mark)
			}
		}
		if x := p.list.Right() - frame.Width(mark); x > w.x && i+1 < p.list.H {
			p.f.Text(x, w.y, style, mark)
		}
	}
}

func milliseconds(t clock.Time) string {
	decimals := 1
	if t >= 100*clock.Millisecond {
		decimals = 0
	}
	return strconv.FormatFloat(float64(t)/float64(clock.Millisecond), 'f', decimals, 64)
}

// drawLossReport lists the state that a stopped member lost and kept.
func (p *painter) drawLossReport() {
	y, last := 0, unused
	for i := range p.route.steps {
		s := &p.route.steps[i]
		heading, mark, style := p.in.T("view.member.kept"), " ✓ ", p.c.Committed.Text
		if s.status == failed {
			heading, mark, style = p.in.T("view.member.lost"), " ✗ ", p.c.Fault.Text
		}
		if s.status != last {
			y += min(i, 1)
			p.row(p.list, y).put(style.With(frame.Bold), heading)
			y, last = y+1, s.status
		}
		p.row(p.list, y).put(style, mark).put(p.c.Text, stepName(p.in, s))
		y++
	}
}

// drawCaption explains the current step.
func (p *painter) drawCaption() {
	if p.caption.Empty() {
		return
	}
	r, s, style := p.caption, p.route.current(), p.c.Dim
	if p.route.lossReport {
		style = p.c.Text
	} else if s != nil {
		p.row(r, 0).put(p.nameStyle(s), string(s.letter)+":")
		r.X, r.W, style = r.X+3, r.W-3, p.c.Text
	}
	p.f.TextWrap(r, style, cmp.Or(explanation(p.in, p.route, s), downText(p.in, p.m, p.wal)))
}
