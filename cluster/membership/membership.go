package membership

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/hashing"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// The answers of a membership change that is refused, in etcd's words. To a client, a member that was removed is one
// that was never there.
var (
	errIDExists        = errors.New("etcdserver: member ID already exist")
	ErrIDNotFound      = errors.New("etcdserver: member not found")
	errPeerURLExists   = errors.New("etcdserver: Peer URLs already exists")
	errNotLearner      = errors.New("etcdserver: can only promote a learner member")
	errTooManyLearners = errors.New("etcdserver: too many learner members in cluster")
)

// maxLearners is etcd's --max-learners.
const maxLearners = 1

// Cluster is the cluster's members, as one of them has applied it (etcd membership.RaftCluster). It is copy-on-write:
// views and clones share its lists.
type Cluster struct {
	Members []mvcc.Member // in order of ID
	Removed []uint64      // sorted; they never come back
}

// ConfigChangeContext is what etcd puts into a configuration change beside the numbers.
type ConfigChangeContext struct {
	mvcc.Member
	IsPromote bool `json:"isPromote"`
}

func (c *Cluster) find(id uint64) (int, bool) {
	return slices.BinarySearchFunc(c.Members, id, func(m mvcc.Member, id uint64) int { return int(m.ID) - int(id) })
}

// Member returns a member, or nil.
func (c *Cluster) Member(id uint64) *mvcc.Member {
	if i, ok := c.find(id); ok {
		return &c.Members[i]
	}
	return nil
}

// IsLearner says whether id is a learner.
func (c *Cluster) IsLearner(id raft.ID) bool {
	m := c.Member(uint64(id))
	return m != nil && m.IsLearner
}

// IsIDRemoved says whether id was removed.
func (c *Cluster) IsIDRemoved(id raft.ID) bool { return slices.Contains(c.Removed, uint64(id)) }

// VotingMembers lists the members that vote.
func (c *Cluster) VotingMembers() (out []mvcc.Member) {
	for _, m := range c.Members {
		if !m.IsLearner {
			out = append(out, m)
		}
	}
	return out
}

// Put adds or replaces a member.
func (c *Cluster) Put(m mvcc.Member) {
	i, ok := c.find(m.ID)
	next := slices.Clone(c.Members)
	if ok {
		next[i] = m
	} else {
		next = slices.Insert(next, i, m)
	}
	c.Members = next
}

// remove moves a member to the removed ones, which never come back.
func (c *Cluster) remove(id uint64) {
	c.Members = slices.DeleteFunc(slices.Clone(c.Members), func(m mvcc.Member) bool { return m.ID == id })
	c.Removed = append(slices.Clip(c.Removed), id)
	slices.Sort(c.Removed)
}

// countStarted counts the voters, one left out, and those of them that have told their name, because they have once run.
func (c *Cluster) countStarted(without uint64) (members, started int) {
	for _, m := range c.VotingMembers() {
		if m.ID == without {
			continue
		}
		members++
		if m.Name != "" {
			started++
		}
	}
	return members, started
}

// IsReadyToAddVotingMember is etcd's IsReadyToAddVotingMember: with one voter more, those that have run must still be a majority.
func (c *Cluster) IsReadyToAddVotingMember() bool {
	members, started := c.countStarted(0)
	members++
	if started == 1 && members == 2 {
		return true // a cluster of one may grow: how else would it
	}
	return started >= members/2+1
}

// IsReadyToRemoveVotingMember is etcd's IsReadyToRemoveVotingMember.
func (c *Cluster) IsReadyToRemoveVotingMember(id uint64) bool {
	members, started := c.countStarted(id)
	return started >= members/2+1
}

// IsReadyToSetVoters refuses voters none of which has ever run: the cluster would be without a leader from then on. An empty list
// leaves a joint configuration.
func (c *Cluster) IsReadyToSetVoters(voters []raft.ID) bool {
	return len(voters) == 0 || slices.ContainsFunc(voters, func(id raft.ID) bool {
		m := c.Member(uint64(id))
		return m != nil && m.Name != ""
	})
}

// IsReadyToPromoteMember is etcd's IsReadyToPromoteMember: the learner counts, and as started.
func (c *Cluster) IsReadyToPromoteMember() bool {
	members, started := c.countStarted(0)
	return started+1 >= (members+1)/2+1
}

// validate is etcd's ValidateConfigurationChange: every member decides the same when it applies the change.
func (c *Cluster) validate(x raft.ConfChangeSingle, ctx *ConfigChangeContext) error {
	id := uint64(x.Node)
	existing := c.Member(id)
	if c.IsIDRemoved(x.Node) {
		return ErrIDNotFound
	}
	switch x.Type {
	case raft.ConfChangeAddNode, raft.ConfChangeAddLearnerNode:
		return c.validateAdd(x, existing, ctx)
	case raft.ConfChangeRemoveNode:
		if existing == nil {
			return ErrIDNotFound
		}
	case raft.ConfChangeUpdateNode:
		if existing == nil {
			return ErrIDNotFound
		}
		return c.checkPeerURLs(id, ctx.PeerURLs)
	}
	return nil
}

func (c *Cluster) validateAdd(x raft.ConfChangeSingle, existing *mvcc.Member, ctx *ConfigChangeContext) error {
	switch {
	case ctx.IsPromote && existing == nil:
		return ErrIDNotFound
	case ctx.IsPromote && !existing.IsLearner:
		return errNotLearner
	case ctx.IsPromote:
		return nil
	case existing != nil:
		return errIDExists
	case x.Type == raft.ConfChangeAddLearnerNode && len(c.Members)-len(c.VotingMembers()) >= maxLearners:
		return errTooManyLearners
	}
	return c.checkPeerURLs(0, ctx.PeerURLs)
}

// checkPeerURLs refuses addresses that another member has.
func (c *Cluster) checkPeerURLs(id uint64, urls []string) error {
	for _, m := range c.Members {
		if m.ID == id {
			continue
		}
		for _, u := range m.PeerURLs {
			if slices.Contains(urls, u) {
				return errPeerURLExists
			}
		}
	}
	return nil
}

// Prune removes the members that have no part in a configuration any more. It waits while that is joint.
func (c *Cluster) Prune(conf raft.ConfState) {
	if conf.Joint() {
		return
	}
	for _, m := range c.Members {
		id := raft.ID(m.ID)
		if !slices.Contains(conf.Voters, id) && !slices.Contains(conf.Learners, id) {
			c.remove(m.ID)
		}
	}
}

// apply does one valid change.
func (c *Cluster) apply(x raft.ConfChangeSingle, ctx *ConfigChangeContext) {
	id := uint64(x.Node)
	switch {
	case x.Type == raft.ConfChangeRemoveNode:
		c.remove(id)
	case x.Type == raft.ConfChangeUpdateNode:
		m := *c.Member(id)
		m.PeerURLs = ctx.PeerURLs
		c.Put(m)
	case ctx.IsPromote:
		m := *c.Member(id)
		m.IsLearner = false
		c.Put(m)
	default:
		m := ctx.Member
		m.ID, m.IsLearner = id, x.Type == raft.ConfChangeAddLearnerNode
		c.Put(m)
	}
}

// JSON is the context as etcd writes it into an entry.
func (x *ConfigChangeContext) JSON() []byte {
	text, err := json.Marshal(x)
	if err != nil {
		panic(fmt.Sprintf("a member is plain data: %v", err))
	}
	return text
}

// WithConfChange returns the membership after the changes of an entry, if all of them are valid, and the ID of the request.
func (c Cluster) WithConfChange(change *raft.ConfChange) (next Cluster, id uint64, err error) {
	id, ctx := change.ID, ConfigChangeContext{}
	switch {
	case change.V1 && change.Changes[0].Type == raft.ConfChangeRemoveNode: // etcd says no more than the ID
	case change.V1:
		if err := json.Unmarshal(change.Context, &ctx); err != nil {
			return c, id, fmt.Errorf("member: %w", err)
		}
	case len(change.Context) > 0:
		if _, err := fmt.Sscanf(string(change.Context), "%d", &id); err != nil {
			return c, id, fmt.Errorf("request: %w", err)
		}
	}
	next = c
	for _, x := range change.Changes {
		changeCtx := ctx
		if !change.V1 {
			changeCtx = next.contextFor(x)
		}
		if err := next.validate(x, &changeCtx); err != nil {
			return c, id, err
		}
		if !change.V1 && x.Type == raft.ConfChangeRemoveNode {
			continue // it votes until the joint configuration ends: see settle
		}
		next.apply(x, &changeCtx)
	}
	return next, id, nil
}

// contextFor returns the context of one member in a change of several: it is new, or a learner that votes from now on.
func (c *Cluster) contextFor(x raft.ConfChangeSingle) ConfigChangeContext {
	id := uint64(x.Node)
	return ConfigChangeContext{
		Member:    mvcc.Member{ID: id, PeerURLs: []string{api.PeerURL(id)}},
		IsPromote: x.Type == raft.ConfChangeAddNode && c.IsLearner(x.Node),
	}
}

// Mix folds the membership into a fingerprint.
func (c *Cluster) Mix(h *hashing.Hasher) {
	for i := range c.Members {
		x := &c.Members[i]
		h.Uint(x.ID)
		h.Bool(x.IsLearner)
		h.Text(x.Name)
		for _, url := range x.PeerURLs {
			h.Text(url)
		}
	}
	for _, id := range c.Removed {
		h.Uint(id)
	}
}
