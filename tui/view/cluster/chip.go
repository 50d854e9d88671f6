package cluster

import (
	"etcdscope/cluster/transport"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// rank is the display priority of a message. Lower values are more important.
type rank uint8

const (
	major rank = iota // carries entries, votes or a ReadIndex round
	minor             // only propagates the commit index or acknowledges committed entries
	idle              // a heartbeat or heartbeat response
)

// chip is the label of a message in flight.
type chip struct {
	long, short string
	style       frame.Style
	rank        rank
}

func (p *painter) chipOf(m *transport.Message) chip {
	kind := view.MessageName(m.Type)
	switch m.Type {
	case raft.MsgApp:
		return p.appendChip(m)
	case raft.MsgAppResp:
		return p.ackChip(m)
	case raft.MsgVote, raft.MsgPreVote, raft.MsgVoteResp, raft.MsgPreVoteResp:
		return p.voteChip(m)
	case raft.MsgHeartbeat:
		if m.Context == 0 {
			return chip{p.in.T("view.cluster.msg.heartbeat"), "♥", p.c.Leader.Soft, idle}
		}
		return chip{p.in.T("view.cluster.msg.read-round"), "♥", p.c.Motion.Solid, major}
	case raft.MsgHeartbeatResp:
		if m.Context == 0 {
			return chip{p.in.T("view.cluster.msg.heartbeat-ack"), "•", p.c.Follower.Soft, idle}
		}
		return chip{p.in.T("view.cluster.msg.heartbeat-ack"), p.in.T("view.cluster.msg.ack"), p.c.Follower.Solid, major}
	case raft.MsgSnap:
		if m.Snapshot != nil {
			kind += " " + index(m.Snapshot.Meta.Index)
		}
		return chip{kind, "snapshot", p.c.MVCC.Solid, major}
	case raft.MsgReadIndexResp:
		return chip{kind + " " + index(m.Index), index(m.Index), p.c.Motion.Solid, major}
	}
	return chip{kind, kind, p.c.Motion.Solid, major}
}

// appendChip labels an AppendEntries message with its indexes or, if the log layer is hidden, with its last entry.
func (p *painter) appendChip(m *transport.Message) chip {
	const labelWidth = 14
	n := len(m.Entries)
	switch {
	case n == 0 && p.in.Shows(view.Log):
		return chip{"commit " + index(m.Commit), "commit", p.c.Committed.Soft, minor}
	case n == 0:
		return chip{"commit", "✓", p.c.Committed.Soft, minor}
	case !p.in.Shows(view.Log):
		last := &m.Entries[n-1]
		return chip{view.EntryLabel(last, labelWidth), view.EntryLabel(last, labelWidth/2), p.c.Motion.Solid, major}
	}
	entries := index(m.Entries[0].Index)
	if n > 1 {
		entries += "–" + number(m.Entries[n-1].Index)
	}
	return chip{view.MessageName(m.Type) + " " + entries, entries, p.c.Motion.Solid, major}
}

func (p *painter) ackChip(m *transport.Message) chip {
	which := ""
	if p.in.Shows(view.Log) {
		which = " " + index(m.Index)
	}
	ack := p.in.T("view.cluster.msg.ack")
	switch {
	case m.Reject:
		return chip{p.in.T("view.cluster.msg.reject") + which, "✗" + which, p.c.Fault.Solid, major}
	case m.Index == 0: // the response to a stale leader
		term := p.in.T("view.cluster.term", "term", number(m.Term))
		return chip{term + "!", shortTerm(m.Term), p.c.Candidate.Soft, major}
	case m.Index <= p.logs.committed:
		return chip{ack + which, ack, p.c.WAL.Soft, minor}
	}
	return chip{ack + which, ack, p.c.WAL.Solid, major}
}

// voteChip returns the label of a vote or pre-vote request or response. Once the election has ended, the message gets
// the lower display priority minor.
func (p *painter) voteChip(m *transport.Message) chip {
	vote, role, candidate := p.in.T("view.cluster.msg.vote"), raft.Candidate, m.To
	if m.Type == raft.MsgPreVote || m.Type == raft.MsgPreVoteResp {
		vote, role = p.in.T("view.cluster.msg.pre-vote"), raft.PreCandidate
	}
	c := chip{long: p.in.T("view.cluster.msg.granted", "vote", vote), short: p.in.T("view.cluster.msg.yes")}
	hue := p.c.Committed
	switch {
	case !view.IsResponse(m.Type):
		c.long, c.short = view.MessageName(m.Type)+" "+shortTerm(m.Term), vote+"?"
		hue, candidate = p.c.Candidate, m.From
	case m.Reject:
		c.long, c.short, hue = p.in.T("view.cluster.msg.rejected", "vote", vote), "✗", p.c.Fault
	}
	if p.in.Projector && !view.IsResponse(m.Type) {
		c.long = view.MessageName(m.Type)
	} else if p.in.Projector {
		c.long = c.short
	}
	c.style = hue.Solid
	if who := p.in.View.Member(uint64(candidate)); who == nil || who.Raft.Role != role {
		c.style, c.rank = hue.Soft, minor
	}
	return c
}
