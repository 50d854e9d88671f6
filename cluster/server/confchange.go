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

// clusterServer checks, proposes and applies membership changes.
type clusterServer struct {
	*env
	raft     confChangeRaft
	state    *stateMachine
	proposer *proposer

	stopping bool // whether this member has been removed and has scheduled its own stop
}

// confChangeRaft is the part of raftNode that the clusterServer uses.
type confChangeRaft interface {
	status() raft.View
	applyConfChange(cc raft.ConfChange) (raft.ConfState, error)
}

// readyPercentThreshold is the fraction of the leader's log that a learner must have before it can be promoted.
const readyPercentThreshold = 0.9

func (c *clusterServer) inject(v *env, r confChangeRaft, sm *stateMachine, p *proposer) {
	c.env, c.raft, c.state, c.proposer = v, r, sm, p
}

// submit checks and proposes a membership change. Only the leader knows a learner's progress, so other members forward
// promotions to it.
func (c *clusterServer) submit(p proposal, e *event.Event) {
	req := p.Request
	if _, ok := req.Body.(*api.MemberPromote); ok && c.raft.status().Role != raft.Leader {
		if !c.proposer.waitForLeader(p, e) {
			task := event.Task{Kind: event.ClientRequest, Op: req.ID, Request: req, Cause: e.ID}
			c.host.SendToPeer(c.raft.status().Lead, task)
			e.Note.Code = event.ForwardedToLeader
		}
		return
	}
	if err := c.checkChange(req); err != nil {
		c.reject(req, apierr.Message(err), e)
		return
	}
	cc := c.confChange(req, p.id)
	p.confChange = &cc
	c.proposer.proposeOrWait(p, e)
}

// checkChange rejects a change that would endanger the quorum (--strict-reconfig-check), and the promotion of a learner
// that has not caught up.
func (c *clusterServer) checkChange(req *api.Request) error {
	strict, since := c.ruleOn(config.RuleStrictReconfig), c.now()-req.Caller.HealthInterval(&c.config.Timing)
	switch body := req.Body.(type) {
	case *api.MemberAdd:
		if strict {
			return c.mayAddMember(body.Learner, since)
		}
	case *api.MemberRemove:
		if strict {
			return c.mayRemoveMember(body.ID, since)
		}
	case *api.MemberPromote:
		if err := c.checkLearnerReady(body.ID); err != nil {
			return err
		}
		if strict && !c.state.cluster.IsReadyToPromoteMember() {
			return apierr.ErrNotEnoughStartedMembers
		}
	case *api.MemberSet:
		if strict && !c.state.cluster.IsReadyToSetVoters(body.Voters) {
			return apierr.ErrNotEnoughStartedMembers
		}
	}
	return nil
}

func (c *clusterServer) mayAddMember(learner bool, since clock.Time) error {
	switch voters := c.state.cluster.VotingMembers(); {
	case !learner && !c.state.cluster.IsReadyToAddVotingMember():
		return apierr.ErrNotEnoughStartedMembers
	case len(voters) == 1: // a single-member cluster could never grow otherwise
	case c.numConnectedSince(voters, since) < (len(voters)+1)/2+1: // the new quorum, without the new member
		return apierr.ErrUnhealthy
	}
	return nil
}

func (c *clusterServer) mayRemoveMember(id raft.ID, since clock.Time) error {
	switch voters := c.state.cluster.VotingMembers(); {
	case c.state.cluster.IsLearner(id):
	case !c.state.cluster.IsReadyToRemoveVotingMember(uint64(id)):
		return apierr.ErrNotEnoughStartedMembers
	case id != c.id && !c.host.ConnectedSince(id, c.now()): // a member that is down is not part of the active quorum
	case c.numConnectedSince(voters, since)-1 < 1+(len(voters)-1)/2:
		return apierr.ErrUnhealthy
	}
	return nil
}

// checkLearnerReady returns an error unless the learner id has nearly caught up with the leader (etcd: isLearnerReady).
func (c *clusterServer) checkLearnerReady(id raft.ID) error {
	if !c.ruleOn(config.RuleLearnerReady) {
		return nil
	}
	var leaderMatch, learnerMatch raft.Index
	found := false
	for _, p := range c.raft.status().Progress {
		switch p.ID {
		case c.id:
			leaderMatch = p.Match
		case id:
			learnerMatch, found = p.Match, true
		}
	}
	switch {
	case !found:
		return membership.ErrIDNotFound
	case float64(learnerMatch) < readyPercentThreshold*float64(leaderMatch):
		return apierr.ErrLearnerNotReady
	}
	return nil
}

// numConnectedSince counts the members that have been connected continuously since the given time, including this one.
func (c *clusterServer) numConnectedSince(members []mvcc.Member, since clock.Time) (n int) {
	for _, m := range members {
		if raft.ID(m.ID) == c.id || c.host.ConnectedSince(raft.ID(m.ID), since) {
			n++
		}
	}
	return n
}

// connectedToQuorumSince reports whether a majority of members has been connected continuously since the given time.
func (c *clusterServer) connectedToQuorumSince(since clock.Time) bool {
	members := c.state.cluster.Members
	return c.numConnectedSince(members, since) >= len(members)/2+1
}

// confChange builds the configuration change for req. As in etcd, a change concerns a single member, whose attributes
// are stored as JSON in the change's context. Only a MemberSet request can change several members at once.
func (c *clusterServer) confChange(req *api.Request, requestID uint64) raft.ConfChange {
	var ctx membership.ConfigChangeContext
	change := raft.ConfChangeSingle{Type: raft.ConfChangeRemoveNode}
	switch body := req.Body.(type) {
	case *api.MemberSet:
		return c.jointConfChange(body, requestID)
	case *api.MemberAdd:
		ctx.PeerURLs, ctx.IsLearner = api.PeerURLs(body.Addr, body.ID), body.Learner
		change.Type = raft.ConfChangeAddNode
		if body.Learner {
			change.Type = raft.ConfChangeAddLearnerNode
		}
	case *api.MemberPromote:
		ctx.IsPromote = true
		change.Type = raft.ConfChangeAddNode
	case *api.MemberUpdate:
		ctx.PeerURLs = api.PeerURLs(body.Addr, body.ID)
		change.Type = raft.ConfChangeUpdateNode
	}
	change.Node = api.TraitsOf(req.Body).Members[0]
	ctx.ID = uint64(change.Node)
	return raft.ConfChange{V1: true, ID: requestID, Changes: []raft.ConfChangeSingle{change}, Context: ctx.JSON()}
}

// jointConfChange builds the change from the current members to a new set of voters. With no voters, it leaves a joint
// configuration. etcd's server never uses joint consensus.
func (c *clusterServer) jointConfChange(set *api.MemberSet, requestID uint64) raft.ConfChange {
	cc := raft.ConfChange{Context: fmt.Appendf(nil, "%d", requestID)}
	if len(set.Voters) == 0 {
		return cc
	}
	cc.Transition = set.Transition
	for _, m := range c.state.cluster.Members {
		if id := raft.ID(m.ID); !slices.Contains(set.Voters, id) {
			cc.Changes = append(cc.Changes, raft.ConfChangeSingle{Type: raft.ConfChangeRemoveNode, Node: id})
		}
	}
	for _, id := range set.Voters {
		if m := c.state.cluster.Member(uint64(id)); m == nil || m.IsLearner {
			cc.Changes = append(cc.Changes, raft.ConfChangeSingle{Type: raft.ConfChangeAddNode, Node: id})
		}
	}
	return cc
}

// applyConfChange applies a committed configuration change, and returns its request ID and response.
//
// Validation is deterministic, so all members reject the same changes. In place of a rejected change, Raft is given a
// change for raft.None, which has no effect. The membership and the backend are updated only if Raft accepts the whole
// change.
func (c *clusterServer) applyConfChange(entry *raft.Entry, e *event.Event) (uint64, *api.Response) {
	cc, err := raft.DecodeConfChange(entry.Type, entry.Data)
	if err != nil {
		e.Note = event.Note{Code: event.EntryUndecodable, Text: err.Error()}
		return 0, nil
	}
	next, requestID, err := c.state.cluster.WithConfChange(&cc)
	effective := cc
	if err != nil {
		effective = raft.ConfChange{Changes: []raft.ConfChangeSingle{{Node: raft.None}}}
	}
	removedBefore := c.state.cluster.Removed
	conf, raftErr := c.raft.applyConfChange(effective)
	if err = cmp.Or(err, raftErr); err == nil {
		if !cc.V1 {
			next.Prune(conf)
		}
		err = errors.Join(next.SaveChanges(&c.state.cluster, c.state.kv), membership.SaveConfState(conf, c.state.kv))
		c.state.cluster = next
	}
	c.handleRemovals(removedBefore, e)
	resp := &api.Response{Rev: c.state.kv.Revision(), Members: c.state.cluster.Members}
	if err != nil {
		e.Err, resp.Err = err.Error(), err.Error()
	}
	return requestID, resp
}

// handleRemovals disconnects newly removed members, that is, those not listed in removedBefore. When such a member
// reconnects, it learns that it has been removed.
//
// If this member itself was removed, it stops after ten heartbeat intervals, so that its last messages can still be
// sent. Usually a peer's rejection stops it sooner.
func (c *clusterServer) handleRemovals(removedBefore []uint64, e *event.Event) {
	for _, id := range c.state.cluster.Removed {
		if !slices.Contains(removedBefore, id) && raft.ID(id) != c.id && c.rejectsPeer(raft.ID(id)) {
			c.notifyRemoved(raft.ID(id), e.ID)
		}
	}
	if c.state.cluster.IsIDRemoved(c.id) && !c.stopping {
		t := &c.config.Timing
		c.stopping = true
		c.after(10*t.Ticks(t.Heartbeat), event.Task{Kind: event.MemberStop, Cause: e.ID})
	}
}

func (c *clusterServer) notifyRemoved(id raft.ID, cause uint64) {
	c.host.SendToPeer(id, event.Task{Kind: event.MemberStop, Cause: cause})
}

// rejectsPeer reports whether messages from id are ignored because that member has been removed.
func (c *clusterServer) rejectsPeer(id raft.ID) bool {
	return c.state.cluster.IsIDRemoved(id) && c.ruleOn(config.RuleRejectRemovedMember)
}
