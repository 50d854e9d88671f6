package client

import (
	"cmp"

	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
)

// checkFence returns an error unless the client believes that it holds the lock named by tag.
func (c *Clients) checkFence(by *api.Caller, tag string) error {
	o, _ := c.contender(tag)
	switch {
	case o == nil || o.Kind() == opcode.ClientObserve:
		return &errdefs.CommandError{Reason: errdefs.NoSuchLock, Text: tag}
	case by.Client != 0 && by.Client != o.Client():
		return &errdefs.CommandError{Reason: errdefs.LockOfOtherClient, Client: o.Client(), Text: tag}
	case !o.HoldsLock():
		return o.NotHeldError()
	}
	return c.CheckNotPaused(o.Client())
}

// putUnderLock sends a put that carries the lock's fencing token. If the put is delayed until another client holds the
// lock, the token allows the store to reject the put.
func (c *Clients) putUnderLock(req *api.Caller, put api.Put, e *event.Event) {
	held, _ := c.contender(put.LockTag)
	by := *req
	by.Client, by.User = held.Caller.Client, cmp.Or(by.User, held.Caller.User)
	put.Holder, put.Fenced = held.Contender, c.Config.On(config.RuleLockFencing)
	c.validateAndSend(&api.Op{Request: api.Request{Caller: &by, Body: &put}}, e)
}
