package client

import (
	"cmp"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// client is one simulated client. It is connected to one member at a time.
type client struct {
	id       int
	endpoint raft.ID
	Pending  int
	paused   bool
	stash    []clock.Item[event.ScheduledEvent] // events deferred while paused
	logins   []login                            // in order of first use
	alias    string
	program  *state.Program // shared with clones and views
}

func (cl *client) clone() *client {
	n := *cl
	n.stash = slices.Clone(cl.stash)
	n.logins = slices.Clone(cl.logins)
	return &n
}

// Client returns the client with the given ID, creating it on first use.
func (c *Clients) Client(id int) *client {
	for _, cl := range c.list {
		if cl.id == id {
			return cl
		}
	}
	cl := &client{id: id}
	c.list = append(c.list, cl)
	slices.SortFunc(c.list, func(a, b *client) int { return a.id - b.id })
	return cl
}

// choose returns the member to send a request to. That is via, if set, or else the client's current endpoint if it is
// serving. Failing both, a client without an endpoint picks the leader, and a client with one moves to the next serving
// member.
func (c *Clients) choose(cl *client, via raft.ID) raft.ID {
	if via != raft.None {
		return via
	}
	if cl.endpoint != raft.None && c.env.IsServing(cl.endpoint) {
		return cl.endpoint
	}
	start := cl.endpoint
	if start == raft.None {
		if lead := c.env.Leader(); lead != raft.None {
			return lead
		}
	}
	n := raft.ID(c.env.Size())
	for i := range n {
		id := (start+i)%n + 1
		if c.env.IsServing(id) {
			return id
		}
	}
	return start%n + 1
}

// Start starts the operation described by a and sends its first request.
func (c *Clients) Start(a *control.ClientAction, e *event.Event) {
	op := &api.Op{Request: api.Request{Caller: &a.Caller, Body: a.Body}}
	put, _ := a.Body.(*api.Put)
	switch {
	case a.External():
		c.relay(op, e)
	case len(a.Endpoints) > 0:
		c.requestEach(a, e)
	case op.Mode() == api.ClientSide:
		c.startContender(op, e)
	case put != nil && put.LockTag != "":
		c.putUnderLock(&a.Caller, *put, e)
	default:
		c.validateAndSend(op, e)
	}
}

// Check returns an error if a is invalid. Requests of external clients are left for the members to validate.
func (c *Clients) Check(a *control.ClientAction) error {
	if a.External() {
		return nil
	}
	var unknown error
	if l, ok := a.Body.(api.LeaseResolver); ok {
		_, unknown = l.Resolve(c.lease)
	}
	if put, ok := a.Body.(*api.Put); ok && put.LockTag != "" {
		return cmp.Or(c.checkUser(&a.Caller), unknown, c.checkFence(&a.Caller, put.LockTag))
	}
	return cmp.Or(c.checkUser(&a.Caller), c.CheckNotPaused(a.ClientID()), unknown)
}

// request registers op and sends it, unless op must wait for another operation to end. The parameter by is the ID of
// the event that caused the request.
func (c *Clients) request(op *api.Op, by uint64) api.OpID {
	cl := c.Client(op.Client())
	cl.endpoint = c.choose(cl, op.Caller.Via)
	c.register(op, cl)
	if op.DependsOn == 0 {
		c.send(op, by)
	}
	return op.ID
}

// send sends op's first request and schedules its timeout or next keep-alive.
func (c *Clients) send(op *api.Op, by uint64) {
	c.post(op.ID, op.Via, c.Config.Timing.Client, by)
	switch {
	case op.IsStreaming():
		c.scheduleKeepAlive(op.ID, renewRetry, by)
	case op.Mode() != api.Streaming:
		c.env.After(
			c.Config.Timing.Request,
			event.ScheduledEvent{Task: event.Task{Kind: event.ClientTimeout, Op: op.ID, Cause: by}},
		)
	}
}

// HandleConnectionRefused handles a request to a member that is down. A watch or keep-alive tries another member; any
// other request fails without effect.
func (c *Clients) HandleConnectionRefused(o *api.Op, e *event.Event) {
	switch {
	case o.Caller.External():
	case o.Mode() == api.Streaming:
		c.Reconnect(o.ID, e.ID)
		return
	case o.IsStreaming():
		return // the next retry picks another member
	}
	c.respond(o.ID, o.Via, &api.Response{Err: apierr.ErrConnRefused}, e.ID)
}

// HandleFailedHandshake fails a request with e.Err, because no TLS connection could be established for it.
func (c *Clients) HandleFailedHandshake(o *api.Op, e *event.Event) {
	c.respond(o.ID, o.Via, &api.Response{Err: e.Err}, e.ID)
}

// respond schedules the delivery of a response to a client.
func (c *Clients) respond(op api.OpID, from raft.ID, r *api.Response, by uint64) {
	c.env.After(
		c.Config.Timing.Client,
		event.ScheduledEvent{Task: event.Task{Kind: event.ClientResponse, Op: op, Cause: by, Response: r}, Member: from},
	)
}

// next returns the first serving member after the member from. If no member is serving, it returns the member that
// directly follows from.
func (c *Clients) next(from raft.ID) raft.ID {
	n := raft.ID(c.env.Size())
	via := from%n + 1
	for range n {
		if c.env.IsServing(via) {
			break
		}
		via = via%n + 1
	}
	return via
}
