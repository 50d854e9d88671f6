package explain

import (
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// noLeader lists which members can win an election and when the next election timer expires.
func (q *explainer) noLeader() {
	chances := q.g.Electabilities()
	wins := slices.ContainsFunc(chances, func(c Electability) bool { return c.CanWin })
	stalled := slices.ContainsFunc(chances, func(c Electability) bool { return c.Blocker == BlockedByDisk })
	switch kind := q.a.Situation.Kind; {
	case q.g.MaxConnected < q.g.Quorum:
		q.a.Reason, q.a.Situation.N = TooFewConnected, q.g.MaxConnected
	case !wins && (kind != SplitVote || stalled) && !q.g.CanCommit:
		q.a.Reason = NoElectableMember
	case kind == NoLeader:
		q.a.Reason = TimersRunning
	}
	silent := raft.None
	if quiet, ok := q.g.SilentLeader(); ok {
		silent = quiet.Member
		q.add(Fails, HeartbeatsMissing, Evidence{Member: quiet.Member, HeartbeatFault: quiet.HeartbeatFault})
	}
	for i := range chances {
		q.a.Evidence = append(q.a.Evidence, chances[i].Evidence())
	}
	q.absent(func(id raft.ID) bool { return id != silent })
	if who, left := q.nextTimer(); who != raft.None && len(chances) < 6 {
		q.add(Neutral, NextTimer, Evidence{Member: who, N: left})
	}
}

// absent lists the members that are down or paused, among those that the given filter selects.
func (q *explainer) absent(of func(id raft.ID) bool) {
	down := q.pick(func(m *state.MemberView) bool { return !m.Up && of(m.ID) })
	frozen := q.pick(func(m *state.MemberView) bool { return m.Up && m.Paused && of(m.ID) })
	q.group(Fails, MembersDown, &down)
	q.group(Fails, MembersPaused, &frozen)
}

// nextTimer returns the voter whose election timer expires first and its remaining time in milliseconds.
func (q *explainer) nextTimer() (who raft.ID, left int) {
	best := 0
	for _, m := range q.g.View.Members {
		ticks := m.Raft.Timeout - m.Raft.Elapsed
		if q.g.canTimeOut(m) && !m.IsLeader() && (who == raft.None || ticks < best) {
			who, best = m.ID, ticks
		}
	}
	return who, q.millis(best)
}

// ticks reports whether m is running and its clock has not stopped.
func (q *explainer) ticks(m *state.MemberView) bool {
	return q.g.Running(m.ID) && q.g.after(m, q.g.View.At, 1) != never
}

// canTimeOut reports whether m is a running voter whose clock has not stopped.
func (g *Connectivity) canTimeOut(m *state.MemberView) bool {
	return g.IsVoter(m.ID) && g.Running(m.ID) && g.after(m, g.View.At, 1) != never
}

// millis converts ticks to milliseconds.
func (q *explainer) millis(ticks int) int {
	tick := 10 * clock.Millisecond
	if c := q.g.View.Config; c != nil {
		tick = c.Timing.Tick
	}
	return int(clock.Time(max(0, ticks)) * tick / clock.Millisecond)
}

// votes lists the members that voted for the leader.
func (q *explainer) votes() {
	who := q.a.Situation.Member
	if q.a.Situation.Kind == Following {
		who = q.a.Situation.Peer
	}
	lead := q.g.Member(who)
	if lead == nil {
		return
	}
	var yes Members
	for _, id := range byArrival(lead.Raft.Votes) {
		yes.Add(id)
	}
	no := q.pick(func(m *state.MemberView) bool {
		return slices.ContainsFunc(lead.Raft.Votes, func(v raft.Vote) bool { return v.ID == m.ID && !v.Granted })
	})
	q.asDecided(elects(lead.Raft.Term))
	q.group(Holds, GrantedBy, &yes)
	q.group(Fails, RejectedBy, &no)
	if yes.Len() > 0 {
		q.compareToQuorum(VoteCount, yes.Len())
	}
	won := yes.Len() >= q.a.Situation.Quorum && len(q.g.Conf.VotersOutgoing) == 0
	if q.a.Situation.Kind != Following && won && q.timedOutFirst(lead) {
		q.a.Reason = FirstTimedOut
	}
	with := q.pick(func(m *state.MemberView) bool { return m.ID == who || q.g.Connected(m.ID, who) })
	mark := Holds
	if !q.g.HasQuorum(who) {
		mark = Fails
	}
	if q.a.Situation.Kind != Elected {
		q.together(mark, who, &with)
	}
}

// timedOutFirst reports whether the leader's timer was the first to expire since the previous election.
func (q *explainer) timedOutFirst(lead *state.MemberView) bool {
	first := raft.None
	for id := q.newest(lead, raft.TraceElected); id > 1; id-- {
		e := q.event(id - 1)
		if e == nil || slices.ContainsFunc(e.Trace, func(f raft.TraceEvent) bool { return f.Kind == raft.TraceElected }) {
			break
		}
		if slices.ContainsFunc(e.Trace, func(f raft.TraceEvent) bool { return f.Kind == raft.TraceTimeout }) {
			first = e.Member
		}
	}
	return first == lead.ID
}

// vote explains why a member granted or rejected a vote.
func (q *explainer) vote() {
	c, v := q.g.Member(q.a.Situation.Peer), q.g.Member(q.a.Situation.Member)
	if c == nil || v == nil {
		return
	}
	if q.g.behind(&c.Raft, &v.Raft) {
		q.add(Fails, LogBehind, Evidence{Member: c.ID})
	} else {
		q.add(Holds, LogUpToDate, Evidence{Member: c.ID})
	}
	if v.Raft.Vote != raft.None && v.Raft.Vote != c.ID {
		one := Members{}
		one.Add(v.Raft.Vote)
		q.add(Fails, VotedFor, Evidence{Member: v.ID, Members: one})
	}
}

// electionTimeout explains an election timeout: how long the member waited and which leader it last heard from.
func (q *explainer) electionTimeout() {
	m := q.g.Member(q.a.Situation.Member)
	if m == nil {
		return
	}
	if e := q.event(q.a.Situation.Event); e != nil && len(e.Trace) > 0 {
		for i := range e.Trace {
			if e.Trace[i].Kind == raft.TraceTimeout {
				q.add(Neutral, NoLeaderContact, Evidence{N: q.millis(int(e.Trace[i].N))})
			}
		}
	}
	q.lost(q.lastHeard(q.a.Situation.Event))
}

// waits adds evidence that states when a member will campaign and whether it can win.
func (q *explainer) waits() {
	m := q.g.Member(q.a.Situation.Member)
	if m == nil {
		return
	}
	q.lost(q.a.Situation.Peer)
	if q.ticks(m) {
		q.add(Neutral, NextTimer, Evidence{Member: m.ID, N: q.millis(m.Raft.Timeout - m.Raft.Elapsed)})
	}
	if q.g.IsVoter(m.ID) {
		chance := q.g.electability(m)
		q.a.Evidence = append(q.a.Evidence, chance.Evidence())
	}
}

// lost explains why a member no longer hears from its leader.
func (q *explainer) lost(lead raft.ID) {
	if lead == raft.None {
		return
	}
	one := Members{}
	one.Add(lead)
	q.group(Neutral, LastKnownLeader, &one)
	l, m := q.g.Member(lead), q.g.Member(q.a.Situation.Member)
	if !l.Up {
		q.group(Fails, MembersDown, &one)
	} else if why := q.g.heartbeatFault(l, m); why == LinkCut {
		q.group(Fails, Unreachable, &one)
	} else if why != NoHeartbeatFault && q.g.heartbeatOverdue(m) {
		q.add(Fails, HeartbeatsMissing, Evidence{Member: lead, HeartbeatFault: why})
	}
}

// lastHeard returns the leader that a member last heard from before the given timeout event, or raft.None.
func (q *explainer) lastHeard(timeout uint64) raft.ID {
	e := q.event(timeout)
	if e == nil {
		return raft.None
	}
	for _, id := range e.Causes {
		if c := q.event(id); c != nil && c.Msg != nil {
			switch c.Msg.Type {
			case raft.MsgApp, raft.MsgHeartbeat, raft.MsgSnap:
				return c.Msg.From
			}
		}
	}
	return raft.None
}

func (q *explainer) event(id uint64) *event.Event {
	if q.s.Event == nil || id == 0 {
		return nil
	}
	return q.s.Event(id)
}
