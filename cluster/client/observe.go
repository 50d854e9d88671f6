package client

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/mvcc"
)

// getLeader reads the election's leader, at the start of an observe operation and whenever the leader's key is deleted.
func (c *Clients) getLeader(id api.OpID, e *event.Event) {
	o, i := c.Op(id)
	c.updateContender(i, func(l *api.Contender) { l.State, l.Predecessor = api.LockObserving, "" })
	first := c.firstOf(o)
	c.sendStep(id, api.StepGetLeader, &api.Get{RangeOp: *first}, e)
}

// onLeaderRead watches the leader's key, or the election's whole prefix if there is no leader.
func (c *Clients) onLeaderRead(i int, step *api.Op, e *event.Event) {
	switch {
	case step.State != api.OpDone:
		c.failContender(i, step.Err, e)
	case len(step.KVs) == 0:
		key, end := queueOf(c.Ops[i].LockName())
		c.watchLeader(i, &api.Watch{Key: key, End: end, Rev: max(step.Rev, 1)}, e)
	default:
		c.recordLeader(i, &step.KVs[0], e)
		c.watchLeader(i, &api.Watch{Key: step.KVs[0].Key, Rev: step.Rev + 1}, e)
	}
}

func (c *Clients) watchLeader(i int, w *api.Watch, e *event.Event) {
	id := c.Ops[i].ID
	watch := c.sendStep(id, api.StepWatchLeader, w, e)
	_, i = c.Op(id)
	c.updateContender(i, func(l *api.Contender) { l.WatchOp = watch })
}

// recordLeader records the observed leader's key and value.
func (c *Clients) recordLeader(i int, kv *mvcc.KeyValue, e *event.Event) {
	c.updateContender(
		i,
		func(l *api.Contender) {
			l.Predecessor, l.Token, l.Value = string(kv.Key), kv.CreateRevision, string(kv.Value)
		},
	)
	c.Update(i, func(o *api.Op) {
		o.Rev, o.KVs = kv.ModRevision, []mvcc.KeyValue{*kv}
		o.Received, o.Batches = append(o.Received[:len(o.Received):len(o.Received)], mvcc.Event{KV: *kv}), o.Batches+1
	})
	c.recordTransition(i, e, "", event.ElectionLeaderObserved, string(kv.Value))
}

// onLeaderEvent handles an observer's watch events: a new value, a first leader, or the deletion of the leader's key.
func (c *Clients) onLeaderEvent(i int, step *api.Op, e *event.Event) {
	if step.State != api.OpPending {
		c.failContender(i, step.Err, e)
		return
	}
	id := c.Ops[i].ID
	for k := len(step.Received) - e.ClientResult().N; k < len(step.Received); k++ {
		x := &step.Received[k]
		switch {
		case x.Delete && step.End() == nil:
			c.cancel(step.ID)
			c.recordTransition(i, e, "", event.ElectionLeaderGone, "")
			c.getLeader(id, e)
			return
		case x.Delete:
		case step.End() != nil:
			c.cancel(step.ID)
			c.recordLeader(i, &x.KV, e)
			c.watchLeader(i, &api.Watch{Key: x.KV.Key, Rev: x.KV.ModRevision + 1}, e)
			return
		default:
			c.recordLeader(i, &x.KV, e)
		}
	}
}
