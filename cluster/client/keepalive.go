package client

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apitext"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
)

// renewRetry is how long a client waits for a keep-alive response before resending, as in clientv3.
const renewRetry = 500 * clock.Millisecond

// errLeaseGone is etcdctl's message when a keep-alive ends.
const errLeaseGone = "lease expired or revoked."

// scheduleKeepAlive schedules the next keep-alive request.
func (c *Clients) scheduleKeepAlive(id api.OpID, after clock.Time, by uint64) {
	o, i := c.Op(id)
	if o == nil {
		return
	}
	c.Update(i, func(o *api.Op) {
		o.NextKeepAlive = c.env.Now() + after
		if o.Deadline == 0 {
			o.Deadline = c.env.Now() + c.Config.Timing.Request
		}
	})
	c.env.After(after, event.ScheduledEvent{Task: event.Task{Kind: event.KeepAliveDue, Op: id, Cause: by}})
}

// SendKeepAlive sends the next keep-alive request, either because a third of the TTL has passed or because the last
// request got no response. The client gives up once the lease has expired by its own clock. The result is false if the
// scheduled event is obsolete.
func (c *Clients) SendKeepAlive(it *event.ScheduledEvent, e *event.Event) bool {
	o, i := c.Op(it.Op)
	if o == nil || o.State != api.OpPending || c.env.Now() < o.NextKeepAlive {
		return false
	}
	cl := c.Client(o.Client())
	if c.env.Now() > o.Deadline {
		cl.Pending--
		e.Note.Code = event.KeepAliveExpired
		c.stepDone(
			c.Update(i, func(o *api.Op) { o.ReturnTime, o.State, o.Err = c.env.Now(), api.OpFailed, errLeaseGone }),
			e,
		)
		return true
	}
	via := c.choose(cl, o.Caller.Via)
	cl.endpoint = via
	c.Update(i, func(o *api.Op) { o.Via = via })
	c.post(o.ID, via, c.Config.Timing.Client, e.ID)
	c.scheduleKeepAlive(o.ID, renewRetry, e.ID)
	return true
}

// renewed handles a keep-alive response. Errors are ignored, because the client retries anyway.
func (c *Clients) renewed(it *event.ScheduledEvent, i int, e *event.Event) bool {
	r, o := it.Response, c.Ops[i]
	if r.Err != "" {
		return true
	}
	e.Leases = slices.Clip(append(e.Leases, o.LeaseID()))
	if r.Lease.TTL <= 0 {
		e.Err = errLeaseGone
		c.Client(o.Client()).Pending--
		c.stepDone(c.Update(i, func(o *api.Op) {
			o.ReturnTime, o.State, o.Err, o.Result, o.Rev = c.env.Now(), api.OpFailed, errLeaseGone, r.Result, r.Rev
		}), e)
		return true
	}
	ttl := clock.Time(r.Lease.TTL) * clock.Second
	done := c.Update(i, func(o *api.Op) {
		o.Result, o.Rev, o.Deadline, o.Batches = r.Result, r.Rev, c.env.Now()+ttl, o.Batches+1
	})
	e.Payload.(*event.ClientResult).Text = apitext.Summary(done)
	c.scheduleKeepAlive(o.ID, ttl/3, e.ID)
	return true
}
