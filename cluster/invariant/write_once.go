package invariant

import (
	"etcdscope/cluster/api"
)

// checkWriteOnce runs when the first member applies a client's write. It checks that no other entry executed the same
// request and that the client had permission at this point in the log.
func (c *Checker) checkWriteOnce() {
	e, applied := c.e, c.e.Applied()
	i := uint64(applied.Index)
	if e.Op == 0 || applied.N == 0 || c.commits.evicted(i) || c.commits.get(i).rev != 0 {
		return
	}
	by := c.done.at(uint64(e.Op))
	if *by == 0 {
		*by = i
	} else if op := c.operation(e.Op); op != nil {
		c.violate(DuplicateWrite, Violation{Client: op.Client(), Index: applied.Index, Conflict: *by})
	}
	c.checkPermission()
}

// checkPermission checks that the user may write all keys in the request. As in etcd, this includes both branches of a
// transaction.
func (c *Checker) checkPermission() {
	if c.e.Applied().AuthHash == 0 { // the auth store was never modified
		return
	}
	op, users := c.operation(c.e.Op), c.view().Members[c.e.Member-1].Auth
	if op == nil || users == nil {
		return
	}
	for w := range op.Mutations() {
		var key, end []byte
		if w.Put != nil {
			key = w.Put.Key
		} else {
			key, end = w.Delete.Key, api.EncodeRangeEnd(w.Delete.End)
		}
		if !users.CanWrite(op.Caller.User, key, end) {
			c.violate(UnauthorizedWrite, Violation{Client: op.Client(), Text: string(key)})
			return
		}
	}
}
