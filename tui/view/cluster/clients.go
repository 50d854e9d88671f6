package cluster

import (
	"cmp"
	"math"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// outcomeLinger is how long a request's outcome stays visible, in multiples of the network latency.
const outcomeLinger = 25

// isOpen reports whether the client operation o is still in progress: pending, or an active lock or election request.
func isOpen(o *api.Op) bool {
	return o.State == api.OpPending || o.Contender != nil && o.Contender.Active()
}

func isRecent(o *api.Op, v *state.View, now clock.Time) bool {
	return now-o.ReturnTime <= outcomeLinger*latency(v)
}

// outcome returns a symbol and a text for the state of a request as its client sees it.
func (p *painter) outcome(o *api.Op, width int) (symbol string, text span) {
	good, bad := bold(p.c.Committed.Text), bold(p.c.Fault.Text)
	switch {
	case o.HoldsLock():
		return "✓", span{p.in.T("view.cluster.client.holds"), good}
	case o.Kind() == opcode.ClientWatch && o.State == api.OpPending:
		return "●", p.lastSeen(o, width)
	case o.IsStreaming() && o.State == api.OpPending:
		return "●", span{p.in.T("view.cluster.client.renews"), p.c.Dim}
	case isOpen(o):
		return "…", span{p.in.T("view.cluster.client.waits"), p.c.Strong}
	case o.NoResponse():
		return "?", span{p.in.T("view.cluster.client.unknown"), bold(p.c.Candidate.Text)}
	case o.State == api.OpFailed:
		return "✗", span{p.in.T("view.cluster.client.failed"), bad}
	case o.Contender != nil && o.Contender.State == api.LockLost:
		return "✗", span{p.in.T("view.cluster.client.lost"), bad}
	case o.Contender != nil:
		return "✓", span{p.in.T("view.cluster.client.released"), p.c.Dim}
	case o.Txn != nil && o.Txn.FailedCompare != nil:
		return "✗", span{p.in.T("view.cluster.client.unmet"), bold(p.c.Candidate.Text)}
	case !o.IsGet():
		return "✓", span{"OK", good}
	case o.Count == 1 && len(o.KVs) == 1:
		return "✓", span{view.KeyValue(o.KVs[0].Key, o.KVs[0].Value, width), good}
	}
	return "✓", span{p.in.T("view.cluster.client.keys", "n", number(o.Count)), good}
}

// overwriteNote returns a note for a pending request whose log index was committed with a different entry, or "".
func (p *painter) overwriteNote(o *api.Op) string {
	v := p.in.View
	if o.State != api.OpPending || o.Index == 0 || o.Index > p.logs.committed ||
		v.Committed(&raft.Entry{Term: o.Term, Index: o.Index}) {
		return ""
	}
	for _, m := range v.Members {
		if e, ok := m.Raft.Entry(o.Index); ok && e.Term == o.Term && hasLog(m) {
			return p.in.T("view.cluster.client.doomed")
		}
	}
	return p.in.T("view.cluster.client.truncated", "index", index(o.Index))
}

// shownRequests returns the requests that are drawn beside the members.
func (p *painter) shownRequests() (ops []*api.Op) {
	for _, o := range p.latest {
		followed := p.subject.request != nil && o.ID == p.subject.request.ID
		if followed || isOpen(o) || isRecent(o, p.in.View, p.in.Now) || p.isPaused(o.Client()) {
			ops = append(ops, o)
		}
	}
	return ops
}

func (p *painter) isPaused(client int) bool {
	return slices.ContainsFunc(p.in.View.Clients, func(c *state.ClientView) bool { return c.ID == client && c.Paused })
}

// endpoint returns the member that serves a request, or raft.None.
func (p *painter) endpoint(o *api.Op) raft.ID {
	id := o.Via
	for _, c := range p.in.View.Clients {
		if c.ID == o.Client() && (id == raft.None || o.Contender != nil) {
			id = c.Endpoint
		}
	}
	if p.in.View.Member(uint64(id)) == nil {
		return raft.None
	}
	return id
}

func (w *network) drawClients(ops []*api.Op) {
	w.avoidWalls = true
	defer func() { w.avoidWalls = false }()
	for i, o := range ops {
		via := w.endpoint(o)
		if via == raft.None || i >= maxChips || !w.drawClient(o, w.cards[via-1]) {
			w.omitted, w.omittedClients = w.omitted+1, w.omittedClients+1
		}
	}
}

// ringWatches returns the watches to draw next to the members in the network diagram. It returns nil if the table below
// the diagram shows the watches instead.
func (w *network) ringWatches() []*api.Op {
	if w.watchColumn || !w.in.Shows(view.Watch) || w.in.Projector && w.in.Situation.Kind != explain.WatchEvent {
		return nil
	}
	return slices.Concat(w.watches[:]...)
}

// clientLabels returns alternative labels for a request and its outcome, longest first.
func (w *network) clientLabels(o *api.Op, width int) [][][]span {
	who := span{w.in.ClientName(o.Client()) + " ", bold(w.c.Text)}
	if w.isPaused(o.Client()) {
		who = span{who.text + w.in.T("view.role.paused") + " ", bold(w.c.Fault.Text)}
	}
	symbol, outcome := w.outcome(o, width-2)
	if symbol == "✓" || symbol == "✗" {
		outcome.text = symbol + " " + outcome.text
	}
	labels := [][][]span{
		{{who, {view.RequestLabel(&o.Request, width-3), w.c.Text}}, {outcome}},
		{{who, outcome}},
		{{who, {symbol, outcome.style}}},
	}
	if note := (span{w.overwriteNote(o), w.c.Fault.Text}); note.text != "" && w.in.Shows(view.Log) {
		labels = slices.Insert(labels, 1, [][]span{{who, outcome}, {note}})
		if w.area.H >= 12 && !w.in.Projector {
			return slices.Insert(labels, 0, [][]span{labels[0][0], {outcome}, {note}})
		}
	}
	if w.area.H < 12 || w.in.Projector {
		return labels[1:]
	}
	return labels
}

// drawClient draws a request and its outcome next to a card, with a pointer to the card.
func (w *network) drawClient(o *api.Op, card frame.Rect) bool {
	for _, lines := range w.clientLabels(o, max(card.W, 16, w.area.W/4)) {
		width := 0
		for _, line := range lines {
			width = max(width, spansWidth(line))
		}
		r, pointer, ok := w.claimBeside(card, width+2, len(lines))
		if !ok {
			continue
		}
		w.f.Clear(r, frame.Style{})
		text, at := indent(r, 2), frame.Rect{X: r.X, Y: r.Y, W: 1, H: 1}
		switch pointer {
		case "▶":
			text.X, at.X = r.X, r.Right()-1
		case "▼":
			at.Y = r.Bottom() - 1
		}
		w.line(at, span{pointer, w.c.Dim})
		for i, line := range lines {
			w.line(text.Row(i), line...)
		}
		w.selectable(r, view.Selection{Kind: view.Request, Op: o.ID})
		return true
	}
	return false
}

func spansWidth(spans []span) (width int) {
	for _, s := range spans {
		width += frame.Width(s.text)
	}
	return width
}

// claimBeside reserves an area next to a card, as far from the links as possible. It returns the area, an arrow that
// points to the card, and whether it found space.
func (w *network) claimBeside(card frame.Rect, width, height int) (frame.Rect, string, bool) {
	type place struct {
		frame.Rect
		pointer string
	}
	x, y, hub := card.X+1, card.Y+(card.H-height)/2, w.hub()
	if centerOf(card).x > hub.x {
		x = max(x, card.Right()-width) // align with the card's outer edge, away from the links
	}
	x = max(w.area.X, min(x, w.area.Right()-width))
	var places []place
	for _, row := range [...]int{0, height} { // the second round stacks a client on an earlier one
		next := []place{
			{frame.Rect{X: x, Y: card.Y - height - row, W: width, H: height}, "▼"},
			{frame.Rect{X: x, Y: card.Bottom() + row, W: width, H: height}, "▲"},
			{frame.Rect{X: card.Right() + 1, Y: y + row, W: width, H: height}, "◀"},
			{frame.Rect{X: card.X - width - 1, Y: y + row, W: width, H: height}, "▶"},
		}
		distance := func(p place) float64 {
			c := centerOf(p.Rect)
			return math.Hypot((c.x-hub.x)/float64(w.area.W), (c.y-hub.y)/float64(w.area.H))
		}
		slices.SortStableFunc(next, func(a, b place) int { return cmp.Compare(distance(b), distance(a)) })
		places = append(places, next...)
	}
	for _, p := range places {
		if w.isNearest(card, p.Rect) && w.claim(p.Rect) {
			return p.Rect, p.pointer, true
		}
	}
	return frame.Rect{}, "", false
}

// isNearest reports whether a label at r is at least as close to the given card as to any other member's card.
func (w *network) isNearest(card, r frame.Rect) bool {
	gap := func(c frame.Rect) int {
		return max(0, c.X-r.Right(), r.X-c.Right()) + 2*max(0, c.Y-r.Bottom(), r.Y-c.Bottom())
	}
	return !slices.ContainsFunc(w.cards[:w.n], func(other frame.Rect) bool { return gap(other) < gap(card) })
}
