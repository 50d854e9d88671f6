package client

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/hashing"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// Clients holds all simulated clients and their operations.
type Clients struct {
	env       Env
	Config    *config.Config
	list      []*client // sorted by ID
	Ops       []*api.Op // pending and recent operations, oldest first
	lastOp    api.OpID
	lastFound int     // index in Ops of the latest lookup, which is usually repeated
	tokens    []login // tokens issued to external clients; shared with clones
	large     bool    // whether an operation may have become large since the last evictLarge
	opsNew    bool    // whether Ops changed since the last view
	// owner identifies this copy of Clients; each clone gets a new pointer. Only the slices of operations that carry the
	// same pointer may be appended to in place.
	owner *int
}

// Env is the interface through which clients access the simulation.
type Env interface {
	// Now returns the virtual time, unaffected by members' clock faults.
	Now() clock.Time
	// Event returns the ID of the current event.
	Event() uint64
	// After schedules an event, such as a request's arrival, a retry or a timeout, after delay d.
	After(d clock.Time, it event.ScheduledEvent)
	// Size returns the number of members, including those that are down.
	Size() int
	// IsUp reports whether a member is running.
	IsUp(id raft.ID) bool
	// IsServing reports whether clients may choose a member as their endpoint automatically.
	IsServing(id raft.ID) bool
	// Leader returns the leader's ID, or raft.None.
	Leader() raft.ID
	// TimeoutError returns the error message for an operation that has timed out.
	TimeoutError(o *api.Op) string
	// Forget notifies all members that the client of operation id is no longer waiting for a response.
	Forget(id api.OpID)
	// FlushWatches makes a member send its buffered watch events. If from is raft.None, all members do so.
	FlushWatches(from raft.ID, e *event.Event)
}

// NewClients returns an empty set of clients.
func NewClients(w Env, cfg *config.Config) *Clients {
	return &Clients{env: w, Config: cfg, owner: new(int)}
}

// NewEmpty returns an empty set of clients for a new cluster in the same Env. Operation IDs continue, so they stay
// unique.
func (c *Clients) NewEmpty(cfg *config.Config) *Clients {
	n := NewClients(c.env, cfg)
	n.lastOp = c.lastOp
	return n
}

// Clone returns a copy-on-write copy of c that uses the environment w.
func (c *Clients) Clone(w Env) *Clients {
	d := *c
	d.env, d.Ops, d.list = w, slices.Clone(c.Ops), slices.Clone(c.list)
	c.owner, d.owner = new(int), new(int)
	for i, cl := range d.list {
		d.list[i] = cl.clone()
	}
	return &d
}

// HashInto adds the state of all clients and operations to h.
func (c *Clients) HashInto(h *hashing.Hasher) {
	for _, cl := range c.list {
		h.Uint(uint64(cl.id)<<32 | uint64(cl.endpoint)<<16 | uint64(cl.Pending))
		if cl.paused {
			h.Uint(uint64(len(cl.stash)))
		}
		for _, l := range cl.logins {
			h.Text(l.user + " " + l.password + " " + l.token)
		}
	}
	for _, o := range c.Ops {
		h.Op(o)
	}
}

// FillView sets v.Clients and v.Ops. If no operation has changed since the previous view, before, that view's
// operations are reused.
func (c *Clients) FillView(v, before *state.View) {
	v.Clients = c.Views()
	if before != nil && !c.opsNew {
		v.Ops = before.Ops
		return
	}
	v.Ops, c.opsNew = slices.Clone(c.Ops), false
}

// Views returns a read-only copy of each client's state.
func (c *Clients) Views() (views []*state.ClientView) {
	for _, cl := range c.list {
		views = append(views, &state.ClientView{
			ID: cl.id, Endpoint: cl.endpoint, Pending: cl.Pending, Paused: cl.paused, Alias: cl.alias, Program: cl.program,
		})
	}
	return views
}
