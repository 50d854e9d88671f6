package interop

import (
	"strconv"

	"pgregory.net/rapid"

	"etcdscope/mvcc"
)

// txnDrawer generates transactions for a store at a revision. It uses few keys and realistic numbers, so that
// comparisons and filters match some keys but not all.
type txnDrawer struct {
	t   *rapid.T
	rev int64
}

// oneIn returns true with a probability of about 1/n. It shrinks to false.
func (d txnDrawer) oneIn(n int, label string) bool {
	return rapid.IntRange(1, n).Draw(d.t, label) == n
}

func (d txnDrawer) key() []byte {
	return []byte{rapid.SampledFrom([]byte("abcd")).Draw(d.t, "key")}
}

// end draws a range end: a single key, open-ended, or a possibly empty range.
func (d txnDrawer) end() []byte {
	switch rapid.SampledFrom([]string{"one", "all", "range"}).Draw(d.t, "end") {
	case "all":
		return []byte{}
	case "range":
		return d.key()
	}
	return nil
}

// number draws a version, lease ID or revision, which may be old, recent or in the future.
func (d txnDrawer) number(label string) int64 {
	if rapid.Bool().Draw(d.t, "recent") {
		return rapid.Int64Range(max(0, d.rev-8), d.rev+1).Draw(d.t, label)
	}
	return rapid.Int64Range(0, 5).Draw(d.t, label)
}

// txn draws a transaction nested up to depth levels.
func (d txnDrawer) txn(depth int) *mvcc.TxnRequest {
	r := &mvcc.TxnRequest{}
	for range rapid.IntRange(0, 2).Draw(d.t, "conditions") {
		r.Compare = append(r.Compare, d.compare())
	}
	r.Success = d.ops(depth)
	r.Failure = d.ops(depth)
	return r
}

func (d txnDrawer) compare() mvcc.Compare {
	c := mvcc.Compare{
		Key: d.key(),
		End: d.end(),
		Target: mvcc.CompareTarget(
			rapid.IntRange(int(mvcc.CompareVersion), int(mvcc.CompareLease)).Draw(d.t, "target"),
		),
		Result: mvcc.CompareResult(rapid.IntRange(int(mvcc.Equal), int(mvcc.NotEqual)).Draw(d.t, "result")),
	}
	if c.Target == mvcc.CompareValue {
		c.Value = d.value()
	} else {
		c.Number = d.number("number")
	}
	return c
}

// value draws from a small set, so that some values are equal and their byte order differs from their numeric order.
func (d txnDrawer) value() []byte {
	return strconv.AppendInt(nil, int64(rapid.IntRange(0, 20).Draw(d.t, "value")), 10)
}

// ops draws the operations of one branch. It often draws none, to cover transactions that write in only one branch.
func (d txnDrawer) ops(depth int) (ops []mvcc.Op) {
	kinds := []string{"put", "put", "put", "put", "range", "range", "delete", "txn"}
	if depth == 0 {
		kinds = kinds[:len(kinds)-1]
	}
	for range rapid.IntRange(0, 3).Draw(d.t, "operations") {
		var op mvcc.Op
		switch rapid.SampledFrom(kinds).Draw(d.t, "operation") {
		case "put":
			op.Put = d.put()
		case "range":
			op.Range = &mvcc.RangeOp{Key: d.key(), End: d.end(), Options: d.options()}
		case "delete":
			op.Delete = &mvcc.DeleteOp{Key: d.key(), End: d.end(), PrevKV: rapid.Bool().Draw(d.t, "previous")}
		case "txn":
			op.Txn = d.txn(depth - 1)
		}
		ops = append(ops, op)
	}
	return ops
}

// put occasionally uses an unknown lease, or keeps the value or lease of a key that may not exist. Both must be
// rejected before anything is written.
func (d txnDrawer) put() *mvcc.PutOp {
	p := &mvcc.PutOp{
		Key: d.key(), PrevKV: rapid.Bool().Draw(d.t, "previous"),
		IgnoreValue: d.oneIn(6, "keep value"), IgnoreLease: d.oneIn(6, "keep lease"),
	}
	if !p.IgnoreValue {
		p.Value = d.value()
	}
	if !p.IgnoreLease {
		p.Lease = rapid.SampledFrom([]int64{0, 1, 2}).Draw(d.t, "lease")
		if d.oneIn(30, "no such lease") {
			p.Lease = 9
		}
	}
	return p
}

// options draws Range options. Ties in sorting are safe, because etcd's sort is stable for so few keys. In a
// transaction, a revision of -2 or less is rejected as compacted.
func (d txnDrawer) options() mvcc.RangeOptions {
	o := mvcc.RangeOptions{
		CountOnly: d.oneIn(6, "count"), KeysOnly: d.oneIn(3, "keys"),
		Target: mvcc.SortTarget(rapid.IntRange(int(mvcc.SortByKey), int(mvcc.SortByValue)).Draw(d.t, "target")),
		Order:  mvcc.SortOrder(rapid.IntRange(int(mvcc.SortNone), int(mvcc.SortDescend)).Draw(d.t, "order")),
	}
	if d.oneIn(2, "limited") {
		o.Limit = rapid.Int64Range(1, 3).Draw(d.t, "limit")
	}
	if d.oneIn(6, "past") {
		o.Rev = rapid.Int64Range(max(-2, d.rev-10), d.rev+1).Draw(d.t, "rev")
	}
	if d.oneIn(50, "negative") {
		o.Rev = rapid.Int64Range(-3, -1).Draw(d.t, "rev")
	}
	for _, bound := range []*int64{&o.MinMod, &o.MaxMod, &o.MinCreate, &o.MaxCreate} {
		if d.oneIn(4, "bounded") {
			*bound = d.number("bound")
		}
	}
	return o
}
