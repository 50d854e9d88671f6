package invariant

import (
	"bytes"

	"etcdscope/cluster/api"
	"etcdscope/mvcc"
)

// observeWatchCreated records the start revision of a watch when its client first learns that it was created.
func (c *Checker) observeWatchCreated() {
	op := c.operation(c.e.Op)
	if op == nil || op.Watch == 0 {
		return
	}
	w := c.watch(op.ID)
	if w.begun {
		return
	}
	w.begun, w.rev = true, op.Rev
	if from := op.Body.(*api.Watch).Rev; from > 0 {
		w.rev = from - 1
	}
}

// checkWatchComplete checks that the batch of events that a watch has just delivered contains every change to the
// watched keys in the revisions after w.rev, up to and including upTo.
func (c *Checker) checkWatchComplete(op *api.Op, w *watchGhost, upTo int64) {
	if !w.begun {
		return
	}
	fresh := op.Received[len(op.Received)-c.e.ClientResult().N:]
	at, wants := 0, op.Body.(*api.Watch)
	for _, x := range c.written.changes(op, w.rev+1, upTo) {
		if x.Delete && wants.NoDelete || !x.Delete && wants.NoPut {
			continue
		}
		for at < len(fresh) && !same(&fresh[at], &x) {
			at++
		}
		if at < len(fresh) {
			continue
		}
		if n := len(fresh); n > 0 && fresh[n-1].KV.ModRevision == x.KV.ModRevision {
			c.violate(WatchPartialRevision, Violation{Client: op.Client(), Rev: x.KV.ModRevision})
		} else {
			c.violate(WatchMissedEvent, Violation{Client: op.Client(), Rev: x.KV.ModRevision, Text: string(x.KV.Key)})
		}
		return
	}
}

func same(a, b *mvcc.Event) bool {
	return a.KV.ModRevision == b.KV.ModRevision && bytes.Equal(a.KV.Key, b.KV.Key)
}
