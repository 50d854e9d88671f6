package explain

import (
	"fmt"
	"hash/crc32"
	"slices"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/logentry"
	"etcdscope/cluster/state"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// Value summarizes a client's write or the result of a read. Key and Value are untrusted bytes, which callers must
// escape and shorten before display.
type Value struct {
	Key, Value                 string
	IgnoreValue                bool // whether the put keeps the key's current value
	Deleted                    bool // whether the write deletes the key
	Range                      bool // whether Key is the start of a range
	NotFound                   bool // whether a read found no such key
	OtherWrites                int  // number of further writes in the same transaction branch
	Conditional, FailureBranch bool // whether the write is conditional, and whether it is in the failure branch
}

// IsZero reports whether v is the zero Value, which means no write.
func (v Value) IsZero() bool { return v == Value{} }

// Matches reports whether x is the MVCC event that the write v produces.
func (v Value) Matches(x *mvcc.Event) bool {
	return abridge(x.KV.Key) == v.Key && x.Delete == v.Deleted && (v.IgnoreValue || abridge(x.KV.Value) == v.Value)
}

// WriteOf returns the client write in an entry. It returns the zero Value for the internal writes of locks and
// elections.
func (r *Reader) WriteOf(v *state.View, e *raft.Entry) Value {
	value := r.carries(e).Value
	if value.IsZero() {
		return value
	}
	if o := opOf(v, e.Term, e.Index); o != nil && o.Parent != 0 {
		return Value{}
	}
	return value
}

// TookEffect reports whether the write in an applied entry changed the store; a conditional write may not have. Until
// the client has its response, the answer is derived from the store's recent events.
func (r *Reader) TookEffect(v *state.View, e *raft.Entry) bool {
	value, data, o := r.WriteOf(v, e), v.Store(), opOf(v, e.Term, e.Index)
	// The write that exceeds the quota is still applied; later ones are not.
	full := o != nil && o.Err == apierr.ErrNoSpace.Error()
	switch {
	case o != nil && o.State == api.OpFailed && !o.NoResponse() && !full: // for example, permission denied
		return false
	case !value.Conditional && !full || data == nil:
		return true
	}
	if o != nil && (o.Txn != nil || o.Err == apierr.ErrNotOwner) {
		return (o.Txn != nil && o.Txn.FailedCompare == nil) != value.FailureBranch
	}
	return slices.ContainsFunc(data.Recent(lookBack), func(x mvcc.Event) bool { return value.Matches(&x) })
}

// content is a decoded entry: its write, and the lease that it attaches to the key or revokes.
type content struct {
	Value
	lease int64
	ends  bool
}

func (r *Reader) carries(e *raft.Entry) content {
	if e.Type != raft.EntryNormal || len(e.Data) == 0 {
		return content{}
	}
	c, known := r.contents[&e.Data[0]]
	if !known {
		c = contentOf(e)
		if r.contents == nil || len(r.contents) >= contentsKept || r.contentBytes > contentBytesKept {
			r.contents, r.contentBytes = make(map[*byte]content), 0
		}
		r.contentBytes += len(e.Data)
		r.contents[&e.Data[0]] = c
	}
	return c
}

// The capacity of the cache of decoded entries, in entries and in bytes. Its keys keep the data of the entries alive.
const (
	contentsKept     = 512
	contentBytesKept = 16 << 20
)

// opOf returns the operation proposed in the given entry, or nil.
func opOf(v *state.View, term raft.Term, index raft.Index) *api.Op {
	for i := len(v.Ops) - 1; i >= 0; i-- {
		if o := v.Ops[i]; o.Index == index && o.Term == term {
			return o
		}
	}
	return nil
}

// maxText is the length in bytes of the longest key or value that a Value holds in full.
const maxText = 4096

// abridge returns a key or value as a string. Of a long one it keeps the start and a checksum, which is enough to show
// it and to tell it from others. Situations are remembered, and must not keep megabytes alive.
func abridge(text []byte) string {
	if len(text) <= maxText {
		return string(text)
	}
	return fmt.Sprintf("%s…%08x", text[:maxText/4], crc32.ChecksumIEEE(text))
}

// contentOf decodes an entry. Entries internal to the cluster have a zero Value.
func contentOf(e *raft.Entry) content {
	switch info := logentry.Decode(e); info.Kind {
	case logentry.Put:
		v := Value{Key: abridge(info.Key), Value: abridge(info.Value), IgnoreValue: info.IgnoreValue}
		return content{Value: v, lease: info.Number}
	case logentry.Delete:
		return content{Value: Value{Key: abridge(info.Key), Deleted: true, Range: len(info.End) > 0}}
	case logentry.LeaseRevoke:
		return content{lease: info.Number, ends: true}
	case logentry.Txn:
		var req etcdserverpb.InternalRaftRequest
		if proto.Unmarshal(e.Data, &req) == nil {
			t := req.Txn
			return firstWrite(len(t.Compare) > 0, t.Success, t.Failure, contentOfProto)
		}
	}
	return content{}
}

// firstWrite returns the first write in the first branch of a transaction that has one. It counts the other writes of
// that branch in OtherWrites.
func firstWrite[O any](depends bool, success, failure []O, read func(O) content) content {
	for i, ops := range [][]O{success, failure} {
		var first content
		for _, op := range ops {
			switch c := read(op); {
			case c.IsZero():
			case first.IsZero():
				first = c
			default:
				first.OtherWrites++
			}
		}
		if !first.IsZero() {
			first.Conditional, first.FailureBranch = depends, depends && i == 1
			return first
		}
	}
	return content{}
}

// contentOfProto returns the write of a transaction operation decoded from the log.
func contentOfProto(op *etcdserverpb.RequestOp) content {
	if p := op.GetRequestPut(); p != nil {
		v := Value{Key: abridge(p.Key), Value: abridge(p.Value), IgnoreValue: p.IgnoreValue}
		return content{Value: v, lease: p.Lease}
	}
	if d := op.GetRequestDeleteRange(); d != nil {
		return content{Value: Value{Key: abridge(d.Key), Deleted: true, Range: len(d.RangeEnd) > 0}}
	}
	return content{}
}

// contentOfOp returns the write of an operation requested by a client.
func contentOfOp(op mvcc.Op) content {
	switch {
	case op.Put != nil:
		p := op.Put
		return content{Value: Value{Key: abridge(p.Key), Value: abridge(p.Value), IgnoreValue: p.IgnoreValue}}
	case op.Delete != nil:
		return content{Value: Value{Key: abridge(op.Delete.Key), Deleted: true, Range: op.Delete.End != nil}}
	}
	return content{}
}

// ValueOf returns the write that o requests. It returns the zero Value if o writes no key, or is a transaction known to
// have taken the other branch.
func ValueOf(o *api.Op) Value {
	t := o.KVOp().Txn
	switch {
	case t == nil:
		return contentOfOp(o.KVOp()).Value
	case o.Parent != 0: // internal writes of locks and elections are not reported
		return Value{}
	}
	v := firstWrite(len(t.Compare) > 0, t.Success, t.Failure, contentOfOp).Value
	if !v.Conditional || o.Txn == nil || (o.Txn.FailedCompare == nil) != v.FailureBranch {
		return v
	}
	return Value{}
}

// ValueForKey returns the write that o requests for one key. It returns the zero Value if there is none or if o is
// internal to a lock or election.
func ValueForKey(o *api.Op, key []byte) Value {
	if o.Parent != 0 {
		return Value{}
	}
	return contentOfOp(o.MutationOf(key)).Value
}
