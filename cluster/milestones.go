package cluster

import (
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/cluster/server"
	"etcdscope/raft"
)

// milestoneState remembers which milestones (events at which "next" and "prev" stop) have occurred, so that a second
// member doing the same thing does not count as another milestone. The state is for presentation only: it does not
// affect the simulation and is not hashed.
type milestoneState struct {
	applied raft.Index // highest index that any member has applied
	term    raft.Term  // highest term in which a leader has committed

	campaigns []campaignState // indexed by member ID - 1
}

// campaignState tracks one member's campaigns.
type campaignState struct {
	requested raft.Term // latest term in which it requested votes or pre-votes
	candidate raft.Term // latest term in which it requested votes
	reported  raft.Term // latest term in which its campaign was a milestone
}

// isMilestone reports whether "next" and "prev" stop at e. It must be called exactly once per event, after
// isTraceMilestone has seen the event's trace.
func (c *Cluster) isMilestone(e *event.Event) bool {
	milestone := e.Milestone || e.Lock != nil || e.DiskFailed
	switch e.Kind {
	case event.UserCommand, event.SnapshotInstall, event.MemberStop, event.Shutdown:
		milestone = true
	case event.InitialCheck:
		milestone = milestone || e.Err != "" // the check failed, so the member does not start
	case event.AutoCompact, event.LeaseExpire:
		milestone = milestone || e.HasProposal()
	case event.Apply:
		milestone = c.firstApplied(e) || milestone
	case event.ClientResponse:
		milestone = milestone || c.isUserRequest(e) && (len(e.Leases) == 0 || e.Err != "")
	case event.ClientTimeout:
		milestone = milestone || c.isUserRequest(e)
	case event.WatchEvent:
		milestone = milestone || c.isUserRequest(e) && (e.ClientResult().N > 0 || e.Err != "")
	}
	return milestone
}

// isUserRequest reports whether e belongs to a client operation other than an internal step of a lock.
func (c *Cluster) isUserRequest(e *event.Event) bool {
	o, _ := c.clients.Op(e.Op)
	return e.Op != 0 && (o == nil || o.Parent == 0)
}

// firstApplied reports whether e is the first application of a notable entry: a client request, a lease expiry, a
// configuration change or an alarm. Entries applied before any leader has committed are bootstrap entries and do not
// count.
func (c *Cluster) firstApplied(e *event.Event) bool {
	applied := e.Applied()
	if applied.Index <= c.milestones.applied {
		return false
	}
	if c.milestones.applied = applied.Index; c.milestones.term == 0 {
		return false
	}
	changes := func(f raft.TraceEvent) bool { return f.Kind == raft.TraceConfig }
	return c.isUserRequest(e) || applied.LeasesExpired || slices.ContainsFunc(e.Trace, changes) || e.ChangesAlarm()
}

// isTraceMilestone reports whether a trace event of member m makes e a milestone.
func (c *Cluster) isTraceMilestone(m *server.Server, e *event.Event, f *raft.TraceEvent) bool {
	if when := event.MilestonePolicyOf(f.Kind); when != event.MilestoneIfNew {
		return when == event.MilestoneAlways
	}
	switch f.Kind {
	case raft.TraceProposed:
		return c.isUserRequest(e)
	case raft.TraceCommit:
		return f.Total > 0 && c.isNewCommit(f)
	case raft.TracePreCandidate, raft.TraceCandidate:
		return c.isNewCampaign(m, f)
	case raft.TraceStepDown:
		return f.Aux == uint64(raft.Leader) || f.Aux == uint64(raft.Candidate) && c.termHasNoWinner(m, f.Term)
	case raft.TraceCandidateWaiting:
		return c.termHasNoWinner(m, f.Term)
	}
	return false
}

// isNewCommit reports whether a leader's commit is the first in its term or includes a client request.
func (c *Cluster) isNewCommit(f *raft.TraceEvent) bool {
	if f.Term > c.milestones.term {
		c.milestones.term = f.Term
		return true
	}
	for i := f.Index; i > raft.Index(f.Aux) && f.Index-i < raft.Index(len(c.proposals.slots)); i-- {
		if op, _ := c.proposals.get(f.Term, i); op != 0 && c.isUserRequest(&event.Event{Op: op}) {
			return true
		}
	}
	return false
}

// isNewCampaign reports whether member m's campaign is a milestone. That is the case if m is the first member to
// campaign for the term, or the first to become a candidate in it. Each member has at most one such milestone per term.
func (c *Cluster) isNewCampaign(m *server.Server, f *raft.TraceEvent) bool {
	if more := len(c.members) - len(c.milestones.campaigns); more > 0 {
		c.milestones.campaigns = append(c.milestones.campaigns, make([]campaignState, more)...)
	}
	mine, first := &c.milestones.campaigns[m.ID()-1], true
	for _, o := range c.milestones.campaigns {
		if f.Kind == raft.TraceCandidate {
			first = first && o.candidate != f.Term
		} else {
			first = first && o.requested < f.Term
		}
	}
	mine.requested = f.Term
	if f.Kind == raft.TraceCandidate {
		mine.candidate = f.Term
	}
	if !first || mine.reported == f.Term {
		return false
	}
	mine.reported = f.Term
	return true
}

// termHasNoWinner reports whether, now that a candidate has lost, no member leads the term or can still win it.
func (c *Cluster) termHasNoWinner(loser *server.Server, term raft.Term) bool {
	if v := loser.Raft(); v.Term != term || v.Lead != raft.None {
		return false
	}
	return !slices.ContainsFunc(c.members, func(m *server.Server) bool {
		if !m.Up() {
			return false
		}
		v := m.Raft()
		return v.Term == term && (v.Role == raft.Leader || v.CanWin())
	})
}
