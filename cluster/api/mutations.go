package api

import (
	"iter"
	"slices"

	"etcdscope/mvcc"
)

// Mutations returns the puts and deletes of the request, including those nested in a transaction. Until the response
// arrives it yields both branches of a transaction, and afterwards only the branch that was taken.
func (o *Op) Mutations() iter.Seq[mvcc.Op] {
	return func(yield func(mvcc.Op) bool) { eachMutation(o.KVOp(), o.Txn, yield) }
}

// eachMutation yields the puts and deletes in op. It returns false if yield stopped the iteration.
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

// MutationOf returns the first of the request's Mutations that affects key, or the zero value.
func (o *Op) MutationOf(key []byte) mvcc.Op {
	for w := range o.Mutations() {
		if w.Writes(key) {
			return w
		}
	}
	return mvcc.Op{}
}

// CreatedRevision reports whether the operation succeeded and advanced the revision. A delete that matched no key does
// not, nor does a transaction that wrote nothing.
func (o *Op) CreatedRevision() bool {
	op := o.KVOp()
	return o.State == OpDone && (op.Put != nil || op.Delete != nil && o.Count > 0 || o.Txn != nil && txnMutated(o.Txn))
}

func txnMutated(result *mvcc.TxnResult) bool {
	return slices.ContainsFunc(result.Results, func(r mvcc.OpResult) bool {
		return r.Put != nil || r.Delete != nil && r.Delete.Deleted > 0 || r.Txn != nil && txnMutated(r.Txn)
	})
}
