package cluster

import (
	"slices"

	"etcdscope/cluster/transport"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// maxChips bounds the work for a frame when a held or slow link has collected hundreds of messages.
const maxChips = 32

// chip is the label of a message in flight.
type chip struct {
	long, short string
	style       frame.Style
}

// bundle is a message and the number of later ones of its type that are held on the same link.
type bundle struct {
	*transport.InFlight
	more int
}

// isIdle reports whether m is a heartbeat, or the response to one, that serves no read.
func isIdle(m *transport.Message) bool {
	return (m.Type == raft.MsgHeartbeat || m.Type == raft.MsgHeartbeatResp) && m.Context == 0
}

func (w *network) drawMessages() {
	var bundles []bundle
	flights := w.in.View.InFlight
	for _, idle := range [...]bool{false, true} { // heartbeats take the space that is left
		for i := range flights {
			f := &flights[i]
			if isIdle(f.Message) != idle || int(max(f.From, f.To)) > w.n || f.From == f.To {
				continue
			}
			at := slices.IndexFunc(bundles, func(b bundle) bool {
				return f.Held && b.Held && b.From == f.From && b.To == f.To && b.Type == f.Type
			})
			switch {
			case at >= 0:
				bundles[at].more++
			case len(bundles) < maxChips:
				bundles = append(bundles, bundle{InFlight: f})
			default:
				w.omitted++
			}
		}
	}
	for _, b := range bundles {
		if !w.drawMessage(b) {
			w.omitted += 1 + b.more
		}
	}
}

// drawMessage draws the longest label of a message for which its link has space.
func (w *network) drawMessage(b bundle) bool {
	s, c := w.link(b.From, b.To), w.chipOf(b.Message)
	progress, end := w.progress(b.InFlight), w.endOfFlight(b.InFlight, s)
	mark := s.arrow()
	switch {
	case b.Held:
		mark, c.style = "║", w.c.Candidate.Soft
		if b.more > 0 {
			c.long, c.short = c.long+" ×"+number(b.more+1), c.short+" ×"+number(b.more+1)
		}
	case end < 1 && progress >= end:
		mark, c.style = "✕", bold(w.c.Fault.Soft)
	}
	texts := []string{withMark(c.long, mark, s), withMark(c.short, mark, s), mark}
	if isIdle(b.Message) && !b.Held {
		texts, c.style = []string{c.short}, frame.Style{FG: c.style.FG}
		if mark == "✕" {
			texts[0] = mark
		}
	}
	for _, text := range texts {
		width := frame.Width(text)
		margin := w.clearance(s, width)
		if r, ok := w.claimOn(s, min(margin+progress*(1-2*margin), end), width); ok {
			w.pill(r, c.style, text)
			w.selectable(r, messageSelection(b.Message))
			return true
		}
	}
	return false
}

func messageSelection(m *transport.Message) view.Selection {
	return view.Selection{Kind: view.Message, Message: m.ID, Event: m.SentBy}
}

// withMark puts an arrow at the end of a label that faces the receiver, and any other mark first.
func withMark(label, mark string, s segment) string {
	if mark == s.arrow() && s.to.x >= s.from.x {
		return " " + label + " " + mark + " "
	}
	return " " + mark + " " + label + " "
}

// progress returns the fraction of its flight that a message has covered.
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

// endOfFlight returns the fraction of its link at which a message is lost, or 1 if it arrives.
func (w *network) endOfFlight(f *transport.InFlight, s segment) float64 {
	switch {
	case !w.isDoomed(f):
		return 1
	case !f.Lost:
		return 0.7
	}
	end, crosses := 0.8, false
	for _, wall := range w.walls {
		if t, ok := s.crossing(wall); ok && w.partition.separates(f.From, f.To) {
			end, crosses = min(end, t), true
		}
	}
	if !crosses {
		return 0.5
	}
	return max(end, 0.15)
}

// chipOf labels a message. Only those that carry entries or ask for votes are bright.
func (p *painter) chipOf(m *transport.Message) chip {
	kind := view.MessageName(m.Type)
	switch m.Type {
	case raft.MsgApp:
		return p.appendChip(m)
	case raft.MsgAppResp:
		if m.Reject {
			return chip{p.in.T("view.cluster.msg.reject", "index", index(m.Index)), "✗" + index(m.Index), p.c.Fault.Solid}
		}
		c := chip{p.in.T("view.cluster.msg.ack", "index", index(m.Index)), "✓" + index(m.Index), p.c.WAL.Solid}
		if m.Index <= p.logs.committed {
			c.style = p.c.WAL.Soft
		}
		return c
	case raft.MsgVote, raft.MsgPreVote:
		return chip{kind + " " + shortTerm(m.Term), p.in.T("view.cluster.msg.vote-request"), p.c.Candidate.Solid}
	case raft.MsgVoteResp, raft.MsgPreVoteResp:
		return p.voteChip(m)
	case raft.MsgHeartbeat:
		if m.Context == 0 {
			return chip{kind, "♥", p.c.Leader.Soft}
		}
		return chip{p.in.T("view.cluster.msg.read-round"), "♥", p.c.Motion.Solid}
	case raft.MsgHeartbeatResp:
		if m.Context == 0 {
			return chip{p.in.T("view.cluster.msg.heartbeat-ack"), "•", p.c.Follower.Soft}
		}
		return chip{p.in.T("view.cluster.msg.heartbeat-ack"), "✓", p.c.Motion.Soft}
	case raft.MsgSnap:
		if m.Snapshot != nil {
			kind += " " + index(m.Snapshot.Meta.Index)
		}
		return chip{kind, "snapshot", p.c.MVCC.Solid}
	case raft.MsgReadIndexResp:
		return chip{kind + " " + index(m.Index), index(m.Index), p.c.Motion.Solid}
	}
	return chip{kind, kind, p.c.Motion.Solid}
}

func (p *painter) appendChip(m *transport.Message) chip {
	n := len(m.Entries)
	if n == 0 {
		return chip{"commit " + index(m.Commit), "✓", p.c.Committed.Soft}
	}
	entries := index(m.Entries[0].Index)
	if n > 1 {
		entries += "–" + number(m.Entries[n-1].Index)
	}
	return chip{view.MessageName(m.Type) + " " + entries, entries, p.c.Motion.Solid}
}

func (p *painter) voteChip(m *transport.Message) chip {
	vote := p.in.T("view.cluster.msg.vote")
	if m.Type == raft.MsgPreVoteResp {
		vote = p.in.T("view.cluster.msg.pre-vote")
	}
	if m.Reject {
		return chip{p.in.T("view.cluster.msg.rejected", "vote", vote), "✗", p.c.Fault.Soft}
	}
	return chip{p.in.T("view.cluster.msg.granted", "vote", vote), "✓", p.c.Committed.Solid}
}
