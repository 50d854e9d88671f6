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

// Errors for invalid membership changes, with etcd's messages. A removed member is reported as not found.
var (
	errIDExists        = errors.New("etcdserver: member ID already exist")
	ErrIDNotFound      = errors.New("etcdserver: member not found")
	errPeerURLExists   = errors.New("etcdserver: Peer URLs already exists")
	errNotLearner      = errors.New("etcdserver: can only promote a learner member")
	errTooManyLearners = errors.New("etcdserver: too many learner members in cluster")
)

// maxLearners is the default of etcd's --max-learners.
const maxLearners = 1

// Cluster is the membership as of the last applied entry (etcd: RaftCluster). Its slices are copy-on-write, so copies
// of a Cluster are independent.
type Cluster struct {
	Members []mvcc.Member // sorted by ID
	Removed []uint64      // sorted; these IDs can never be used again
}

// ConfigChangeContext is the context that etcd attaches to a configuration change.
type ConfigChangeContext struct {
	mvcc.Member
	IsPromote bool `json:"isPromote"`
}

func (c *Cluster) find(id uint64) (int, bool) {
	return slices.BinarySearchFunc(c.Members, id, func(m mvcc.Member, id uint64) int { return int(m.ID) - int(id) })
}

// Member returns the member with the given ID, or nil if there is none.
func (c *Cluster) Member(id uint64) *mvcc.Member {
	if i, ok := c.find(id); ok {
		return &c.Members[i]
	}
	return nil
}

// IsLearner reports whether id is a learner.
func (c *Cluster) IsLearner(id raft.ID) bool {
	m := c.Member(uint64(id))
	return m != nil && m.IsLearner
}

// IsIDRemoved reports whether id has been removed from the cluster.
func (c *Cluster) IsIDRemoved(id raft.ID) bool { return slices.Contains(c.Removed, uint64(id)) }

// VotingMembers returns the members that are not learners.
func (c *Cluster) VotingMembers() (out []mvcc.Member) {
	for _, m := range c.Members {
		if !m.IsLearner {
			out = append(out, m)
		}
	}
	return out
}

// Put adds m, or replaces the member with the same ID.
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

// remove deletes a member and records its ID as removed.
func (c *Cluster) remove(id uint64) {
	c.Members = slices.DeleteFunc(slices.Clone(c.Members), func(m mvcc.Member) bool { return m.ID == id })
	c.Removed = append(slices.Clip(c.Removed), id)
	slices.Sort(c.Removed)
}

// countStarted returns the number of voters other than exclude, and how many of them have started. A member has started
// once it has published its name.
func (c *Cluster) countStarted(exclude uint64) (members, started int) {
	for _, m := range c.VotingMembers() {
		if m.ID == exclude {
			continue
		}
		members++
		if m.Name != "" {
			started++
		}
	}
	return members, started
}

// IsReadyToAddVotingMember reports whether the started voters would still form a quorum after a voter is added.
func (c *Cluster) IsReadyToAddVotingMember() bool {
	members, started := c.countStarted(0)
	members++
	if started == 1 && members == 2 {
		return true // a single-member cluster could never grow otherwise
	}
	return started >= members/2+1
}

// IsReadyToRemoveVotingMember reports whether the started voters would still form a quorum after id is removed.
func (c *Cluster) IsReadyToRemoveVotingMember(id uint64) bool {
	members, started := c.countStarted(id)
	return started >= members/2+1
}

// IsReadyToSetVoters reports whether at least one of the new voters has started; otherwise the cluster could never
// elect a leader. An empty list, which leaves a joint configuration, is always accepted.
func (c *Cluster) IsReadyToSetVoters(voters []raft.ID) bool {
	return len(voters) == 0 || slices.ContainsFunc(voters, func(id raft.ID) bool {
		m := c.Member(uint64(id))
		return m != nil && m.Name != ""
	})
}

// IsReadyToPromoteMember reports whether the started voters would still form a quorum after a learner is promoted. The
// learner counts as started.
func (c *Cluster) IsReadyToPromoteMember() bool {
	members, started := c.countStarted(0)
	return started+1 >= (members+1)/2+1
}

// validate returns an error if a single membership change is invalid (etcd: ValidateConfigurationChange). It runs at
// apply time, so the result is the same on every member.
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

// checkPeerURLs returns an error if a member other than id uses one of urls.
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

// Prune removes the members that are not in conf. It does nothing while conf is a joint configuration.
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

// apply updates the membership with a single change, which must have passed validate.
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

// JSON returns the context in the encoding that etcd uses in log entries.
func (x *ConfigChangeContext) JSON() []byte {
	text, err := json.Marshal(x)
	if err != nil {
		panic(fmt.Sprintf("cannot marshal member: %v", err))
	}
	return text
}

// WithConfChange returns the membership after change, and the ID of the request that proposed it. If any part of the
// change is invalid, it returns the unchanged membership and an error.
func (c Cluster) WithConfChange(change *raft.ConfChange) (next Cluster, id uint64, err error) {
	id, ctx := change.ID, ConfigChangeContext{}
	switch {
	case change.V1 && change.Changes[0].Type == raft.ConfChangeRemoveNode: // etcd attaches no context
	case change.V1:
		if err := json.Unmarshal(change.Context, &ctx); err != nil {
			return c, id, fmt.Errorf("cannot decode member: %w", err)
		}
	case len(change.Context) > 0:
		if _, err := fmt.Sscanf(string(change.Context), "%d", &id); err != nil {
			return c, id, fmt.Errorf("cannot decode request ID: %w", err)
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
			continue // it remains a voter until the joint configuration ends; see Prune
		}
		next.apply(x, &changeCtx)
	}
	return next, id, nil
}

// contextFor returns the context for one part of a multi-member change, which either adds a new member or promotes a
// learner.
func (c *Cluster) contextFor(x raft.ConfChangeSingle) ConfigChangeContext {
	id := uint64(x.Node)
	return ConfigChangeContext{
		Member:    mvcc.Member{ID: id, PeerURLs: []string{api.PeerURL(id)}},
		IsPromote: x.Type == raft.ConfChangeAddNode && c.IsLearner(x.Node),
	}
}

// HashInto adds the membership to the hash h.
func (c *Cluster) HashInto(h *hashing.Hasher) {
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
