package invariant

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// State gives a Checker access to the cluster right after an event. It has narrow accessors because most events concern
// one member or request, and building a full view would dominate the cost of checking.
type State interface {
	// PartialView returns a view that omits in-flight messages.
	PartialView() *state.View
	// Raft returns a member's Raft state, or nil if there is no such member.
	Raft(id raft.ID) *raft.View
	// Op returns a client operation, or nil if it has been evicted.
	Op(id api.OpID) *api.Op
	// Changes returns the changes in revisions first through last on a running member.
	Changes(id raft.ID, first, last int64) []mvcc.Event
}

func (c *Checker) view() *state.View { return c.state.PartialView() }

func (c *Checker) raft(id raft.ID) *raft.View { return c.state.Raft(id) }

func (c *Checker) operation(id api.OpID) *api.Op { return c.state.Op(id) }
