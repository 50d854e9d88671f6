package api

import "etcdscope/mvcc"

// BodyBytes estimates the memory in bytes that a request's body needs.
func BodyBytes(b Body) int64 {
	t := b.traits()
	n := len(t.Key) + len(t.End)
	switch b := b.(type) {
	case *Put, *Get, *Delete, *Txn:
		return t.KVOp.MemoryBytes()
	case *Auth:
		n = len(b.User) + len(b.Role) + len(b.Password) + len(b.Key) + len(b.End)
	case *MemberAdd:
		n = len(b.Addr)
	case *MemberUpdate:
		n = len(b.Addr)
	}
	return mvcc.KeyValueMemory + int64(n)
}

// ResponseBytes estimates the memory in bytes that the response needs.
func (r *Response) ResponseBytes() int64 {
	return kvsBytes(r.KVs) + kvsBytes(r.Prev) + r.Result.bytes()
}

// ResponseBytes estimates the memory in bytes that the operation's response needs, excluding watch events.
func (o *Op) ResponseBytes() int64 { return kvsBytes(o.KVs) + kvsBytes(o.Prev) + o.Result.bytes() }

func (r *Result) bytes() int64 {
	sum := txnBytes(r.Txn) + 32*int64(len(r.Leases))
	if r.Backup != nil {
		sum += r.Backup.Size
	}
	if r.Lease != nil {
		for _, key := range r.Lease.Keys {
			sum += 32 + int64(len(key))
		}
	}
	return sum
}

// EventsBytes estimates the memory in bytes that watch events need.
func EventsBytes(events []mvcc.Event) (sum int64) {
	for i := range events {
		if sum += events[i].KV.MemoryBytes(); events[i].Prev != nil {
			sum += events[i].Prev.MemoryBytes()
		}
	}
	return sum
}

func kvsBytes(kvs []mvcc.KeyValue) (sum int64) {
	for i := range kvs {
		sum += kvs[i].MemoryBytes()
	}
	return sum
}

func txnBytes(t *mvcc.TxnResult) (sum int64) {
	for i := 0; t != nil && i < len(t.Results); i++ {
		switch r := &t.Results[i]; {
		case r.Range != nil:
			sum += kvsBytes(r.Range.KVs)
		case r.Delete != nil:
			sum += kvsBytes(r.Delete.Prev)
		case r.Put != nil && r.Put.Prev != nil:
			sum += r.Put.Prev.MemoryBytes()
		default:
			sum += txnBytes(r.Txn)
		}
	}
	return sum
}
