package explain

import (
	"math"
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// HeartbeatFault is the reason why a member does not receive a leader's heartbeats.
type HeartbeatFault uint8

// HeartbeatFault values. Only DiskBlocked clears without intervention.
const (
	NoHeartbeatFault HeartbeatFault = iota
	ProcessPaused                   // the leader's process is paused
	ClockStopped                    // the leader's clock is stopped, so no heartbeat is ever due
	OneWayCut                       // only the link from the leader is cut
	LinkCut                         // the link is cut in both directions
	HeartbeatsLost                  // the link drops heartbeats
	HeartbeatsHeld                  // the link holds heartbeats back
	DiskBlocked                     // the leader is blocked on its disk
	NumHeartbeatFaults
)

// never is later than any simulated time.
const never = clock.Time(math.MaxInt64)

// heartbeatFault returns the reason why new messages from the leader do not reach the given member, or
// NoHeartbeatFault. A slow disk is a fault only while the leader is blocked on it, and a lossy link only once a
// heartbeat is overdue.
func (g *Connectivity) heartbeatFault(lead, to *state.MemberView) HeartbeatFault {
	l := g.Link(lead.ID, to.ID)
	switch {
	case lead.Paused:
		return ProcessPaused
	case g.after(lead, g.View.At, 1) == never:
		return ClockStopped
	case l.Cut && !g.Link(to.ID, lead.ID).Cut:
		return OneWayCut
	case l.Cut:
		return LinkCut
	case l.Loss == 100, l.Loss > 0 && g.heartbeatOverdue(to):
		return HeartbeatsLost
	case l.Holds(raft.MsgHeartbeat):
		return HeartbeatsHeld
	case lead.Disk.BusyUntil > g.View.At:
		return DiskBlocked
	}
	return NoHeartbeatFault
}

// ReceivesHeartbeats reports whether lead is a leader from which the running member m receives heartbeats.
func (g *Connectivity) ReceivesHeartbeats(m, lead *state.MemberView) bool {
	if !lead.IsLeader() || g.View.ClusterIDMismatch(lead, m) {
		return false
	}
	switch g.heartbeatFault(lead, m) {
	case NoHeartbeatFault:
		return true
	case ProcessPaused, LinkCut, OneWayCut:
		return false
	}
	return !g.heartbeatOverdue(m) // no heartbeat is overdue yet
}

// heartbeatOverdue reports whether m has not heard from a leader for longer than the heartbeat interval plus latency.
func (g *Connectivity) heartbeatOverdue(m *state.MemberView) bool {
	t := g.timing()
	return m.Raft.Role != raft.Follower || m.Raft.Elapsed > t.Heartbeat+int(t.LinkMax/t.Tick)
}

// nextHeartbeat returns when m will next receive a newly sent heartbeat if nothing changes, or never.
func (g *Connectivity) nextHeartbeat(m *state.MemberView) clock.Time {
	next, t := never, g.timing()
	for _, lead := range g.View.Members {
		if !g.leads(lead, m) {
			continue
		}
		says := never
		switch g.heartbeatFault(lead, m) {
		case NoHeartbeatFault:
			says = g.after(lead, g.View.At, t.Heartbeat-lead.Raft.HeartbeatElapsed)
		case DiskBlocked:
			says = lead.Disk.BusyUntil
		}
		if says != never {
			next = min(next, says+g.Link(lead.ID, m.ID).Delay+t.LinkMax)
		}
	}
	return next
}

// leads reports whether the member m would accept lead as its leader.
func (g *Connectivity) leads(lead, m *state.MemberView) bool {
	return lead != m && lead.IsLeader() && lead.Raft.Term >= m.Raft.Term && !g.View.ClusterIDMismatch(lead, m) &&
		!knowsRemoved(m, lead)
}

// knowsRemoved reports whether the member m knows that the sender, from, was removed from the cluster. If so, m rejects
// the sender's messages.
func knowsRemoved(m, from *state.MemberView) bool { return slices.Contains(m.Removed, uint64(from.ID)) }

// lastTimerReset returns the arrival time of the last message already sent by a leader that will reset m's election
// timer, or 0 if there is none.
func (g *Connectivity) lastTimerReset(m *state.MemberView) (last clock.Time) {
	says := func(x *transport.Message) bool {
		return x.To == m.ID && (x.Type == raft.MsgHeartbeat || x.Type == raft.MsgApp || x.Type == raft.MsgSnap) &&
			x.Term >= m.Raft.Term
	}
	if slices.ContainsFunc(m.Inbox, says) {
		last = g.View.At
	}
	for i := range g.View.InFlight {
		if f := &g.View.InFlight[i]; !f.Lost && !f.Held && says(f.Message) {
			last = max(last, f.DeliverAt)
		}
	}
	return last
}

// after returns the time at which m's clock will have advanced by the given number of ticks since from, or never.
func (g *Connectivity) after(m *state.MemberView, from clock.Time, ticks int) clock.Time {
	if ticks <= 0 {
		return from
	}
	tick := g.timing().Tick
	at, ok := m.Clock.SimTime((m.Clock.At(from)/tick + clock.Time(ticks)) * tick)
	if !ok {
		return never
	}
	return at
}

func (g *Connectivity) timing() *config.Timing { return &g.View.Config.Timing }

// SilentLeader returns a SilentLeader situation if a quorum of voters does not hear the leader and could elect another.
func (g *Connectivity) SilentLeader() (Situation, bool) {
	if g.Leader == nil {
		return Situation{}, false
	}
	why, deaf, others := NoHeartbeatFault, Members{}, 0
	for _, m := range g.View.Members {
		if m == g.Leader || !g.IsVoter(m.ID) || !g.Running(m.ID) {
			continue
		}
		others++
		if s := g.heartbeatFault(g.Leader, m); s == ProcessPaused || s != NoHeartbeatFault && g.heartbeatOverdue(m) {
			deaf.Add(m.ID)
			why = s
		}
	}
	if why == NoHeartbeatFault || why == LinkCut || deaf.Len() < others && !g.isQuorum(g.Conf, &deaf) {
		return Situation{}, false
	}
	return Situation{Kind: SilentLeader, Member: g.Leader.ID, HeartbeatFault: why}, true
}
