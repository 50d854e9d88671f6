package client

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
)

// contender returns the latest lock, election or observe operation with the given tag and its index, or nil.
func (c *Clients) contender(tag string) (*api.Op, int) {
	for i, o := range slices.Backward(c.Ops) {
		if o.Contender != nil && o.Caller.Tag == tag {
			return o, i
		}
	}
	return nil, 0
}

// recordTransition records in e the current state of a contender for a lock or election.
func (c *Clients) recordTransition(i int, e *event.Event, rule string, kind event.TransitionKind, text string) {
	o := c.Ops[i]
	e.Lock = &event.LockTransition{
		Op:       o.ID,
		State:    o.Contender.State,
		Kind:     kind,
		Client:   o.Client(),
		Election: o.Kind() != opcode.ClientLock,
		Name:     o.LockName(),
		Token:    o.Contender.Token,
		Text:     text,
		Rule:     rule,
	}
}

// updateContender replaces the Contender of operation i with a modified copy.
func (c *Clients) updateContender(i int, change func(*api.Contender)) *api.Contender {
	next := *c.Ops[i].Contender
	change(&next)
	c.Update(i, func(o *api.Op) { o.Contender = &next })
	return &next
}
