package mvcc

import (
	"bytes"
	"errors"
	"slices"
)

// Errors for invalid requests, with etcd's messages.
var (
	ErrEmptyKey      = errors.New("etcdserver: key is not provided")
	ErrValueProvided = errors.New("etcdserver: value is provided")
	ErrLeaseProvided = errors.New("etcdserver: lease is provided")
	ErrTooManyOps    = errors.New("etcdserver: too many operations in txn request")
	ErrDuplicateKey  = errors.New("etcdserver: duplicate key given in txn request")
)

// DefaultMaxOps is the default of etcd's --max-txn-ops.
const DefaultMaxOps = 128

// Validate checks a put before it is proposed.
func (op *PutOp) Validate() error {
	switch {
	case len(op.Key) == 0:
		return ErrEmptyKey
	case op.IgnoreValue && len(op.Value) > 0:
		return ErrValueProvided
	case op.IgnoreLease && op.Lease != 0:
		return ErrLeaseProvided
	}
	return nil
}

// Validate checks a transaction before it is proposed. Each list may have at most maxOps entries (DefaultMaxOps if
// maxOps is 0), and nested transactions get the remainder. Within one branch, a key must not be put twice, or both put
// and deleted.
func (r *TxnRequest) Validate(maxOps int) error {
	if maxOps <= 0 {
		maxOps = DefaultMaxOps
	}
	if err := r.validate(maxOps); err != nil {
		return err
	}
	for _, ops := range [...][]Op{r.Success, r.Failure} {
		if _, err := writeSetOf(ops); err != nil {
			return err
		}
	}
	return nil
}

func (r *TxnRequest) validate(budget int) error {
	ops := max(len(r.Compare), len(r.Success), len(r.Failure))
	if ops > budget {
		return ErrTooManyOps
	}
	for i := range r.Compare {
		if len(r.Compare[i].Key) == 0 {
			return ErrEmptyKey
		}
	}
	for _, op := range slices.Concat(r.Success, r.Failure) {
		if err := op.validate(budget - ops); err != nil {
			return err
		}
	}
	return nil
}

// Validate is like TxnRequest.Validate, for a single operation.
func (op Op) Validate(limit int) error {
	if op.Txn != nil {
		return op.Txn.Validate(limit)
	}
	return op.validate(0)
}

func (op *Op) validate(budget int) error {
	switch {
	case op.Put != nil:
		return op.Put.Validate()
	case op.Range != nil && len(op.Range.Key) == 0, op.Delete != nil && len(op.Delete.Key) == 0:
		return ErrEmptyKey
	case op.Txn != nil:
		return op.Txn.validate(budget)
	}
	return nil
}

// writeSet holds the keys that a list of operations may put and the ranges that it may delete.
type writeSet struct {
	puts    [][]byte // sorted
	deletes []DeleteOp
}

// writeSetOf returns the write set of ops, or ErrDuplicateKey if two of them conflict.
func writeSetOf(ops []Op) (writeSet, error) {
	var all writeSet
	for _, op := range ops {
		var t writeSet
		switch {
		case op.Put != nil:
			t.puts = [][]byte{op.Put.Key}
		case op.Delete != nil:
			t.deletes = []DeleteOp{*op.Delete}
		case op.Txn != nil:
			var err error
			if t, err = op.Txn.writeSet(); err != nil {
				return writeSet{}, err
			}
		}
		if all.conflicts(&t) || t.conflicts(&all) {
			return writeSet{}, ErrDuplicateKey
		}
		all.merge(&t)
	}
	return all, nil
}

// writeSet returns the union of the write sets of both branches. They cannot conflict, because only one is executed.
func (r *TxnRequest) writeSet() (writeSet, error) {
	success, err := writeSetOf(r.Success)
	if err != nil {
		return writeSet{}, err
	}
	failure, err := writeSetOf(r.Failure)
	success.merge(&failure)
	return success, err
}

// conflicts reports whether t puts a key that o puts or deletes.
func (t *writeSet) conflicts(o *writeSet) bool {
	for _, key := range t.puts {
		if _, twice := slices.BinarySearchFunc(o.puts, key, bytes.Compare); twice {
			return true
		}
		for _, d := range o.deletes {
			if inRange(key, d.Key, d.End) {
				return true
			}
		}
	}
	return false
}

func (t *writeSet) merge(o *writeSet) {
	t.puts = append(t.puts, o.puts...)
	slices.SortFunc(t.puts, bytes.Compare)
	t.deletes = append(t.deletes, o.deletes...)
}
