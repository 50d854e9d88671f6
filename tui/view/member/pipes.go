package member

import (
	"cmp"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

type point struct{ x, y int }

var dashed = frame.Border{
	Horizontal: '╌', Vertical: '╎', TopLeft: '╭', TopRight: '╮', BottomLeft: '╰', BottomRight: '╯',
}

// stroke returns the line style of an arrow between boxes: thin if the arrow is not on the highlighted route, dashed if
// its step is pending, and heavy once its step has begun.
func (p *painter) stroke(of part, s status) (frame.Style, frame.Border) {
	switch s {
	case ahead:
		return p.c.Dim, dashed
	case done:
		return p.hue(of).Text, frame.Heavy
	case active:
		return p.c.Motion.Text.With(frame.Bold), frame.Heavy
	case failed:
		return p.c.Fault.Text, frame.Heavy
	}
	return p.c.Line, frame.Rounded
}

// line draws horizontal and vertical segments through the points.
func (p *painter) line(st frame.Style, b frame.Border, points ...point) {
	for i := 1; i < len(points); i++ {
		from, to := points[i-1], points[i]
		if from.y == to.y {
			p.f.HLine(min(from.x, to.x), from.y, max(from.x, to.x)-min(from.x, to.x)+1, st, b.Horizontal)
		} else {
			p.f.VLine(from.x, min(from.y, to.y), max(from.y, to.y)-min(from.y, to.y)+1, st, b.Vertical)
		}
	}
	for i := 1; i < len(points)-1; i++ {
		before, at, after := points[i-1], points[i], points[i+1]
		if before.y == after.y || before.x == after.x {
			continue
		}
		corners := [2]rune{b.TopLeft, b.TopRight}
		if min(before.y, after.y) < at.y {
			corners = [2]rune{b.BottomLeft, b.BottomRight}
		}
		if min(before.x, after.x) < at.x {
			corners[0] = corners[1]
		}
		p.f.Rune(at.x, at.y, st, corners[0])
	}
}

// pipe draws an arrow through the given points, styled according to the given status, with the arrowhead at the last
// point.
func (p *painter) pipe(of part, s status, head rune, points ...point) {
	st, b := p.stroke(of, s)
	p.line(st, b, points...)
	end := points[len(points)-1]
	p.f.Rune(end.x, end.y, st, head)
}

// unlit reports whether an arrow between boxes is omitted. Projector mode shows only the arrows on the highlighted
// route.
func (p *painter) unlit(of part) bool { return p.in.Projector && p.route.at(of) == nil }

// pipeLabel writes the label of an arrow in row y, right-aligned between the columns begin and end. If a step of the
// highlighted route uses the arrow, the label is that step's letter and name; otherwise the label is name.
func (p *painter) pipeLabel(of part, name string, begin, end, y int) {
	s := p.route.at(of)
	if s == nil {
		if name = fitting(end-begin, " "+name+" "); name != "  " {
			p.f.Text(end-frame.Width(name), y, p.c.Dim, name)
		}
		return
	}
	width := 3 + frame.Width(fitting(end-begin-3, " "+stepName(p.in, s)+" "))
	if width <= end-begin {
		p.stepLabel(&rowWriter{p.f, end - width, y, end}, s, true)
	}
}

// vertical draws the arrow between a box and the box below it, from row top to row bottom.
func (p *painter) vertical(of part, name string, box frame.Rect, top, bottom int, up bool) {
	if bottom < top || !p.in.Shows(of.layer()) || p.unlit(of) {
		return
	}
	x := box.Right() - 3 - box.W/8
	if up {
		p.pipe(of, p.route.statusAt(of), '▲', point{x, bottom}, point{x, top})
	} else {
		p.pipe(of, p.route.statusAt(of), '▼', point{x, top}, point{x, bottom})
	}
	p.pipeLabel(of, name, box.X, x, top)
}

// drawVerticals draws the vertical arrows in the diagram's left and right columns, and the line that separates memory
// from disk.
func (p *painter) drawVerticals() {
	in, b := p.in, &p.boxes
	between := func(of part, name string, upper, lower part, up bool) {
		p.vertical(of, name, b[upper], b[upper].Bottom(), b[lower].Y-1, up)
	}
	p.drawDivider()
	between(pipePropose, in.T("view.member.step.propose"), boxAPI, boxRaft, false)
	if !p.lessorReplacesWatchers() {
		between(pipeNotify, in.T("view.member.step.notify"), boxWatch, boxIndex, true)
	}
	between(pipeBuffer, "", boxIndex, boxBuffer, false)
	between(pipeBatch, in.T("view.member.step.batch"), boxBuffer, boxBolt, false)
	if s := p.route.statusAt(pipeLoad); s != unused {
		between(pipeLoad, "", boxCache, boxWAL, true)
		if x := b[boxRaft].Right() - 3 - b[boxRaft].W/8; p.gapY > 0 {
			p.pipe(pipeLoad, s, '▲', point{x, b[boxCache].Y - 1}, point{x, b[boxRaft].Bottom()})
		}
		return
	}
	between(pipeWrite, in.T("view.member.step.write"), boxRaft, boxCache, false)
	between(pipeFsync, in.T("view.member.step.fsync"), boxCache, boxWAL, false)
}

func (p *painter) drawDivider() {
	if !p.in.Shows(view.WAL) && !p.in.Shows(view.MVCC) {
		return
	}
	style, x := p.c.Dim, p.boxes[boxAPI].X
	if p.m.DownReason == state.DownPowerOff {
		style = p.c.Fault.Text
	}
	p.f.HLine(x, p.divider, p.bounds.Right()-x, style, '═')
	from, to := p.boxes[boxWAL].Right(), p.boxes[boxBolt].X-2
	memory, disk := p.in.T("view.member.memory"), p.in.T("view.member.disk")
	text := fitting(to-from, " ↑ "+memory+"  ↓ "+disk+" ", " ↑"+memory+" ↓"+disk+" ", "↑"+memory+" ↓"+disk)
	p.f.Text(from+(to-from-frame.Width(text)+1)/2, p.divider, p.c.Text.With(frame.Bold), text)
}

// drawCrossings draws the arrows between the diagram's left and right columns.
func (p *painter) drawCrossings() {
	raft, apply, index := p.boxes[boxRaft], p.boxes[boxApply], p.boxes[boxIndex]
	y := raft.Y + 1
	if raft.H >= 6 {
		y++
	}
	if apply.Empty() {
		p.horizontal(cmp.Or(p.reached(pipeMVCC), pipeApply), raft.Right(), index.X-1, y)
	} else {
		p.horizontal(pipeApply, raft.Right(), apply.X-1, y)
		p.horizontal(pipeMVCC, apply.Right(), index.X-1, y)
		p.drawResult()
	}
	if !p.in.Shows(view.MVCC) {
		return
	}
	p.drawRange()
	if s := p.route.at(pipeRebuild); s != nil {
		x, from, to := index.X-2, p.boxes[boxBolt].Y+1, p.inside(boxIndex).Bottom()-1
		p.pipe(pipeRebuild, s.status, '▶', point{x + 1, from}, point{x, from}, point{x, to}, point{x + 1, to})
		if y := p.divider - 1; y >= p.boxes[boxLessor].Bottom() && y > to {
			p.pipeLabel(pipeRebuild, "", raft.Right(), x, y)
		}
	}
}

// reached returns the given box or arrow if the highlighted request has reached it, and noPart otherwise.
func (p *painter) reached(of part) part {
	if p.route.statusAt(of) > ahead {
		return of
	}
	return noPart
}

// horizontal draws a short left-to-right arrow and, below the arrow, the letter of the step that uses it.
func (p *painter) horizontal(of part, from, to, y int) {
	if !p.in.Shows(of.layer()) {
		return
	}
	p.pipe(of, p.route.statusAt(of), '▶', point{from, y}, point{to, y})
	if s := p.route.at(of); s != nil && y+1 < p.boxes[boxRaft].Bottom() {
		p.badge(&rowWriter{p.f, from + (to-from-2)/2, y + 1, to + 1}, s, true)
	}
}

// drawResult draws the arrows from the apply loop up to the API layer and down to the lessor.
func (p *painter) drawResult() {
	api, apply := p.inside(boxAPI), p.boxes[boxApply]
	x, y := apply.X+apply.W*2/3, api.Bottom()-1
	s := p.route.statusAt(pipeResult)
	if s == unused && p.route.at(pipeApply) != nil && p.route.at(pipeRespond) != nil {
		s = min(p.route.statusAt(pipeRespond), done)
	}
	if s != unused || !p.in.Projector {
		p.pipe(pipeResult, s, '◀', point{x, apply.Y - 1}, point{x, y}, point{p.boxes[boxAPI].Right(), y})
	}
	if y < apply.Y-1 && !p.unlit(pipeResult) {
		p.pipeLabel(pipeResult, p.in.T("view.member.result"), p.boxes[boxAPI].Right(), x, apply.Y-1)
	}
	if lessor := p.boxes[boxLessor]; !apply.Empty() && lessor.Y > apply.Bottom() && lessor.H >= 2 && !p.unlit(pipeLease) {
		p.pipe(pipeLease, p.route.statusAt(pipeLease), '▼', point{x + 2, apply.Bottom()})
		p.pipeLabel(pipeLease, "", apply.X-p.gapX, x+2, apply.Bottom())
	}
}

// drawRange draws the arrow from the API layer to treeIndex, by which reads bypass Raft and the WAL.
func (p *painter) drawRange() {
	api, index := p.boxes[boxAPI], p.boxes[boxIndex]
	x, y, end := index.X-2, api.Y+1, index.Y+1
	if cramped := p.inside(boxAPI).H < 2 || p.boxes[boxApply].Empty(); (cramped || p.in.Projector) &&
		p.route.at(pipeRange) == nil {
		return
	}
	if p.inside(boxAPI).H < 2 {
		y = api.Y
	}
	if p.boxes[boxRaft].H < 6 {
		end = index.Y
	}
	p.pipe(pipeRange, p.route.statusAt(pipeRange), '▶',
		point{api.Right(), y}, point{x, y}, point{x, end}, point{x + 1, end})
	p.pipeLabel(pipeRange, p.in.T("view.member.step.range"), api.Right()+1, x-1, api.Y)
}

// drawClient draws the client that sent the highlighted request, with the arrows for the request and the response.
func (p *painter) drawClient() {
	if p.left == 0 {
		return
	}
	op, box, rows := p.route.op, p.boxes[boxAPI], p.inside(boxAPI)
	name, style := p.in.T("view.member.client"), p.c.Dim
	if op != nil {
		name, style = p.in.ClientName(op.Client()), p.c.Text.With(frame.Bold)
	}
	from := p.bounds.X + 3
	if p.left >= 20 {
		from += 5
		p.f.Box(frame.Rect{X: p.bounds.X, Y: box.Y, W: 8, H: max(box.H, 3)}, p.c.Line, frame.Rounded, "", p.c.Line)
		if p.route.at(pipeRequest) != nil {
			title := frame.Rect{X: p.bounds.X + 1, Y: box.Y, W: 6, H: 1}
			p.f.TextIn(title, frame.Center, p.c.Text.With(frame.Bold), p.in.T("view.member.start"))
		}
		p.f.TextIn(frame.Rect{X: p.bounds.X + 1, Y: box.Y + max(box.H-1, 2)/2, W: 6, H: 1}, frame.Center, style, name)
	} else if op != nil {
		p.f.TextIn(frame.Rect{X: p.bounds.X, Y: rows.Y, W: 3, H: 1}, frame.Left, style, name)
	}
	if rows.H > 1 || p.reached(pipeRespond) == noPart {
		p.clientPipe(pipeRequest, point{from, rows.Y}, point{box.X - 1, rows.Y}, rows.Y-1)
	}
	if y := rows.Bottom() - 1; rows.H > 1 || p.reached(pipeRespond) != noPart {
		p.clientPipe(pipeRespond, point{box.X - 1, y}, point{from, y}, y+1)
	}
}

func (p *painter) clientPipe(of part, from, to point, labelRow int) {
	head, text := '▶', ""
	if p.route.op != nil {
		text = api.RequestName(p.route.op.Body)
	}
	if of == pipeRespond {
		head, text = '◀', p.responseText()
	}
	p.pipe(of, p.route.statusAt(of), head, from, to)
	if s := p.route.at(of); s != nil {
		p.stepLabel(&rowWriter{p.f, min(from.x, to.x), labelRow, max(from.x, to.x) + 1}, s, false)
	}
	switch c := clientMessage(p.in.View, p.m.ID, p.route.op, of == pipeRespond); {
	case p.route.statusAt(of) == ahead:
	case c != nil:
		p.chip(from, to, p.fraction(c.SentAt, c.ArriveAt), p.c.Motion.Solid, text)
	case p.route.statusAt(of) == active:
		p.chip(from, to, p.route.at(of).phase, p.c.Motion.Solid, text)
	case of == pipeRespond && p.route.statusAt(of) == failed:
		p.chip(from, to, 1, p.c.Fault.Solid, p.in.T("view.member.step.error"))
	case of == pipeRespond && p.route.statusAt(of) == done:
		p.chip(from, to, 1, p.c.Committed.Soft, text)
	}
}

// responseText returns a short description of the response to the highlighted request.
func (p *painter) responseText() string {
	switch r := p.route; {
	case r.err != "":
		return p.in.T("view.member.step.error")
	case r.at(pipeRange) != nil && r.revision != 0 && p.m.LastRead.Op == r.op.ID && len(p.m.LastRead.KVs) == 1:
		return view.ShortenValue(p.m.LastRead.KVs[0].Value, 10)
	case r.at(pipeMVCC) != nil && r.revision != 0:
		return "OK rev " + i18n.Number(r.revision)
	case r.op != nil && r.op.State == api.OpDone, r.statusAt(pipeApply) >= done:
		return "OK"
	}
	return "●"
}

// drawDelivery draws the arrow that carries watch events from the watchers to a client. The arrow runs above the boxes.
func (p *painter) drawDelivery() {
	if p.lane < 0 || !p.in.Shows(view.Watch) || p.route.watch == nil {
		return
	}
	op, box := p.route.watch, p.boxes[boxWatch]
	w := &rowWriter{p.f, p.bounds.X + min(p.left/7, 3), p.lane, p.bounds.X + p.left}
	w.put(p.c.Watch.Text.With(frame.Bold), view.ShortenValue(p.in.ClientName(op.Client()), 6)).gap(1)
	from, to := point{box.X - 2, p.lane}, point{w.x, p.lane}
	corner := point{box.Right() - 3, p.lane}
	p.pipe(pipeDeliver, p.route.statusAt(pipeDeliver), '◀', corner, to)
	style, border := p.stroke(pipeDeliver, p.route.statusAt(pipeDeliver))
	p.f.Rune(corner.x, corner.y, style, border.TopRight)
	p.pipeLabel(pipeDeliver, "", from.x, corner.x-1, p.lane)
	text := "●"
	if p.route.revision != 0 {
		text = view.ShortenKey(p.route.key, 24) + " rev " + i18n.Number(p.route.revision)
	}
	switch c, s := clientMessage(p.in.View, p.m.ID, op, true), p.route.at(pipeDeliver); {
	case s == nil || s.status == ahead:
	case c != nil:
		p.chip(from, to, p.fraction(c.SentAt, c.ArriveAt), p.c.Motion.Solid, text)
	case p.route.revision == 0 || op.Rev < p.route.revision: // the watch event is still queued
	case s.status == active:
		p.chip(from, to, s.phase, p.c.Motion.Solid, text)
	default:
		p.chip(from, to, 1, p.c.Watch.Soft, text)
	}
}

// fraction returns the progress of an in-flight message, from 0 to 1.
func (p *painter) fraction(sent, arrives clock.Time) float64 {
	if p.in.ReducedMotion || arrives <= sent {
		return 0.5
	}
	return min(max(float64(p.in.Now-sent)/float64(arrives-sent), 0), 1)
}

// chip draws a message's label on the horizontal arrow between the columns from and to, and returns the label's area.
func (p *painter) chip(from, to point, fraction float64, st frame.Style, text string) frame.Rect {
	left, room := min(from.x, to.x)+1, max(from.x, to.x)-min(from.x, to.x)-1
	text = fitting(room, " "+text+" ", text, "●")
	if to.x < from.x {
		fraction = 1 - fraction
	}
	width := frame.Width(text)
	x := left + int(fraction*float64(room-width)+0.5)
	p.f.Text(x, from.y, st, text)
	return frame.Rect{X: x, Y: from.y, W: width, H: 1}
}
