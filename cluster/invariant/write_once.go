package invariant

import (
	"etcdscope/cluster/api"
)

// does checks an entry that does what a client has asked for, when the first member applies it: it must be the only one
// that does, and the client must have the right to it at this place of the log.
func (c *Checker) does() {
	e, applied := c.e, c.e.Applied()
	i := uint64(applied.Index)
	if e.Op == 0 || applied.N == 0 || c.commits.forgot(i) || c.commits.get(i).rev != 0 {
		return
	}
	by := c.done.at(uint64(e.Op))
	if *by == 0 {
		*by = i
	} else if op := c.operation(e.Op); op != nil {
		c.violate(DoneTwice, Violation{Client: op.Client(), Index: applied.Index, Other: *by})
	}
	c.permitted()
}

// permitted checks that the user behind a write has the right to its keys, as etcd does: to those of both branches of a
// transaction.
func (c *Checker) permitted() {
	if c.e.Applied().Auth == 0 { // users were never changed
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
		if !users.MayWrite(op.Caller.User, key, end) {
			c.violate(NoRight, Violation{Client: op.Client(), Text: string(key)})
			return
		}
	}
}
