package client

import (
	"slices"
	"strconv"

	"etcdscope/cluster/api"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc/lease"
)

// A real program asks as a client does, but it logs in, waits, repeats and connects again by itself: whatever a member
// says is an answer for it.

// errGone is what etcd's client says of a request that its program does not wait for any more.
const errGone = "context canceled"

// relay sends the request of a real program.
func (c *Clients) relay(op *api.Op, e *event.Event) {
	by := *op.Caller
	if a, ok := op.Body.(*api.Auth); ok && a.Verb == api.Authenticate {
		op.Login, op.Password, by.User = true, a.Password, a.User
	} else if i := slices.IndexFunc(c.tokens, func(l login) bool { return l.token == by.Token }); i >= 0 {
		by.User = c.tokens[i].user // for those who judge: the member looks at the token
	}
	op.Caller, op.Token = &by, by.Token
	cl := c.Client(op.Client())
	cl.endpoint = by.Via
	c.forgetLarge()
	c.register(op, cl)
	e.Op = op.ID
	it := event.ScheduledEvent{Task: event.Task{Kind: event.ClientRequest, Op: op.ID, Cause: e.ID}, Member: op.Via}
	c.world.After(c.Config.Timing.Client, it)
}

// largeAnswer is from how many bytes on an answer is not kept for the picture. A program may list all keys again and
// again, and every copy of the world would hold the last 64 lists.
const largeAnswer = 8 << 10

// forgetLarge drops the large answers that programs have been given.
func (c *Clients) forgetLarge() {
	large := func(o *api.Op) bool { return o.Caller.External() && o.Evictable() && o.LargerThan(largeAnswer) }
	if slices.ContainsFunc(c.Ops, large) {
		c.Ops = slices.DeleteFunc(slices.Clone(c.Ops), large)
	}
}

// loggedInOutside remembers whose token a program was given.
func (c *Clients) loggedInOutside(o *api.Op, token string) {
	if token != "" {
		c.tokens = append(slices.Clip(c.tokens), login{user: o.Caller.User, token: token})
	}
}

// leaseOutside reads the ID of a lease: a program knows no tags.
func leaseOutside(name string) (lease.ID, error) {
	id, err := strconv.ParseInt(name, 16, 64)
	if err != nil {
		return 0, &errdefs.CommandError{Reason: errdefs.NoSuchLease, Text: name}
	}
	return lease.ID(id), nil
}

// Told lists the requests of real programs to which an event has brought something, as they are now.
func (c *Clients) Told(e *event.Event) (out []*api.Op) {
	switch e.Kind {
	case event.ClientResponse, event.WatchEvent:
		if o, _ := c.Op(e.Op); o != nil && o.Caller.External() {
			out = append(out, o)
		}
	case event.UserCommand:
		for _, o := range c.Ops {
			if e.Command().Kind == opcode.ExternalCall && o.ReturnEvent == e.ID && o.Mode() == api.Streaming {
				out = append(out, o)
			}
		}
	}
	return out
}

// calls are the places of the requests that belong to calls and have not ended.
func (c *Clients) calls(which []api.RPC) (at []int) {
	for i, o := range c.Ops {
		asked := func(r api.RPC) bool { return r.Contains(o.Caller.RPC) }
		if o.State == api.OpPending && o.Caller.External() && (len(which) == 0 || slices.ContainsFunc(which, asked)) {
			at = append(at, i)
		}
	}
	return at
}

// Deeds are what a real program does about calls that have not ended: it waits no more, takes what its watches bring or
// does not, or asks how far the watches of a stream are.
var Deeds = []string{"cancel", "fast", "progress", "slow"}

// Outside does one of Deeds to calls, or to all.
func (c *Clients) Outside(deed string, which []api.RPC, e *event.Event) {
	for _, i := range c.calls(which) {
		switch o := c.Ops[i]; {
		case deed == "cancel":
			c.hangUp(i)
		case o.Mode() != api.Streaming:
		case deed == "progress": // one answer is about all watches of the stream
			c.askProgress(o, e)
			return
		default:
			c.Update(i, func(o *api.Op) { o.Slow = deed == "slow" })
			c.world.Read(o.Via, e)
		}
	}
}

// hangUp ends a request for which nobody waits any more. A write may still take effect.
func (c *Clients) hangUp(i int) {
	c.Client(c.Ops[i].Client()).Pending--
	c.Update(i, func(o *api.Op) {
		o.State, o.Returned, o.Err, o.LatestBatches = api.OpFailed, c.world.Now(), errGone, nil
		switch {
		case o.Mode() == api.Streaming:
			o.State, o.Err = api.OpDone, ""
		case o.Mutates():
			o.State = api.OpUnknown
		}
	})
}
