package mvcc

import "errors"

// RowMemory estimates the memory in bytes that the index and the history need for one row, besides its key and value.
const RowMemory = 350

// maxImportedRows is the number of rows in the largest db file that OpenBytes accepts.
const maxImportedRows = 500_000

var errTooManyRows = errors.New("mvcc: the db file has too many revisions to be loaded into memory")

// MemoryBytes estimates the memory of the backend and of a store that has loaded it. The result own is needed by every
// member. The result shared, for interned values and pages, is needed only once among members with the same rows.
func (b *Backend) MemoryBytes() (own, shared int64) {
	size, rows := b.Size(), b.counts[keyBucketAt]
	// Small rows are not interned, and neither are the pages that hold them, whose headers differ between members.
	private := min(b.used, rows*minInterned)
	return size + size/8 + rows*RowMemory + 2*private, 2*size - private
}

// maxTxnReads is the total size in bytes of the keys that the ranges of one transaction may return.
const maxTxnReads = 96 << 20

// ErrResponseTooLarge is returned for a transaction whose ranges together return too much. etcd has no such limit.
var ErrResponseTooLarge = errors.New("etcdscope: the response to the transaction would be too large")

// KeyValueMemory estimates the memory in bytes of a KeyValue in a response, besides its key and value.
const KeyValueMemory = 128

// checkMemory returns an error if executing r along p would allocate far more than the size of r. It depends only on
// the applied entries, so all members decide alike.
func (s *Store) checkMemory(r *TxnRequest, p *path) error {
	var ranges []*RangeOp
	copied := int64(0)
	p.each(r, func(op Op) {
		if op.Range != nil {
			ranges = append(ranges, op.Range)
		} else if op.Put != nil && op.Put.IgnoreValue {
			copied += s.rangeBytes(&RangeOp{Key: op.Put.Key}, maxCopied)
		}
	})
	if copied > 0 && copied+s.history.bytes() > maxCopied {
		return errNoSpace
	}
	return s.checkReads(r, ranges)
}

// maxCopied is the size in bytes of the keys and values beyond which a put with IgnoreValue fails. The quota does not
// count the value that such a put copies, so a few small requests could fill the disk before the alarm is active.
const maxCopied = 96 << 20

var errNoSpace = errors.New("mvcc: database space exceeded")

// bytes returns the total length of all keys and values.
func (h *history) bytes() int64 {
	sum := h.tail.bytes
	for i := range h.sealed {
		sum += h.sealed[i].bytes
	}
	return sum
}

// PendingBytes estimates the memory in bytes that committing the buffer needs.
func (s *Store) PendingBytes() (sum int64) {
	for i := range s.buffer.changes {
		sum += s.buffer.changes[i].KV.MemoryBytes()
	}
	return sum
}

// checkReads returns ErrResponseTooLarge if the ranges of r might return more than maxTxnReads. Each range can return
// the whole store, so a small transaction could otherwise allocate thousands of times the quota.
func (s *Store) checkReads(r *TxnRequest, ranges []*RangeOp) error {
	if len(ranges) < 2 {
		return nil
	}
	written := r.Cost() // a range also sees the transaction's own writes
	left := int64(maxTxnReads)
	for _, op := range ranges {
		if left -= written + s.rangeBytes(op, left); left < 0 {
			return ErrResponseTooLarge
		}
	}
	return nil
}

// each calls visit for the operations that executing r along p performs, other than nested transactions.
func (p *path) each(r *TxnRequest, visit func(Op)) {
	nested := p.nested
	for _, op := range p.branch(r) {
		if op.Txn == nil {
			visit(op)
			continue
		}
		nested[0].each(op.Txn, visit)
		nested = nested[1:]
	}
}

// rangeBytes returns an upper bound for the size of the result of op. It stops counting beyond limit.
func (s *Store) rangeBytes(op *RangeOp, limit int64) (sum int64) {
	o := &op.Options
	rev, err := s.resolveRev(o.Rev, s.revision)
	if err != nil || o.CountOnly {
		return 0
	}
	left := o.fetch()
	s.index.visit(op.Key, op.End, func(k *keyIndex) bool {
		if at, ok := k.get(rev); ok && o.admits(at) {
			e, _ := s.history.find(k.key, at.modified.Main)
			sum, left = sum+e.KV.MemoryBytes(), left-1
		}
		return sum <= limit && left > 0
	})
	return sum
}

// MemoryBytes estimates the memory that kv needs in a response.
func (kv *KeyValue) MemoryBytes() int64 { return KeyValueMemory + int64(len(kv.Key)+len(kv.Value)) }

// MemoryBytes estimates the memory that the operation needs, including both branches of a transaction.
func (op Op) MemoryBytes() int64 {
	sum := int64(0)
	switch {
	case op.Put != nil:
		sum = int64(len(op.Put.Key) + len(op.Put.Value))
	case op.Range != nil:
		sum = int64(len(op.Range.Key) + len(op.Range.End))
	case op.Delete != nil:
		sum = int64(len(op.Delete.Key) + len(op.Delete.End))
	case op.Txn != nil:
		for i := range op.Txn.Compare {
			c := &op.Txn.Compare[i]
			sum += KeyValueMemory + int64(len(c.Key)+len(c.End)+len(c.Value))
		}
		for _, branch := range [][]Op{op.Txn.Success, op.Txn.Failure} {
			for _, inner := range branch {
				sum += inner.MemoryBytes()
			}
		}
	}
	return KeyValueMemory + sum
}

// FileBytes estimates the size of the backend's file, which is 0 until a clone is first used.
func (b *Backend) FileBytes() int64 {
	if b.db == nil {
		return 0
	}
	return b.Size()
}
