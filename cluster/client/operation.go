package client

import (
	"slices"
	"strconv"

	"etcdscope/cluster/api"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
)

// lease resolves a hexadecimal lease ID, or the tag of a lease grant, lock or election.
func (c *Clients) lease(name string) (lease.ID, error) {
	for _, o := range slices.Backward(c.Ops) {
		switch {
		case o.Caller.Tag != name || name == "": // untagged operations never match
		case o.Contender != nil && o.Contender.Lease != 0:
			return o.Contender.Lease, nil
		case o.Kind() == opcode.ClientLeaseGrant && o.Lease != nil:
			return o.Lease.ID, nil
		}
	}
	if id, err := strconv.ParseInt(name, 16, 64); err == nil && id != 0 {
		return lease.ID(id), nil
	}
	return 0, &errdefs.CommandError{Reason: errdefs.NoSuchLease, Text: name}
}

// requestEach sends the same request to several endpoints, as etcdctl does: concurrently for health checks and
// otherwise in sequence. Each request is a separate operation. The client's own endpoint does not change.
func (c *Clients) requestEach(a *control.ClientAction, e *event.Event) {
	cl := c.Client(a.ClientID())
	before := cl.endpoint
	for i, id := range a.Endpoints {
		by := a.Caller
		by.Via = id
		op := api.Op{Request: api.Request{Caller: &by, Body: a.Body}}
		if i > 0 && op.Kind() != opcode.ClientEndpointHealth {
			op.DependsOn = e.Op
		}
		e.Op = c.request(&op, e.ID)
	}
	cl.endpoint = before
}

// sendNext sends the operation, if any, that was queued behind the operation that has just ended.
func (c *Clients) sendNext(ended api.OpID, by uint64) {
	if o, i := c.Op(ended + 1); o != nil && o.DependsOn == ended && o.State == api.OpPending {
		c.send(c.Update(i, func(o *api.Op) { o.CallTime = c.env.Now() }), by)
	}
}

// register assigns an ID to a new operation and adds it to Ops.
func (c *Clients) register(op *api.Op, cl *client) {
	cl.Pending++
	c.lastOp++
	op.ID, op.Via, op.CallTime, op.CallEvent = c.lastOp, cl.endpoint, c.env.Now(), c.env.Event()
	switch b := op.Body.(type) {
	case api.LeaseResolver:
		find := c.lease
		if op.Caller.External() {
			find = parseLeaseID
		}
		// The error is ignored because Check has already rejected unknown names.
		op.Body, _ = b.Resolve(find)
	case *api.Watch:
		op.NextRev = b.Rev
	}
	c.Ops = append(c.Ops, op)
	c.opsNew = true
	c.trimOps()
}

// Op returns the operation with the given ID and its index in Ops, or nil if it has been evicted.
func (c *Clients) Op(id api.OpID) (*api.Op, int) {
	if i := c.lastFound; i < len(c.Ops) && c.Ops[i].ID == id {
		return c.Ops[i], i
	} else if i++; i < len(c.Ops) && c.Ops[i].ID == id { // the watchers of a key are served in order
		c.lastFound = i
		return c.Ops[i], i
	}
	i, ok := slices.BinarySearchFunc(c.Ops, id, func(o *api.Op, id api.OpID) int { return int(o.ID) - int(id) })
	if !ok {
		return nil, 0
	}
	c.lastFound = i
	return c.Ops[i], i
}

// RefersTo reports whether any client's endpoint or any retained operation refers to member id.
func (c *Clients) RefersTo(id raft.ID) bool {
	return slices.ContainsFunc(c.list, func(cl *client) bool { return cl.endpoint == id }) ||
		slices.ContainsFunc(c.Ops, func(o *api.Op) bool { return o.Via == id || o.AddsMember(id) })
}

// Update replaces operation i with a modified copy, because views share the original. It returns the copy.
func (c *Clients) Update(i int, change func(*api.Op)) *api.Op {
	before, next := c.Ops[i], *c.Ops[i]
	if change(&next); next.State != before.State {
		next.ReturnEvent = c.env.Event()
	}
	c.Ops[i] = &next
	c.opsNew = true
	if before.State == api.OpPending && next.State != api.OpPending {
		c.env.Forget(next.ID)
		c.noteSize(&next)
		c.noteEnd(&next)
	}
	return &next
}

// SetEntry records the term and index of the log entry that carries an operation.
func (c *Clients) SetEntry(id api.OpID, term raft.Term, index raft.Index) {
	if o, i := c.Op(id); o != nil && o.State == api.OpPending && o.IsProposal() {
		c.Update(i, func(o *api.Op) { o.Term, o.Index = term, index })
	}
}
