package client

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/mvcc"
)

// getLeader reads the election's leader, at the start of an observe operation and whenever the leader's key is deleted.
func (c *Clients) askWhoLeads(id api.OpID, e *event.Event) {
	o, i := c.Op(id)
	c.reclaim(i, func(l *api.Contender) { l.State, l.Predecessor = api.LockObserving, "" })
	first := c.firstOf(o)
	c.part(id, api.StepGetLeader, &api.Get{RangeOp: *first}, e)
}

// onLeaderRead watches the leader's key, or the election's whole prefix if there is no leader.
func (c *Clients) toldLeader(i int, step *api.Op, e *event.Event) {
	switch {
	case step.State != api.OpDone:
		c.failClaim(i, step.Err, e)
	case len(step.KVs) == 0:
		key, end := queueOf(c.Ops[i].LockName())
		c.follow(i, &api.Watch{Key: key, End: end, Rev: max(step.Rev, 1)}, e)
	default:
		c.told(i, &step.KVs[0], e)
		c.follow(i, &api.Watch{Key: step.KVs[0].Key, Rev: step.Rev + 1}, e)
	}
}

func (c *Clients) follow(i int, w *api.Watch, e *event.Event) {
	id := c.Ops[i].ID
	watch := c.part(id, api.StepWatchLeader, w, e)
	_, i = c.Op(id)
	c.reclaim(i, func(l *api.Contender) { l.WatchOp = watch })
}

// recordLeader records the observed leader's key and value.
func (c *Clients) told(i int, kv *mvcc.KeyValue, e *event.Event) {
	c.reclaim(
		i,
		func(l *api.Contender) {
			l.Predecessor, l.Token, l.Value = string(kv.Key), kv.CreateRevision, string(kv.Value)
		},
	)
	c.Update(i, func(o *api.Op) {
		o.Rev, o.KVs = kv.ModRevision, []mvcc.KeyValue{*kv}
		o.Received, o.Batches = append(o.Received[:len(o.Received):len(o.Received)], mvcc.Event{KV: *kv}), o.Batches+1
	})
	c.turn(i, e, "", event.ElectionLeaderObserved, string(kv.Value))
}

// onLeaderEvent handles an observer's watch events: a new value, a first leader, or the deletion of the leader's key.
func (c *Clients) followed(i int, step *api.Op, e *event.Event) {
	if step.State != api.OpPending {
		c.failClaim(i, step.Err, e)
		return
	}
	id := c.Ops[i].ID
	for k := len(step.Received) - e.ClientResult().N; k < len(step.Received); k++ {
		x := &step.Received[k]
		switch {
		case x.Delete && step.End() == nil:
			c.cancel(step.ID)
			c.turn(i, e, "", event.ElectionLeaderGone, "")
			c.askWhoLeads(id, e)
			return
		case x.Delete:
		case step.End() != nil:
			c.cancel(step.ID)
			c.told(i, &x.KV, e)
			c.follow(i, &api.Watch{Key: x.KV.Key, Rev: x.KV.ModRevision + 1}, e)
			return
		default:
			c.told(i, &x.KV, e)
		}
	}
}
