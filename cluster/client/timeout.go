package client

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
)

// HandleTimeout ends an operation whose deadline has passed. A write can still take effect, so its outcome is unknown.
// It returns false if the operation has already ended.
func (c *Clients) HandleTimeout(it *event.ScheduledEvent, e *event.Event) bool {
	o, i := c.Op(it.Op)
	if o == nil || o.State != api.OpPending {
		return false
	}
	reason := c.env.TimeoutError(o)
	c.Client(o.Client()).Pending--
	done := c.Update(i, func(o *api.Op) {
		o.ReturnTime, o.Err, o.State = c.env.Now(), reason, api.OpUnknown
		if !o.Mutates() || o.Login {
			o.State = api.OpFailed
		}
	})
	e.Err = reason
	c.stepDone(done, e)
	return true
}

// cancel ends a watch, keep-alive or observe operation if it is still active.
func (c *Clients) cancel(id api.OpID) {
	o, i := c.Op(id)
	if o == nil || !o.Cancellable() {
		return
	}
	if o.Contender != nil {
		c.cancel(o.Contender.WatchOp)
		c.updateContender(i, func(l *api.Contender) { l.State = api.LockReleased })
	}
	c.Client(o.Client()).Pending--
	c.Update(i, func(o *api.Op) { o.State, o.ReturnTime = api.OpDone, c.env.Now() })
}
