package api

import (
	"iter"
	"slices"

	"etcdscope/mvcc"
)

// Mutations are the puts and deletes that a request asks for, also inside a transaction: all that it may do until its
// answer is known, and then those of the branch that was taken.
func (o *Op) Mutations() iter.Seq[mvcc.Op] {
	return func(yield func(mvcc.Op) bool) { eachMutation(o.KVOp(), o.Txn, yield) }
}

// eachMutation says whether yield wants more.
func eachMutation(op mvcc.Op, result *mvcc.TxnResult, yield func(mvcc.Op) bool) bool {
	t := op.Txn
	switch {
	case op.Put != nil || op.Delete != nil:
		return yield(op)
	case t == nil:
	case result == nil:
		for _, branch := range [...][]mvcc.Op{t.Success, t.Failure} {
			for _, op := range branch {
				if !eachMutation(op, nil, yield) {
					return false
				}
			}
		}
	default:
		branch := t.Success
		if !result.Succeeded {
			branch = t.Failure
		}
		for i, op := range branch {
			if !eachMutation(op, result.Results[i].Txn, yield) {
				return false
			}
		}
	}
	return true
}

// MutationOf is that of KeyWrites which is about a key; zero is none.
func (o *Op) MutationOf(key []byte) mvcc.Op {
	for w := range o.Mutations() {
		if w.Writes(key) {
			return w
		}
	}
	return mvcc.Op{}
}

// CreatedRevision says whether a request was answered with a revision that it made itself: a delete may have found
// nothing, and a transaction may have had nothing to write.
func (o *Op) CreatedRevision() bool {
	op := o.KVOp()
	return o.State == OpDone && (op.Put != nil || op.Delete != nil && o.Count > 0 || o.Txn != nil && txnMutated(o.Txn))
}

func txnMutated(result *mvcc.TxnResult) bool {
	return slices.ContainsFunc(result.Results, func(r mvcc.OpResult) bool {
		return r.Put != nil || r.Delete != nil && r.Delete.Deleted > 0 || r.Txn != nil && txnMutated(r.Txn)
	})
}
