package mvcc

import (
	"bytes"
	"slices"
)

// TxnRequest is an etcd transaction. If all comparisons hold, Success is executed, and otherwise Failure.
type TxnRequest struct {
	Compare          []Compare
	Success, Failure []Op
}

// Op is one operation of a transaction; exactly one field is set.
type Op struct {
	Range  *RangeOp
	Put    *PutOp
	Delete *DeleteOp
	Txn    *TxnRequest
}

// Writes reports whether the operation puts or deletes key. It does not look into nested transactions.
func (op Op) Writes(key []byte) bool {
	return op.Put != nil && bytes.Equal(op.Put.Key, key) || op.Delete != nil && inRange(key, op.Delete.Key, op.Delete.End)
}

// RangeOp reads the keys in [Key, End). End is interpreted as in Store.Range.
type RangeOp struct {
	Key, End []byte
	Options  RangeOptions
}

// PutOp writes a key.
type PutOp struct {
	Key, Value  []byte
	Lease       int64
	PrevKV      bool
	IgnoreValue bool // keep the key's current value
	IgnoreLease bool // keep the key's current lease
}

// DeleteOp deletes the keys in [Key, End). End is interpreted as in Store.Range.
type DeleteOp struct {
	Key, End []byte
	PrevKV   bool
}

// TxnResult is the result of a transaction.
type TxnResult struct {
	Succeeded     bool           // whether all comparisons held
	Results       []OpResult     // one per operation of the executed branch
	Rev           int64          // store revision after the transaction
	FailedCompare *FailedCompare // first comparison that failed, or nil; etcd does not report this
}

// FailedCompare is a comparison that did not hold, with the version that made it fail.
type FailedCompare struct {
	Compare Compare
	Found   *KeyValue // nil if the key does not exist
}

// OpResult is the result of one operation. Only the pointer that corresponds to the operation is set.
type OpResult struct {
	Range  *RangeResult
	Put    *PutResult
	Delete *DeleteResult
	Txn    *TxnResult
	Rev    int64 // revision in the operation's response header; 0 for a nested transaction
}

// PutResult is the result of a put.
type PutResult struct{ Prev *KeyValue } // nil unless PrevKV was set and the key existed

// DeleteResult is the result of a delete.
type DeleteResult struct {
	Deleted int64
	Prev    []KeyValue // set only if PrevKV was set
}

// ReadOnly reports whether no branch of the transaction writes. etcd serves such a transaction without a proposal.
func (r *TxnRequest) ReadOnly() bool { return readOnly(r.Success) && readOnly(r.Failure) }

func readOnly(ops []Op) bool {
	for _, op := range ops {
		if op.Put != nil || op.Delete != nil || (op.Txn != nil && !op.Txn.ReadOnly()) {
			return false
		}
	}
	return true
}

// Cost returns the quota cost of the more expensive branch, in bytes.
func (r *TxnRequest) Cost() int64 { return max(opsCost(r.Success), opsCost(r.Failure)) }

func opsCost(ops []Op) (cost int64) {
	for _, op := range ops {
		cost += op.Cost()
	}
	return cost
}

// Cost returns the quota cost of the operation, in bytes.
func (op Op) Cost() int64 {
	switch {
	case op.Put != nil:
		return PutCost(op.Put.Key, op.Put.Value)
	case op.Txn != nil:
		return op.Txn.Cost()
	}
	return 0
}

// path records the branches that a transaction and its nested transactions take. It is computed before any operation is
// executed.
type path struct {
	failed *FailedCompare // nil if all comparisons hold
	nested []path         // one per nested transaction in the selected branch
}

// decide evaluates the comparisons of r and of the nested transactions in the selected branch.
func (s *Store) decide(r *TxnRequest) path {
	p := path{failed: s.firstFailed(r.Compare)}
	for _, op := range p.branch(r) {
		if op.Txn != nil {
			p.nested = append(p.nested, s.decide(op.Txn))
		}
	}
	return p
}

func (p *path) branch(r *TxnRequest) []Op {
	if p.failed == nil {
		return r.Success
	}
	return r.Failure
}

// firstFailed returns the first comparison that does not hold, or nil. A comparison fails if its keys cannot be read.
func (s *Store) firstFailed(conditions []Compare) *FailedCompare {
	for i := range conditions {
		c := &conditions[i]
		o := RangeOptions{KeysOnly: c.Target != CompareValue && c.Target != CompareLease}
		res, err := s.Range(c.Key, c.End, o)
		if err == nil && c.Holds(res.KVs) {
			continue
		}
		out := &FailedCompare{Compare: *c}
		if k := slices.IndexFunc(res.KVs, func(kv KeyValue) bool { return !c.holds(&kv) }); k >= 0 {
			out.Found = &res.KVs[k]
		}
		return out
	}
	return nil
}

// WithoutReads returns a copy of the transaction with all range operations removed.
func (r *TxnRequest) WithoutReads() *TxnRequest {
	return &TxnRequest{Compare: r.Compare, Success: writesOf(r.Success), Failure: writesOf(r.Failure)}
}

func writesOf(ops []Op) []Op {
	var out []Op
	for _, op := range ops {
		switch {
		case op.Range != nil:
		case op.Txn != nil:
			out = append(out, Op{Txn: op.Txn.WithoutReads()})
		default:
			out = append(out, op)
		}
	}
	return out
}
