package server

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/membership"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// askMember checks a change of the membership as etcd's server does, and proposes it. Only the leader can judge a
// promotion: other members hand the request on to it.
func (m *Server) askMember(o *api.Request, w waiter, e *event.Event) {
	if _, ok := o.Body.(*api.MemberPromote); ok && m.node.View().Role != raft.Leader {
		if !m.led() {
			m.waitForLeader(w, e)
			return
		}
		m.host.SendToPeer(m.node.View().Lead, event.Task{Kind: event.ClientRequest, Op: o.ID, Request: o, Cause: e.ID})
		e.Note.Code = event.ForwardedToLeader
		return
	}
	change := m.confChange(o, w.id)
	w.change = &change
	m.hand(w, m.mayChange(o), e)
}

// mayChange is etcd's strict reconfiguration check (--strict-reconfig-check).
func (m *Server) mayChange(o *api.Request) error {
	strict, since := m.config.On(config.RuleStrictReconfig), m.host.Now()-o.Caller.HealthInterval(&m.config.Timing)
	switch b := o.Body.(type) {
	case *api.MemberAdd:
		return m.mayAdd(b.Learner, strict, since)
	case *api.MemberRemove:
		return m.mayRemove(b.ID, strict, since)
	case *api.MemberPromote:
		if err := m.learnerReady(b.ID); err != nil || !strict {
			return err
		}
		if !m.membership.IsReadyToPromoteMember() {
			return apierr.ErrNotEnoughStartedMembers
		}
	case *api.MemberSet:
		if strict && !m.membership.IsReadyToSetVoters(b.Voters) {
			return apierr.ErrNotEnoughStartedMembers
		}
	}
	return nil
}

func (m *Server) mayAdd(learner, strict bool, since clock.Time) error {
	switch voters := m.membership.VotingMembers(); {
	case !strict:
	case !learner && !m.membership.IsReadyToAddVotingMember():
		return apierr.ErrNotEnoughStartedMembers
	case len(voters) == 1: // a cluster of one may grow
	case m.connected(voters, since) < (len(voters)+1)/2+1: // the new one does not run yet
		return apierr.ErrUnhealthy
	}
	return nil
}

func (m *Server) mayRemove(id raft.ID, strict bool, since clock.Time) error {
	voters := m.membership.VotingMembers()
	switch {
	case !strict || m.membership.IsLearner(id):
	case !m.membership.IsReadyToRemoveVotingMember(uint64(id)):
		return apierr.ErrNotEnoughStartedMembers
	case id != m.id && !m.host.ConnectedSince(id, m.host.Now()): // a member that is down is no part of the active quorum
	case m.connected(voters, since)-1 < 1+(len(voters)-1)/2:
		return apierr.ErrUnhealthy
	}
	return nil
}

// learnerShare is how much of the leader's log a learner must hold to be promoted (etcd readyPercentThreshold).
const learnerShare = 0.9

func (m *Server) learnerReady(id raft.ID) error {
	if !m.config.On(config.RuleLearnerReady) {
		return nil
	}
	v := m.node.View()
	var own, learner raft.Index
	known := false
	for _, p := range v.Progress {
		switch p.ID {
		case m.id:
			own = p.Match
		case id:
			learner, known = p.Match, true
		}
	}
	switch {
	case !known:
		return membership.ErrIDNotFound
	case float64(learner) < learnerShare*float64(own):
		return apierr.ErrLearnerNotReady
	}
	return nil
}

// connected counts the members that this one has talked to since a time, itself included.
func (m *Server) connected(members []mvcc.Member, since clock.Time) (n int) {
	for _, v := range members {
		if raft.ID(v.ID) == m.id || m.host.ConnectedSince(raft.ID(v.ID), since) {
			n++
		}
	}
	return n
}

// confChange is the change as etcd proposes it: one member, with everything about it as JSON. Several at once go
// through a joint configuration, which etcd's own server never asks for.
func (m *Server) confChange(o *api.Request, id uint64) raft.ConfChange {
	var with membership.ConfigChangeContext
	change := raft.ConfChangeSingle{Type: raft.ConfChangeRemoveNode}
	switch b := o.Body.(type) {
	case *api.MemberSet:
		return m.confSet(b, id)
	case *api.MemberAdd:
		with.PeerURLs, with.IsLearner = api.PeerURLs(b.Addr, b.ID), b.Learner
		change.Type = raft.ConfChangeAddNode
		if b.Learner {
			change.Type = raft.ConfChangeAddLearnerNode
		}
	case *api.MemberPromote:
		with.IsPromote = true
		change.Type = raft.ConfChangeAddNode
	case *api.MemberUpdate:
		with.PeerURLs = api.PeerURLs(b.Addr, b.ID)
		change.Type = raft.ConfChangeUpdateNode
	}
	change.Node = api.TraitsOf(o.Body).Members[0]
	with.ID = uint64(change.Node)
	return raft.ConfChange{V1: true, ID: id, Changes: []raft.ConfChangeSingle{change}, Context: with.JSON()}
}

// confSet is the change from the current voters to others, or the end of a joint configuration.
func (m *Server) confSet(s *api.MemberSet, id uint64) raft.ConfChange {
	change := raft.ConfChange{Context: fmt.Appendf(nil, "%d", id)}
	if len(s.Voters) == 0 {
		return change
	}
	change.Transition = s.Transition
	for _, v := range m.membership.Members {
		if !slices.Contains(s.Voters, raft.ID(v.ID)) {
			x := raft.ConfChangeSingle{Type: raft.ConfChangeRemoveNode, Node: raft.ID(v.ID)}
			change.Changes = append(change.Changes, x)
		}
	}
	for _, v := range s.Voters {
		if have := m.membership.Member(uint64(v)); have == nil || have.IsLearner {
			change.Changes = append(change.Changes, raft.ConfChangeSingle{Type: raft.ConfChangeAddNode, Node: v})
		}
	}
	return change
}

// configure applies a committed configuration change. All members refuse the same changes: Raft then applies a change
// of node None, which has no effect. Only a change that Raft has taken as a whole reaches membership and database.
func (m *Server) configure(entry *raft.Entry, e *event.Event) (uint64, *api.Response) {
	change, err := raft.DecodeConfChange(entry.Type, entry.Data)
	if err != nil {
		e.Note = event.Note{Code: event.EntryUndecodable, Text: err.Error()}
		return 0, nil
	}
	next, id, err := m.membership.WithConfChange(&change)
	taken := change
	if err != nil {
		taken = raft.ConfChange{Changes: []raft.ConfChangeSingle{{Node: raft.None}}}
	}
	before := m.membership.Removed
	conf, impossible := m.node.ApplyConfChange(taken)
	if err = cmp.Or(err, impossible); err == nil {
		if !change.V1 {
			next.Prune(conf)
		}
		err = errors.Join(next.SaveChanges(&m.membership, m.store), membership.SaveConfState(conf, m.store))
		m.membership = next
	}
	m.afterConf(before, e)
	out := &api.Response{Rev: m.store.Revision(), Members: m.membership.Members}
	if err != nil {
		e.Err, out.Err = err.Error(), err.Error()
	}
	return id, out
}

// afterConf parts with members that were removed since before, and stops a member that finds itself removed. etcd lets
// it live for a second, so that others hear what it has to say; mostly one of them tells it sooner that it is out.
func (m *Server) afterConf(before []uint64, e *event.Event) {
	m.partWith(before, e)
	if m.membership.IsIDRemoved(m.id) {
		t := m.config.Timing
		m.leave(10*t.Ticks(t.Heartbeat), e.ID)
	}
}

// partWith closes the connections to members that have just been removed. They dial again, and hear why nobody listens.
func (m *Server) partWith(before []uint64, e *event.Event) {
	for _, id := range m.membership.Removed {
		if !slices.Contains(before, id) && raft.ID(id) != m.id && m.shutsOut(raft.ID(id)) {
			m.NotifyRemoved(raft.ID(id), e.ID)
		}
	}
}
