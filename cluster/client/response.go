package client

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/apitext"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/raft"
)

// HandleResponse delivers a response to its client. It returns false and drops the response if the operation has
// already ended, for example by timing out.
func (c *Clients) HandleResponse(it *event.ScheduledEvent, e *event.Event) bool {
	o, i := c.Op(it.Op)
	if o == nil || o.State != api.OpPending {
		return false
	}
	r := it.Response
	result := &event.ClientResult{Rev: r.Rev}
	e.Payload, e.Err = result, r.Err
	switch {
	case o.Caller.External() && o.Mode() == api.Streaming && r.Err == "":
		return c.watchCreated(it, i, e)
	case o.Caller.External():
		c.recordExternalToken(o, r.Token)
	case o.Login:
		return c.loggedIn(it, i, e)
	case c.loginAgain(i, r, e):
		return true
	case o.Mode() == api.Streaming:
		return c.watchCreated(it, i, e)
	case o.IsStreaming():
		return c.renewed(it, i, e)
	case c.disarmNext(i, r, e), c.enableNext(i, r, e), c.detailNext(i, r, e):
		return true
	case r.OutcomeUnknown && !c.Config.On(config.RuleNoBlindRetry):
		c.retry(i, raft.None, 0, e)
		return true
	case shouldRetry(o, r.Err):
		c.Update(i, func(o *api.Op) { o.RetriedErr = r.Err })
		c.retry(i, o.Caller.Via, reconnectDelay, e)
		return true
	}
	r = o.UnwrapFenced(r)
	e.Err = r.Err
	c.Client(o.Client()).Pending--
	done := c.Update(i, func(o *api.Op) {
		o.ReturnTime, o.Rev, o.KVs, o.Count, o.Prev, o.Err = c.env.Now(), r.Rev, r.KVs, r.Count, r.Prev, r.Err
		o.Members = r.Members
		o.LeaseRead = r.LeaseRead
		before := o.Alarms
		o.Result = r.Result
		o.IssuedToken, o.Password, o.LatestBatches = r.Token, "", nil
		if a, ok := o.Body.(*api.Auth); ok && a.PartialResult != nil {
			o.Auth = a.PartialResult
		}
		o.Alarms = append(slices.Clip(before), r.Alarms...)
		switch {
		case r.Err == "":
			o.State = api.OpDone
		case r.OutcomeUnknown:
			o.State = api.OpUnknown
		default:
			o.State = api.OpFailed
		}
	})
	result.Text = apitext.Summary(done)
	result.ReadOnly = done.Kind() == opcode.ClientGet && done.State == api.OpDone
	result.Serializable = result.ReadOnly && done.Mode() == api.Local
	c.stepDone(done, e)
	return true
}

// shouldRetry reports whether the client retries a failed request automatically, as clientv3 does for read-only
// requests. After a connection error, only the internal steps of a lock or election are retried. Requests that the user
// typed are not, so that the user sees the error.
func shouldRetry(o *api.Op, err string) bool {
	broken := err == apierr.ErrConnRefused || err == apierr.ErrConnReset
	return !o.Mutates() && (err == apierr.ErrLeaderChanged || broken && o.Parent != 0)
}

// retry resends a request after delay, assuming that the previous attempt had no effect.
func (c *Clients) retry(i int, via raft.ID, delay clock.Time, e *event.Event) {
	o := c.Ops[i]
	cl := c.Client(o.Client())
	cl.endpoint = c.choose(cl, via)
	c.Update(i, func(o *api.Op) { o.Via = cl.endpoint })
	e.Note.Code = event.RequestRetried
	c.post(o.ID, cl.endpoint, delay+c.Config.Timing.Client, e.ID)
}

// fail ends an operation that is known to have had no effect.
func (c *Clients) fail(i int, reason string, e *event.Event) {
	c.Client(c.Ops[i].Client()).Pending--
	done := c.Update(
		i,
		func(o *api.Op) { o.State, o.ReturnTime, o.Err, o.Password = api.OpFailed, c.env.Now(), reason, "" },
	)
	c.stepDone(done, e)
}
