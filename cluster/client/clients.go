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

// Clients are all simulated clients, and what they have asked for.
type Clients struct {
	world  World
	Config *config.Config
	list   []*client // in order of ID
	Ops    []*api.Op // those that are shown, oldest first
	lastOp api.OpID
	tokens []login // those that real programs were given; shared with clones
	opsNew bool    // ops changed since the last view
	owner  *int    // marks the operations whose lists may be appended to in place; a clone gets its own
}

// World is what clients know of the cluster, and how they reach it.
type World interface {
	// Now is the true time.
	Now() clock.Time
	// Event is the ID of the event that happens.
	Event() uint64
	// After lets something happen later: a request that arrives, or a moment at which a client asks again or gives up.
	After(d clock.Time, it event.ScheduledEvent)
	// Size is how many members there are, running or not.
	Size() int
	// Runs says whether a member runs.
	Runs(id raft.ID) bool
	// Serves says whether clients choose a member by themselves.
	Serves(id raft.ID) bool
	// Leader is the leader, or None.
	Leader() raft.ID
	// TimesOut returns the error of a request that has taken too long.
	TimesOut(o *api.Op) string
	// Forget tells all members that a client waits for an answer no more.
	Forget(id api.OpID)
	// Read lets members deliver what they hold back for watches: one of them, or, for None, all.
	Read(from raft.ID, e *event.Event)
}

// NewClients returns clients that have asked for nothing yet.
func NewClients(w World, cfg *config.Config) *Clients {
	return &Clients{world: w, Config: cfg, owner: new(int)}
}

// Anew returns clients that have asked for nothing, in another world on the same computer. Numbers go on, so that no
// two requests share one.
func (c *Clients) Anew(cfg *config.Config) *Clients {
	n := NewClients(c.world, cfg)
	n.lastOp = c.lastOp
	return n
}

// Clone copies the clients into another world. It is copy-on-write: neither side appends in place to what both share.
func (c *Clients) Clone(w World) *Clients {
	d := *c
	d.world, d.Ops, d.list = w, slices.Clone(c.Ops), slices.Clone(c.list)
	c.owner, d.owner = new(int), new(int)
	for i, cl := range d.list {
		d.list[i] = cl.clone()
	}
	return &d
}

// Mix folds the clients into a fingerprint.
func (c *Clients) Mix(h *hashing.Hasher) {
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

// Show puts the clients into a view; before is the last view, whose operations may still be true.
func (c *Clients) Show(v, before *state.View) {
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
		views = append(views, &state.ClientView{ID: cl.id, Endpoint: cl.endpoint, Pending: cl.Pending, Paused: cl.paused})
	}
	return views
}
