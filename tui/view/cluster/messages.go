package cluster

import (
	"cmp"
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// maxChips is the maximum number of in-flight messages drawn in one frame. It bounds the drawing time when a held or
// slow link has collected hundreds of messages.
const maxChips = 32

// bundle is a message together with the number of later messages of the same type held on the same link.
type bundle struct {
	*transport.InFlight
	chip
	more int
}

// recentLosses returns the messages lost within the last half network latency, so that a loss is still visible if the
// simulation pauses just after it.
func recentLosses(in *view.Input) (lost []transport.InFlight) {
	const lookBack = 200 // events
	since := in.View.At - latency(in.View)/2
	for id := in.Pos; in.Event != nil && id > 0 && in.Pos-id < lookBack; id-- {
		e := in.Event(id)
		if e == nil || e.At < since {
			break
		}
		if e.Kind == event.Lost && e.Msg != nil && (!e.Msg.Routine || id == in.Pos) {
			lost = append(lost, transport.InFlight{Message: e.Msg, DeliverAt: e.At, Lost: e.Note.Code != event.ReceiverDown})
		}
	}
	return lost
}

// hides reports whether projector mode omits a message. It omits heartbeat responses, which would be unlabeled dots,
// and heartbeats from or to a member that is down, which would suggest that the member is still running.
func (w *network) hides(f *transport.InFlight) bool {
	members := w.in.View.Members
	return w.in.Projector && !f.Held && w.chipOf(f.Message).rank == idle &&
		(f.Type == raft.MsgHeartbeatResp || !members[f.From-1].Up || !members[f.To-1].Up)
}

// bundles returns the messages to draw, sorted by rank so that important messages are placed first.
func (w *network) bundles() (list []bundle) {
	flights := slices.Concat(w.in.View.InFlight, w.lost)
	for i := range flights {
		f := &flights[i]
		if int(max(f.From, f.To)) > w.n || f.From == f.To || w.hides(f) {
			continue
		}
		at := slices.IndexFunc(list, func(b bundle) bool {
			return b.Held == f.Held && b.From == f.From && b.To == f.To && b.Type == f.Type &&
				(f.Held || b.Index == f.Index && b.Reject == f.Reject && b.Type == raft.MsgAppResp)
		})
		if at >= 0 && f.Held {
			list[at].more++
			continue
		}
		if len(list) == maxChips {
			w.omitted++
			continue
		}
		b := bundle{InFlight: f, chip: w.chipOf(f.Message)}
		switch {
		case f.Held || w.in.Selection == messageSelection(f.Message):
			b.rank = major
		case at >= 0:
			b.rank = minor // a duplicate acknowledgment
		}
		list = append(list, b)
	}
	slices.SortStableFunc(list, func(a, b bundle) int { return cmp.Compare(a.rank, b.rank) })
	return list
}

// drawMessages draws the in-flight messages. Only the messages with the highest display priority get labels; the others
// are drawn as dots.
func (w *network) drawMessages() {
	list, roomy := w.bundles(), w.area.H >= 14 && w.area.W >= 56
	for i := range list {
		b := &list[i]
		var labels []string
		switch spelled := slices.ContainsFunc(list[:i], w.explains(b)); {
		case b.rank > list[0].rank:
		case b.rank == idle:
			if roomy && b.Type == raft.MsgHeartbeat && int(b.To-1) == (int(b.From-1)+w.n/2)%w.n {
				labels = []string{b.short + " " + b.long} // label one heartbeat to explain the symbol
			}
		case spelled && b.rank == minor:
		case spelled && w.in.Projector: // one label explains all messages of a kind
		case spelled && !roomy:
			labels = []string{b.short}
		default:
			labels = []string{b.long, b.short}
		}
		if w.in.Projector && b.rank == minor && list[0].rank == major {
			continue // repeated acknowledgments and late votes decide nothing
		}
		if !w.avoidingWalls(func() bool { return w.drawMessage(b, labels) }) {
			w.omitted += 1 + b.more
		}
	}
}

// explains returns a function that reports whether the label of another message also explains b. On a projector, a
// message that will be lost does not explain those that arrive.
func (w *network) explains(b *bundle) func(bundle) bool {
	return func(o bundle) bool {
		return o.long == b.long && (!w.in.Projector || w.isDoomed(o.InFlight) == w.isDoomed(b.InFlight))
	}
}

// drawMessage draws a message on its link, using the first of the alternative labels that fits, or else a single
// symbol.
func (w *network) drawMessage(b *bundle, labels []string) bool {
	s := w.link(b.From, b.To)
	progress, end := w.progress(b.InFlight), w.endOfFlight(b.InFlight, s)
	mark, style, count := s.arrow(), b.style, ""
	dot := span{mark, style}
	switch {
	case b.Held:
		mark, style = "║", w.c.Candidate.Soft
		if dot = (span{mark, style}); b.more > 0 {
			count = " ×" + number(b.more+1)
		}
	case end < 1 && (progress >= end || b.Lost && b.rank != idle):
		mark, style, w.losing = "✕", bold(w.c.Fault.Soft), true
		dot = span{" ✕ ", style}
	case b.Type == raft.MsgHeartbeat && b.rank == idle && w.in.Projector:
		dot = span{" " + b.short + " ", w.c.Leader.Solid}
	case b.Type == raft.MsgHeartbeat && b.rank == idle:
		dot = span{b.short, w.c.Leader.Text}
	case b.rank != major:
		dot = span{"•", w.c.Follower.Text}
	case w.in.Projector:
		dot = span{" " + mark + " ", style}
	}
	looks := make([]span, 0, 3)
	for _, label := range labels {
		looks = append(looks, span{withMark(label+count, mark, s), style})
	}
	for _, look := range append(looks, dot) {
		width := frame.Width(look.text)
		margin := w.clearance(s, width)
		if r, ok := w.claimOn(s, min(margin+progress*(1-2*margin), end), end, width); ok {
			w.pill(r, look.style, look.text)
			w.selectable(r, messageSelection(b.Message))
			return true
		}
	}
	return false
}

func messageSelection(m *transport.Message) view.Selection {
	return view.Selection{Kind: view.Message, Message: m.ID, Event: m.SendEvent}
}

// withMark adds the symbol mark to a message's label. An arrow is placed on the side that faces the receiver; any other
// symbol is placed before the label.
func withMark(label, mark string, s segment) string {
	if mark == s.arrow() && s.to.x >= s.from.x {
		return " " + label + " " + mark + " "
	}
	return " " + mark + " " + label + " "
}

// progress returns the progress of an in-flight message, from 0 to 1.
func (w *network) progress(f *transport.InFlight) float64 {
	switch {
	case f.Held:
		return 0.1
	case w.in.ReducedMotion && w.isDoomed(f):
		return 1
	case w.in.ReducedMotion || f.DeliverAt <= f.SentAt:
		return 0.5
	}
	return min(1, max(0, float64(w.in.Now-f.SentAt)/float64(f.DeliverAt-f.SentAt)))
}

func (w *network) isDoomed(f *transport.InFlight) bool {
	return f.Lost || !w.in.View.Members[f.To-1].Up
}

// endOfFlight returns how far a message travels along its link, as a fraction of the link's length: 1 if the message
// arrives, and less if it is lost on the way.
func (w *network) endOfFlight(f *transport.InFlight, s segment) float64 {
	switch {
	case !w.isDoomed(f):
		return 1
	case !f.Lost:
		return 0.7
	case w.partition.separates(f.From, f.To):
		return w.wallAt(s)
	}
	return 0.5
}
