package cluster

import (
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/cluster/server"
	"etcdscope/raft"
)

// milestoneState is what has been told of the whole cluster: the second member that does the same is no stop. Like
// Event.Stop it is judgement, not state: nothing in the world looks at it, and no hash holds it.
type milestoneState struct {
	applied raft.Index // the newest entry that somebody applied
	term    raft.Term  // the newest in which a leader committed

	campaigns []campaignState // campaigns[i] are those of the member with ID i+1
}

// campaignState is what has been told of one member's campaigns.
type campaignState struct {
	requested raft.Term // the newest term for which it asked for votes or pre-votes
	candidate raft.Term // the newest for which it asked for votes
	reported  raft.Term // the newest of which its standing was a stop
}

// isMilestone says whether somebody who follows the story stops at e. It sees every event once, after factStops has seen what
// members did in it.
func (c *Cluster) isMilestone(e *event.Event) bool {
	stop := e.Milestone || e.Lock != nil || e.DiskFailed
	switch e.Kind {
	case event.UserCommand, event.SnapshotInstall, event.MemberStop:
		stop = true
	case event.InitialCheck:
		stop = stop || e.Err != "" // the member does not start
	case event.AutoCompact, event.LeaseExpire:
		stop = stop || e.HasProposal()
	case event.Apply:
		stop = c.firstApplied(e) || stop
	case event.ClientResponse:
		stop = stop || c.isUserRequest(e) && (len(e.Leases) == 0 || e.Err != "")
	case event.ClientTimeout:
		stop = stop || c.isUserRequest(e)
	case event.WatchEvent:
		stop = stop || c.isUserRequest(e) && (e.ClientResult().N > 0 || e.Err != "")
	}
	return stop
}

// isUserRequest says whether e serves a request that somebody made, and not a step that a client takes towards a lock.
func (c *Cluster) isUserRequest(e *event.Event) bool {
	o, _ := c.clients.Op(e.Op)
	return e.Op != 0 && (o == nil || o.Parent == 0)
}

// firstApplied says whether e is the first time that its entry takes effect, and the entry is no routine: a request,
// the end of a lease, another configuration, an alarm. What is applied before any leader has committed was committed
// before the run began: the founding members.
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

// isTraceMilestone says whether one thing that m did is a stop. A command may make several members do something.
func (c *Cluster) isTraceMilestone(m *server.Server, e *event.Event, f *raft.TraceEvent) bool {
	if when := event.MilestonePolicyOf(f.Kind); when != event.MilestoneIfNew {
		return when == event.MilestoneAlways
	}
	switch f.Kind {
	case raft.TraceProposed:
		return c.isUserRequest(e)
	case raft.TraceCommit:
		return f.Of > 0 && c.isNewCommit(f)
	case raft.TracePreCandidate, raft.TraceCandidate:
		return c.isNewCampaign(m, f)
	case raft.TraceStepDown:
		return f.Old == uint64(raft.Leader) || f.Old == uint64(raft.Candidate) && c.termHasNoWinner(m, f.Term)
	case raft.TraceCandidateWaiting:
		return c.termHasNoWinner(m, f.Term)
	}
	return false
}

// isNewCommit says whether a leader's commit is the first of its term or holds a request of a client.
func (c *Cluster) isNewCommit(f *raft.TraceEvent) bool {
	if f.Term > c.milestones.term {
		c.milestones.term = f.Term
		return true
	}
	for i := f.Index; i > raft.Index(f.Old) && f.Index-i < raft.Index(len(c.proposals.slots)); i-- {
		if op, _ := c.proposals.get(f.Term, i); op != 0 && c.isUserRequest(&event.Event{Op: op}) {
			return true
		}
	}
	return false
}

// isNewCampaign says whether a campaign is news: it is the first one for its term, or the first that gets beyond pre-votes,
// and that member's has not been told already.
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

// termHasNoWinner says whether nobody is left who can win a term, after a candidate has lost it.
func (c *Cluster) termHasNoWinner(loser *server.Server, term raft.Term) bool {
	if v := loser.Raft(); v.Term != term || v.Lead != raft.None {
		return false
	}
	return !slices.ContainsFunc(c.members, func(m *server.Server) bool {
		if !m.Up() {
			return false
		}
		v := m.Raft()
		return v.Term == term && (v.Role == raft.Leader || v.MayWin())
	})
}
