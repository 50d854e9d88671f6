package invariant

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// World is a cluster right after an event. Most events need a look at one member or one request only: a whole view
// costs more than all else that is done to judge them.
type World interface {
	// PartialView is everything but what is on its way.
	PartialView() *state.View
	// Raft is one member's part in Raft, or nil when there is no such member.
	Raft(id raft.ID) *raft.View
	// Op is a client's request, or nil when it is forgotten.
	Op(id api.OpID) *api.Op
	// Changes lists what the revisions first to last have changed in the keys of a member that runs.
	Changes(id raft.ID, first, last int64) []mvcc.Event
}

func (c *Checker) view() *state.View { return c.world.PartialView() }

func (c *Checker) raft(id raft.ID) *raft.View { return c.world.Raft(id) }

func (c *Checker) operation(id api.OpID) *api.Op { return c.world.Op(id) }
