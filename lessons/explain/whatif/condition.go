package whatif

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
)

// condition is a symptom that lasts, such as the lack of a leader. A replay has it if it holds at the time of the
// question, or for more than half of the time for which it has held in the original run since the tested fault.
type condition struct {
	holds                 func(*state.View) bool
	kind                  OutcomeKind
	member                raft.ID
	from, until, interval clock.Time
}

func (c *condition) span() (from, until clock.Time) { return c.from, c.until }

func (c *condition) requires() requirement { return anyFault }

func (c *condition) observe(s *session.Session, e *event.Event, seen *observation) {
	if e == nil {
		seen.samples = append(seen.samples, c.holds(s.View()))
	}
}

// calibrate narrows the span to the time since the condition last began, so that an earlier outage does not count.
func (c *condition) calibrate(seen *observation) {
	first := len(seen.samples) - 1
	for first > 0 && seen.samples[first] && seen.samples[first-1] {
		first--
	}
	c.from, seen.samples = c.from+clock.Time(first)*c.interval, seen.samples[first:]
}

func (c *condition) present(seen *observation, since clock.Time) bool {
	last := len(seen.samples) - 1
	samples, held := seen.samples[min(last, int(max(0, since-c.from+c.interval-1)/c.interval)):], 0
	for _, holds := range samples {
		if holds {
			held++
		}
	}
	return seen.samples[last] || 2*held > len(samples)
}

func (c *condition) outcome(seen *observation, omittedAt clock.Time) Outcome {
	switch {
	case c.kind != LeaderStays:
		return Outcome{Kind: c.kind, Member: c.member}
	case seen.electedAt > omittedAt:
		return Outcome{Kind: LeaderElected, Member: seen.leader, Time: seen.electedAt}
	}
	return Outcome{Kind: LeaderStays, Member: seen.leader}
}

// workingLeader returns the leader if it reaches a quorum that follows it and has committed an entry of its term, and
// otherwise nil.
func workingLeader(v *state.View) *state.MemberView {
	g := explain.ConnectivityOf(v)
	if !g.CanCommit {
		return nil
	}
	lead, followers := g.Leader, 0
	if e, ok := lead.Raft.Entry(lead.Raft.Commit); ok && e.Term != lead.Raft.Term {
		return nil
	}
	for _, m := range v.Members {
		if g.IsVoter(m.ID) && follows(&g, m) {
			followers++
		}
	}
	if followers < g.Quorum {
		return nil
	}
	return lead
}

// follows reports whether m is the leader, or a follower that is in contact with it.
func follows(g *explain.Connectivity, m *state.MemberView) bool {
	lead := g.Leader
	return lead != nil && g.Running(m.ID) && m.Raft.Lead == lead.ID && m.Raft.Term == lead.Raft.Term &&
		(m == lead || g.Connected(m.ID, lead.ID) && g.ReceivesHeartbeats(m, lead))
}

// takesPart reports whether the member is the leader or follows it.
func takesPart(v *state.View, id raft.ID) bool {
	g := explain.ConnectivityOf(v)
	m := g.Member(id)
	return m != nil && follows(&g, m)
}
