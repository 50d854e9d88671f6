package cluster

import (
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/cluster/server"
	"etcdscope/raft"
)

// news is what has been told of the whole cluster: the second member that does the same is no stop. Like
// Event.Stop it is judgement, not state: nothing in the world looks at it, and no hash holds it.
type news struct {
	applied raft.Index // the newest entry that somebody applied
	term    raft.Term  // the newest in which a leader committed

	campaigns []campaigns // campaigns[i] are those of the member with ID i+1
}

// campaigns is what has been told of one member's campaigns.
type campaigns struct {
	asked raft.Term // the newest term for which it asked for votes or pre-votes
	stood raft.Term // the newest for which it asked for votes
	told  raft.Term // the newest of which its standing was a stop
}

// stops says whether somebody who follows the story stops at e. It sees every event once, after factStops has seen what
// members did in it.
func (c *Cluster) stops(e *event.Event) bool {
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
		stop = stop || c.asked(e) && (len(e.Leases) == 0 || e.Err != "")
	case event.ClientTimeout:
		stop = stop || c.asked(e)
	case event.WatchEvent:
		stop = stop || c.asked(e) && (e.ClientResult().N > 0 || e.Err != "")
	}
	return stop
}

// asked says whether e serves a request that somebody made, and not a step that a client takes towards a lock.
func (c *Cluster) asked(e *event.Event) bool {
	o, _ := c.clients.Op(e.Op)
	return e.Op != 0 && (o == nil || o.Parent == 0)
}

// firstApplied says whether e is the first time that its entry takes effect, and the entry is no routine: a request,
// the end of a lease, another configuration, an alarm. What is applied before any leader has committed was committed
// before the run began: the founding members.
func (c *Cluster) firstApplied(e *event.Event) bool {
	applied := e.Applied()
	if applied.Index <= c.news.applied {
		return false
	}
	if c.news.applied = applied.Index; c.news.term == 0 {
		return false
	}
	changes := func(f raft.TraceEvent) bool { return f.Kind == raft.TraceConfig }
	return c.asked(e) || applied.LeasesExpired || slices.ContainsFunc(e.Trace, changes) || e.ChangesAlarm()
}

// factStops says whether one thing that m did is a stop. A command may make several members do something.
func (c *Cluster) factStops(m *server.Server, e *event.Event, f *raft.TraceEvent) bool {
	if when := event.MilestonePolicyOf(f.Kind); when != event.MilestoneIfNew {
		return when == event.MilestoneAlways
	}
	switch f.Kind {
	case raft.TraceProposed:
		return c.asked(e)
	case raft.TraceCommit:
		return f.Of > 0 && c.commits(f)
	case raft.TracePreCandidate, raft.TraceCandidate:
		return c.stands(m, f)
	case raft.TraceStepDown:
		return f.Old == uint64(raft.Leader) || f.Old == uint64(raft.Candidate) && c.undecided(m, f.Term)
	case raft.TraceCandidateWaiting:
		return c.undecided(m, f.Term)
	}
	return false
}

// commits says whether a leader's commit is the first of its term or holds a request of a client.
func (c *Cluster) commits(f *raft.TraceEvent) bool {
	if f.Term > c.news.term {
		c.news.term = f.Term
		return true
	}
	for i := f.Index; i > raft.Index(f.Old) && f.Index-i < raft.Index(len(c.proposals.slots)); i-- {
		if op, _ := c.proposals.get(f.Term, i); op != 0 && c.asked(&event.Event{Op: op}) {
			return true
		}
	}
	return false
}

// stands says whether a campaign is news: it is the first one for its term, or the first that gets beyond pre-votes,
// and that member's has not been told already.
func (c *Cluster) stands(m *server.Server, f *raft.TraceEvent) bool {
	if more := len(c.members) - len(c.news.campaigns); more > 0 {
		c.news.campaigns = append(c.news.campaigns, make([]campaigns, more)...)
	}
	mine, first := &c.news.campaigns[m.ID()-1], true
	for _, o := range c.news.campaigns {
		if f.Kind == raft.TraceCandidate {
			first = first && o.stood != f.Term
		} else {
			first = first && o.asked < f.Term
		}
	}
	mine.asked = f.Term
	if f.Kind == raft.TraceCandidate {
		mine.stood = f.Term
	}
	if !first || mine.told == f.Term {
		return false
	}
	mine.told = f.Term
	return true
}

// undecided says whether nobody is left who can win a term, after a candidate has lost it.
func (c *Cluster) undecided(loser *server.Server, term raft.Term) bool {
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
