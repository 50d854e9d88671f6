package explain

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// Stall describes why one request has not received a response.
type Stall struct {
	Reason           StallReason
	Endpoint, Member raft.ID // the member that received the request, and the member it waits for
}

// StallReason classifies a Stall. Its value is part of a message catalog key. It is "" if no reason is evident.
type StallReason string

// The reasons for a stall. "Member" in a name is the member that received the request, Stall.Endpoint.
const (
	MemberPaused             StallReason = "paused"
	MemberStarting           StallReason = "starts"
	MemberDefragmenting      StallReason = "defrags"
	NoLeaderElectable        StallReason = "alone" // no leader, and too few peers to elect one
	NoLeaderKnown            StallReason = "unled"
	ForwardedToDown          StallReason = "passed-to-down"
	ForwardedAcrossPartition StallReason = "passed-into-cut"
	LeaderDown               StallReason = "leader-down"
	LeaderPaused             StallReason = "leader-paused"
	LeaderUnreachable        StallReason = "leader-cut"
	LeaderIsolated           StallReason = "leader-alone"
	DiskSlow                 StallReason = "slow-disk"
	ForwardedAndLost         StallReason = "passed-and-lost"
	EntryLost                StallReason = "entry-gone"
)

// StallOf returns what an external client's call to the member via is waiting for.
func StallOf(at *Instant, via raft.ID, call api.RPC) Stall {
	v := at.View
	g, s := ConnectivityOf(v), Stall{Endpoint: via}
	m := g.Member(via)
	i := slices.IndexFunc(v.Ops, func(o *api.Op) bool { return o.Caller.RPC == call && o.State == api.OpPending })
	switch {
	case m == nil || !m.Up || g.Conf == nil:
	case m.Paused:
		s.Reason = MemberPaused
	case i < 0:
	case m.Defrag.Total > 0:
		s.Reason = MemberDefragmenting
	case m.Raft.Lead == raft.None && !g.HasQuorum(via):
		s.Reason = NoLeaderElectable
	case m.Raft.Lead == raft.None:
		s.Reason = NoLeaderKnown
	case !m.Serving:
		s.Reason = MemberStarting
	default:
		s.Reason, s.Member = g.stallAtLeader(m, v.Ops[i])
	}
	if s.Reason == ForwardedAndLost {
		if to := g.Member(lostAt(at, v.Ops[i])); to != nil && !to.Up {
			s.Reason, s.Member = ForwardedToDown, to.ID
		}
	}
	return s
}

// lostAt returns the destination of the lost MsgProp that forwarded o, or raft.None if it finds no such message.
func lostAt(at *Instant, o *api.Op) raft.ID {
	const looked = 10_000
	for id := o.CallEvent; id <= min(at.Pos, o.CallEvent+looked); id++ {
		if e := at.Event(id); e != nil && e.Kind == event.Lost && e.Msg.Type == raft.MsgProp && e.Msg.Op == o.ID {
			return e.Msg.To
		}
	}
	return raft.None
}

// lostProposal is like lostAt, but returns raft.None if a copy of the proposal is still in flight.
func (g *Connectivity) lostProposal(at *Instant, o *api.Op) raft.ID {
	awaits := func(m *state.MemberView) bool { return g.travels(o, m) }
	if at.Event == nil || slices.ContainsFunc(g.View.Members, awaits) {
		return raft.None
	}
	return lostAt(at, o)
}

// stallAtLeader diagnoses a stall at a member that knows a leader.
func (g *Connectivity) stallAtLeader(via *state.MemberView, o *api.Op) (StallReason, raft.ID) {
	lead := g.Member(via.Raft.Lead)
	if lead == nil {
		return "", raft.None
	}
	nowhere := o.IsProposal() && !o.Login && o.Index == 0 && !g.travels(o, lead)
	switch {
	case !lead.Up && nowhere:
		return ForwardedToDown, lead.ID
	case !lead.Up:
		return LeaderDown, lead.ID
	case lead.Paused:
		return LeaderPaused, lead.ID
	case lead != via && !g.Connected(via.ID, lead.ID) && nowhere:
		return ForwardedAcrossPartition, lead.ID
	case lead != via && !g.Connected(via.ID, lead.ID):
		return LeaderUnreachable, lead.ID
	case !g.HasQuorum(lead.ID):
		return LeaderIsolated, lead.ID
	}
	for _, m := range append([]*state.MemberView{via, lead}, g.View.Members...) {
		if m.Up && m.Disk.Slow() {
			return DiskSlow, m.ID
		}
	}
	if e, has := lead.Raft.Entry(o.Index); o.Index >= lead.Raft.First && o.Index > 0 && (!has || e.Term != o.Term) {
		return EntryLost, lead.ID
	}
	if nowhere && lead != via {
		return ForwardedAndLost, lead.ID
	}
	return "", raft.None
}

// travels reports whether a message for o is in flight or in the leader's inbox.
func (g *Connectivity) travels(o *api.Op, lead *state.MemberView) bool {
	carries := func(m *transport.Message) bool { return m.Op == o.ID }
	return slices.ContainsFunc(lead.Inbox, carries) ||
		slices.ContainsFunc(g.View.InFlight, func(f transport.InFlight) bool { return carries(f.Message) && !f.Lost })
}
