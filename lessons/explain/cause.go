package explain

import (
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/invariant"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// cause returns the ID of the notable event that explains the situation: an election, a commit, a timeout or a command.
// It returns 0 if the situation is itself the root cause.
func (q *explainer) cause() uint64 {
	m := &q.a.Situation
	e := q.event(m.Event)
	if m.Kind == LostWrite || m.Kind == InvariantViolated {
		if cut := q.lossEvent(); cut != 0 {
			return cut
		}
	}
	switch {
	case e == nil && m.Kind == ClusterIDMismatch:
		return q.bootstrapEvent()
	case e == nil, m.Kind == WriteTimedOut, m.Kind == ReadTimedOut:
		return q.state()
	case e.Kind == event.UserCommand:
		return 0
	case m.Kind == ElectionTimeout:
		return q.timeoutCause()
	case m.Kind == ClusterIDMismatch:
		return q.bootstrapEvent()
	case (m.Kind == LogTruncated || m.Kind == EntryReplaced) && q.g.Leader != nil:
		return q.newest(q.g.Leader, raft.TraceElected)
	}
	return q.origin(e)
}

// origin follows the causes of e back to the nearest notable event. It returns 0 if there is none.
func (q *explainer) origin(e *event.Event) uint64 {
	for e = q.before(e); e != nil; e = q.before(e) {
		if IsNotable(e) {
			return e.ID
		}
	}
	return 0
}

// before returns the event that caused e, or nil if there is none. If e has two causes, it returns the more informative
// one.
func (q *explainer) before(e *event.Event) *event.Event {
	next, other := q.event(e.Causes[0]), q.event(e.Causes[1])
	if other != nil && (next == nil || next.Kind == event.Tick && len(next.Trace) == 0) {
		next = other
	}
	if next == nil || next.ID >= e.ID {
		return nil
	}
	return next
}

// IsNotable reports whether an event deserves its own step in a causal explanation.
func IsNotable(e *event.Event) bool {
	if e.Kind == event.UserCommand || e.Kind == event.SnapshotInstall || e.Kind == event.MemberStop {
		return true
	}
	return slices.ContainsFunc(e.Trace, func(f raft.TraceEvent) bool {
		return f.Kind == raft.TraceTimeout || f.Kind == raft.TraceElected ||
			f.Kind == raft.TraceCommit && f.Total > 0 && e.Op != 0
	})
}

// SituationAfterEvent returns the situation produced by the event at s.Pos.
func SituationAfterEvent(s *Instant) Situation {
	var r Reader
	still := *s
	still.Paused, still.Violation = true, invariant.Violation{}
	m := r.Read(&still)
	e := s.Event(s.Pos)
	if e == nil || m.Event == e.ID {
		return m
	}
	out := Situation{Event: e.ID, At: e.At, Quorum: m.Quorum, Voters: m.Voters, Member: e.Member}
	switch {
	case e.Kind == event.UserCommand:
		out.Kind, out.Value = UserCommand, Value{Key: e.CommandLine()}
		if o := find(s.View, e.Op); o != nil && !ValueOf(o).IsZero() {
			out.Kind, out.Value, out.Client, out.Member = WriteRequested, ValueOf(o), o.Client(), o.Via
		}
	case slices.ContainsFunc(e.Trace, func(f raft.TraceEvent) bool { return f.Kind == raft.TraceTimeout }):
		out.Kind = ElectionTimeout
	default:
		return m
	}
	return out
}

// state returns the event that caused a lasting situation, such as the command that stopped a member or issued a
// pending write. It returns 0 if there is none.
func (q *explainer) state() uint64 {
	m := q.g.Member(q.a.Situation.Member)
	if q.a.Situation.Kind == Following || q.a.Situation.Kind == AwaitingHeartbeat {
		m = q.g.Member(q.a.Situation.Peer)
	}
	switch {
	case m == nil:
	case !q.g.Running(m.ID), q.a.Situation.Kind == SilentLeader:
		return q.activeFault(func(id raft.ID) bool { return id == m.ID })
	case m.IsLeader() && q.a.Situation.Value.IsZero():
		return q.newest(m, raft.TraceElected)
	}
	if q.g.MaxConnected < q.g.Quorum || q.g.Groups > 1 || q.g.Leader == nil {
		if id := q.activeFault(func(raft.ID) bool { return true }); id != 0 {
			return id
		}
	}
	if o := q.op(); o != nil {
		return q.began(o.ID)
	}
	if m != nil && (m.Raft.Role == raft.Candidate || m.Raft.Role == raft.PreCandidate) {
		return q.newest(m, raft.TraceTimeout)
	}
	return 0
}

// newest returns the ID of the latest event in which member m emitted a Raft trace event of the given kind, or 0.
func (q *explainer) newest(m *state.MemberView, did raft.TraceKind) uint64 {
	for id := q.s.Pos; id > 0; id-- {
		e := q.event(id)
		if e == nil {
			return 0
		}
		if e.Member == m.ID && slices.ContainsFunc(e.Trace, func(f raft.TraceEvent) bool { return f.Kind == did }) {
			return id
		}
	}
	return 0
}

// timeoutCause returns the event ID of the command that set a member's election timer or blocked its leader's
// heartbeats, or 0.
func (q *explainer) timeoutCause() uint64 {
	for _, id := range q.event(q.a.Situation.Event).Causes {
		if e := q.event(id); e != nil && e.Kind == event.UserCommand {
			return id
		}
	}
	lead := q.lastHeard(q.a.Situation.Event)
	if lead == raft.None ||
		q.g.Running(lead) && q.g.ReceivesHeartbeats(q.g.Member(q.a.Situation.Member), q.g.Member(lead)) {
		return 0
	}
	return q.activeFault(func(id raft.ID) bool { return id == lead })
}

// silences reports whether the fault x currently blocks the heartbeats of a leader that the about argument selects.
func (q *explainer) silences(x *fault.Change, about func(raft.ID) bool) bool {
	caused, may := map[fault.Kind]HeartbeatFault{
		fault.DiskSlowed: DiskBlocked, fault.ClockChanged: ClockStopped, fault.Lossy: HeartbeatsLost,
		fault.Held: HeartbeatsHeld,
	}[x.Kind]
	if !may {
		return false
	}
	for _, from := range q.g.View.Members {
		for _, to := range q.g.View.Members {
			named := slices.Contains(x.Members, from.ID) || len(x.Members) == 0 && x.Covers(from.ID, to.ID)
			if from != to && from.IsLeader() && about(from.ID) && named && q.g.heartbeatFault(from, to) == caused {
				return true
			}
		}
	}
	return false
}

// activeFault returns the latest event that injected a fault which is still in effect. The fault must partition the
// network or disable a member that the about argument selects. activeFault stores that fault in CauseChange, because
// the event's other changes may have been undone.
func (q *explainer) activeFault(about func(raft.ID) bool) uint64 {
	for id := q.s.Pos; id > 0; id-- {
		e := q.event(id)
		if e == nil {
			return 0
		}
		for i := range e.Changes {
			if q.lasts(&e.Changes[i], about) {
				q.a.CauseChange = &e.Changes[i]
				return id
			}
		}
	}
	return 0
}

// lasts reports whether the fault x still partitions the network or still disables a member that the about argument
// selects.
func (q *explainer) lasts(x *fault.Change, about func(raft.ID) bool) bool {
	switch x.Kind {
	case fault.Killed, fault.Stopped, fault.PowerLost, fault.Paused:
		return slices.ContainsFunc(x.Members, func(m raft.ID) bool { return about(m) && !q.g.Running(m) })
	case fault.Partitioned:
		return q.g.Groups > 1
	}
	return q.silences(x, about)
}
