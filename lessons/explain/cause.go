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
// It returns 0 if the recorded events show none. Which fault is to blame is for package whatif to find out.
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
		return q.timerCommand(e)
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
	case !q.g.Running(m.ID):
		return q.stoppedBy(m.ID)
	case q.a.Situation.Kind == SilentLeader:
		return 0
	case m.IsLeader() && q.a.Situation.Value.IsZero():
		return q.newest(m, raft.TraceElected)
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

// timerCommand returns the event ID of the command that set the timer which expired in e, or 0.
func (q *explainer) timerCommand(e *event.Event) uint64 {
	for _, id := range e.Causes {
		if c := q.event(id); c != nil && c.Kind == event.UserCommand && c.HasChange(fault.TimersChanged) {
			return id
		}
	}
	return 0
}

// stoppedBy returns the event ID of the command that stopped or paused a member, or 0 if it stopped by itself.
func (q *explainer) stoppedBy(id raft.ID) uint64 {
	stopping := []*fault.Type{fault.Crash, fault.Stop, fault.PowerOff, fault.Pause}
	for _, a := range q.g.View.Faults() {
		if a.Member == id && slices.Contains(stopping, a.Type) {
			return a.Event
		}
	}
	return 0
}
