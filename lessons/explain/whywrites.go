package explain

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// replicas lists the members that store a write and explains why the others do not.
func (q *explainer) replicas() {
	m := &q.a.Situation
	op := q.op()
	if m.Index == 0 && op != nil {
		m.Index, m.Term = op.Index, op.Term
	}
	have := q.pick(func(o *state.MemberView) bool { return q.stores(o, m) })
	n, done := q.voters(&have), q.committed(m)
	if done {
		n = max(n, q.asDecided(commits(m.Index)))
	}
	known := q.known(m)
	late := !done && n >= q.g.Quorum && known < q.g.Quorum && q.g.leaderWith(m) != nil
	switch {
	case late:
		q.a.Reason, m.Member, m.N = AcksPending, q.g.leaderWith(m).ID, n
	case q.g.leaderWith(m) == nil && !done && m.Kind != WriteTimedOut:
		m.Value, q.a.Reason = q.value(op), NotInLeaderLog
	case m.Kind == Replicating:
		q.a.Reason = TooFewReplicas
	}
	memory := q.pick(func(o *state.MemberView) bool { return have.Has(o.ID) && !q.g.OnDisk(o, m.Index) })
	disks := q.pick(func(o *state.MemberView) bool { return have.Has(o.ID) && !memory.Has(o.ID) })
	q.group(Holds, ReplicatedOn, &disks)
	q.group(Fails, InMemory, &memory)
	if !done || n < m.Quorum {
		q.missing(&have)
	}
	if q.compareToQuorum(ReplicaCount, n); late {
		q.add(Fails, AckCount, Evidence{Member: m.Member, N: known})
	}
	if e, lead := q.g.leaderEntry(m); lead != nil && !done && e.Term < lead.Raft.Term {
		q.add(Fails, OlderTerm, Evidence{})
	}
	q.clientStatus(op)
}

// requested explains why a write is not in any log. It adds nothing for the event that issued the write.
func (q *explainer) requested() {
	if e := q.event(q.a.Situation.Event); e == nil || e.Kind != event.UserCommand {
		q.replicas()
	}
}

// proposalLost explains a write that was lost while being forwarded.
func (q *explainer) proposalLost() {
	m, op := &q.a.Situation, q.op()
	q.add(Neutral, RequestSent, Evidence{Client: m.Client, Member: m.Member})
	q.add(Fails, NotInAnyLog, Evidence{Value: m.Value})
	q.clientStatus(op)
}

// voters returns how many of the given members are voters.
func (q *explainer) voters(who *Members) (n int) {
	for _, id := range who.All() {
		if q.g.IsVoter(id) {
			n++
		}
	}
	return n
}

// known returns the number of voters that the leader knows to store the write of the situation m.
func (q *explainer) known(m *Situation) (n int) {
	l := q.g.leaderWith(m)
	if l == nil {
		return 0
	}
	for _, p := range l.Raft.Progress {
		if p.Match >= m.Index && q.g.IsVoter(p.ID) {
			n++
		}
	}
	return n
}

// value returns the situation's write, or that of op if the situation has none.
func (q *explainer) value(op *api.Op) Value {
	if q.a.Situation.Value.IsZero() && op != nil {
		return ValueOf(op)
	}
	return q.a.Situation.Value
}

// missing explains why the members that are not listed in have do not store the write.
func (q *explainer) missing(have *Members) {
	from := q.a.Situation.Member
	if l := q.g.leaderWith(&q.a.Situation); l != nil {
		from = l.ID
	}
	rest := func(is func(id raft.ID) bool) *Members {
		out := q.pick(func(o *state.MemberView) bool { return !have.Has(o.ID) && is(o.ID) })
		return &out
	}
	q.absent(func(id raft.ID) bool { return !have.Has(id) })
	q.group(Fails, Unreachable, rest(func(id raft.ID) bool {
		return q.g.Running(id) && q.g.Running(from) && id != from && !q.g.Connected(from, id)
	}))
	if q.g.leaderWith(&q.a.Situation) != nil {
		q.group(Neutral, InFlightTo, rest(func(id raft.ID) bool { return id == from || q.g.Connected(from, id) }))
	}
}

// stores reports whether the member o has persisted the log entry of the situation m, or a snapshot that covers that
// entry.
func (q *explainer) stores(o *state.MemberView, m *Situation) bool {
	e, ok := o.Raft.Entry(m.Index)
	if !ok {
		return m.Index > 0 && m.Index < o.Raft.First
	}
	return e.Term == m.Term && m.Index <= o.Raft.DurableIndex
}

// committed reports whether the log entry of the situation m is committed.
func (q *explainer) committed(m *Situation) bool {
	return m.Index > 0 && q.g.View.Committed(&raft.Entry{Term: m.Term, Index: m.Index})
}

// leaderEntry returns the log entry of the situation m and the leader whose log contains it. The leader is nil if no
// leader has the entry.
func (g *Connectivity) leaderEntry(m *Situation) (raft.Entry, *state.MemberView) {
	l := g.leaderWith(m)
	if l == nil {
		return raft.Entry{}, nil
	}
	e, _ := l.Raft.Entry(m.Index)
	return e, l
}

// op returns the operation that the situation refers to, or nil.
func (q *explainer) op() *api.Op {
	return RequestOf(q.g.View, &q.a.Situation)
}

// clientStatus adds what the client of o knows about its result.
func (q *explainer) clientStatus(o *api.Op) {
	switch {
	case o == nil:
	case o.State == api.OpPending:
		q.add(Neutral, ResponsePending, Evidence{Client: o.Client()})
	case o.State == api.OpDone:
		q.add(Holds, ClientAcknowledged, Evidence{Client: o.Client()})
	default:
		q.add(Neutral, ClientNotAcknowledged, Evidence{Client: o.Client()})
	}
}

// dropped explains a truncation: which members still have the entry, what replaced it, and whether its client was
// acknowledged.
func (q *explainer) dropped() {
	m := &q.a.Situation
	have := q.pick(func(o *state.MemberView) bool { return q.stores(o, m) })
	q.group(Neutral, ReplicatedOn, &have)
	if q.g.Leader != nil {
		if e, ok := q.g.Leader.Raft.Entry(m.Index); ok && e.Term != m.Term {
			stmt, v := LeaderEntry, q.r.WriteOf(q.g.View, &e)
			if v.IsZero() {
				stmt = LeaderInternalEntry
			}
			q.add(Holds, stmt, Evidence{Member: q.g.Leader.ID, Value: v})
		}
	}
	q.clientStatus(opOf(q.g.View, m.Term, m.Index))
}

// sides lists the members of each partition.
func (q *explainer) sides() {
	for side := range q.g.Groups {
		with := q.pick(func(m *state.MemberView) bool { return m.Up && q.g.Group(m.ID) == side })
		up, speaker, leads := 0, raft.None, raft.None
		for _, id := range with.All() {
			if q.g.IsVoter(id) && q.g.Running(id) {
				up++
				speaker = id
				if q.g.Member(id).IsLeader() {
					leads = id
				}
			}
		}
		if up == 0 {
			continue
		}
		mark := Fails
		if q.g.HasQuorum(speaker) {
			mark = Holds
		}
		q.together(mark, leads, &with)
	}
	q.compareToQuorum(ConnectedCount, q.g.MaxConnected)
}
