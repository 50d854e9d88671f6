package cluster

import (
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/server"
	"etcdscope/cluster/state"
	"etcdscope/raft"
	"etcdscope/raft/reachable"
)

// CheckInitialState returns an error if s has an invalid number of members or no execution of Raft can reach it.
func CheckInitialState(s *control.InitialState) error {
	if len(s.Members) < 1 || len(s.Members) > config.MaxNodes {
		return config.SizeError(len(s.Members))
	}
	if reachable.Check(s.Members).Kind == reachable.None {
		if verdict, _ := reachable.Find(s.Members); verdict != reachable.No {
			return nil
		}
	}
	return errUnreachable(s)
}

// Reinitialize discards the members, network and clients, and starts new members from the state s. Time and event IDs
// continue.
func (c *Cluster) Reinitialize(s *control.InitialState, e *event.Event) {
	e.AddChange(fault.Change{Kind: fault.Reinitialized})
	begin := *s
	verdict, members := reachable.Find(s.Members)
	if begin.Members = members; verdict == reachable.Unknown {
		e.Note.Code = event.ReachabilityUnknown
	}
	next := *c.config
	next.Nodes = len(s.Members)
	for _, m := range c.members {
		if err := m.Close(); err != nil {
			e.Err = err.Error()
		}
	}
	c.config, c.origin = &next, &server.Origin{InitialState: &begin, EventID: e.ID}
	c.clients = c.clients.NewEmpty(c.config)
	c.queue, c.held, c.faults = clock.Queue[event.ScheduledEvent]{}, nil, nil
	c.generators, c.activity = [numSlots]generatorState{}, activityRecorder{}
	c.proposals, c.terms, c.milestones, c.view = proposalRing{}, state.CommittedTerms{}, milestoneState{}, nil
	if err := c.bootstrap(e.ID); err != nil {
		e.Err = err.Error()
	}
	for _, m := range c.members {
		c.terms.Add(m.Raft(), 0, m.Raft().Commit)
	}
}

// unreachableReasons maps the findings of package reachable to error reasons.
var unreachableReasons = [...]errdefs.Reason{
	reachable.None: errdefs.StateUnreachable, reachable.TermsDecrease: errdefs.StateTermsDecrease,
	reachable.TermAhead:       errdefs.StateTermAhead,
	reachable.CommitBeyondLog: errdefs.StateCommitBeyondLog, reachable.LogMismatch: errdefs.StateLogMismatch,
	reachable.TwoLeaders: errdefs.StateTwoLeaders, reachable.CommitConflict: errdefs.StateCommitConflict,
	reachable.CommitWithoutQuorum: errdefs.StateNoQuorum, reachable.ImpossibleVote: errdefs.StateBadVote,
	reachable.ImpossibleTerm:   errdefs.StateBadTerm,
	reachable.ImpossibleCommit: errdefs.StateBadCommit, reachable.ImpossibleLeader: errdefs.StateNoLeader,
}

// errUnreachable returns an error that explains why no execution of Raft can reach s. The error's hint lists the
// command arguments to change in order to get the nearest reachable state.
func errUnreachable(s *control.InitialState) error {
	f, near := reachable.Explain(s.Members)
	r := &errdefs.CommandError{
		Reason: unreachableReasons[f.Kind], Member: f.Member, N: int64(f.Index), Limit: int64(f.Term),
	}
	if f.Kind == reachable.CommitBeyondLog {
		r.Limit = int64(len(s.Members[f.Member-1].Log))
	}
	if f.Peer != raft.None {
		r.Text = api.MemberName(f.Peer)
		if f.Kind == reachable.ImpossibleCommit {
			r.Reason = errdefs.StateMissingEntry
		}
	}
	if near == nil {
		return r
	}
	requested, nearest := s.Args(), (&control.InitialState{Members: near, Values: s.Values}).Args()
	nearest = slices.DeleteFunc(nearest, func(w string) bool { return slices.Contains(requested, w) })
	r.Hint = strings.Join(nearest, " ")
	return r
}
