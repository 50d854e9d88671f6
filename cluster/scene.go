package cluster

import (
	"slices"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/server"
	"etcdscope/raft"
	"etcdscope/raft/reachable"
)

// CheckScene refuses logs that no run of Raft leads to.
func CheckScene(s *event.Scene) error {
	if len(s.Members) < 1 || len(s.Members) > config.MaxNodes {
		return config.WrongSize(len(s.Members))
	}
	if reachable.Check(s.Members).Kind == reachable.None {
		if answer, _ := reachable.Find(s.Members); answer != reachable.No {
			return nil
		}
	}
	return noRun(s)
}

// BeginAnew ends this world and begins another one, in which the members start on the disks of a scene. Time goes on.
func (c *Cluster) BeginAnew(s *event.Scene, e *event.Event) {
	e.Changed(event.Change{Kind: event.BegunAnew})
	begin := *s
	answer, members := reachable.Find(s.Members)
	if begin.Members = members; answer == reachable.Unsure {
		e.Note.Code = event.WithoutProof
	}
	next := *c.config
	next.Nodes = len(s.Members)
	for _, m := range c.members {
		if err := m.Close(); err != nil {
			e.Err = err.Error()
		}
	}
	c.config, c.origin = &next, &server.Origin{Scene: &begin, EventID: e.ID}
	c.clients = c.clients.Anew(c.config)
	c.queue, c.held = clock.Queue[event.Due]{}, nil
	c.proposals, c.terms, c.news, c.view = ring{}, event.Terms{}, news{}, nil
	if err := c.found(e.ID); err != nil {
		e.Err = err.Error()
	}
	for _, m := range c.members {
		c.terms.Add(m.Raft(), 0, m.Raft().Commit)
	}
}

// reasons are what package reachable finds, as people hear it.
var reasons = [...]errdefs.Reason{
	reachable.None: errdefs.NoRun, reachable.TermsFall: errdefs.SceneTermsFall,
	reachable.TermAhead: errdefs.SceneTermAhead,
	reachable.BeyondLog: errdefs.SceneBeyondLog, reachable.Mismatch: errdefs.SceneMismatch,
	reachable.TwoLeaders: errdefs.SceneTwoLeaders, reachable.CommitsApart: errdefs.SceneCommitApart,
	reachable.TooFewStore: errdefs.SceneTooFew, reachable.NoVote: errdefs.SceneVote, reachable.NoTerm: errdefs.SceneTerm,
	reachable.NoCommit: errdefs.SceneCommit, reachable.NoLeader: errdefs.SceneLeader,
}

// noRun says why no run leads to a scene, and what to write instead: the words that another scene near by has.
func noRun(s *event.Scene) error {
	f, near := reachable.Why(s.Members)
	r := &errdefs.Refusal{Reason: reasons[f.Kind], Member: f.Member, N: int64(f.Index), Of: int64(f.Term)}
	if f.Kind == reachable.BeyondLog {
		r.Of = int64(len(s.Members[f.Member-1].Log))
	}
	if f.Other != raft.None {
		r.Text = event.Name(f.Other)
		if f.Kind == reachable.NoCommit {
			r.Reason = errdefs.SceneLacks
		}
	}
	if near == nil {
		return r
	}
	asked, instead := s.Words(), (&event.Scene{Members: near, Values: s.Values}).Words()
	instead = slices.DeleteFunc(instead, func(w string) bool { return slices.Contains(asked, w) })
	r.Write = strings.Join(instead, " ")
	return r
}
