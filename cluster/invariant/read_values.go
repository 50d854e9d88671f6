package invariant

import (
	"etcdscope/cluster/api"
	"etcdscope/mvcc"
)

// checkReadValue checks that a single-key read returns the key's version at the requested revision or, by default, at
// the revision of the response.
func (c *Checker) checkReadValue() {
	op := c.operation(c.e.Op)
	if op == nil || op.State != api.OpDone || !op.ReadsLatest() && !op.ReadsHistorical() {
		return
	}
	at := op.Rev
	if asked := op.KVOp().Range.Options.Rev; asked > 0 {
		at = asked
	}
	last, known := c.written.last(op.Key(), at)
	got := mvcc.Event{Delete: true}
	if len(op.KVs) > 0 {
		got = mvcc.Event{KV: op.KVs[0]}
	}
	if known && (got.Delete != last.Delete || !got.Delete && !same(&got, &last)) {
		c.violate(WrongReadValue, Violation{Client: op.Client(), Text: string(op.Key()), Rev: at})
	}
}
