package explain

import (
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

// Value is what a client's write does, in the client's own bytes: the code that draws it must make it safe and short.
type Value struct {
	Key, Value string
	Unsaid     bool // the write does not say the value: the key keeps the one that it has
	Gone       bool // the write deletes the key
	Range      bool // the key is only where a range of keys begins
	None       bool // a read found no such key
	More       int  // how many writes the same transaction has behind this one
	If, Else   bool // it is written only if a condition holds when it is applied, or only if it does not
}

// IsZero says whether there is no write to speak of.
func (v Value) IsZero() bool { return v == Value{} }

// Made says whether a change of the data is what the write does.
func (v Value) Made(x *mvcc.Event) bool {
	return string(x.KV.Key) == v.Key && x.Delete == v.Gone && (v.Unsaid || string(x.KV.Value) == v.Value)
}

// Written is what a client wrote with an entry; steps of locks and elections are no writes to speak of.
func (r *Reader) Written(v *state.View, e *raft.Entry) Value {
	value := r.carries(e).Value
	if value.IsZero() {
		return value
	}
	if o := opOf(v, e.Term, e.Index); o != nil && o.Parent != 0 {
		return Value{}
	}
	return value
}

// TookEffect says whether the write of an entry that a member has applied changed anything: it may hang on a condition, such
// as a lock that its client has. Until the client has its answer, the keys tell.
func (r *Reader) TookEffect(v *state.View, e *raft.Entry) bool {
	value, data, o := r.Written(v, e), v.Store(), opOf(v, e.Term, e.Index)
	full := o != nil && o.Err == apierr.ErrNoSpace.Error() // the write that finds no room is still done, the next is not
	switch {
	case o != nil && o.State == api.OpFailed && !o.NoResponse() && !full: // such as a client that may not write the key
		return false
	case !value.If && !full || data == nil:
		return true
	}
	if o != nil && (o.Txn != nil || o.Err == apierr.ErrNotOwner) {
		return (o.Txn != nil && o.Txn.Unmet == nil) != value.Else
	}
	return slices.ContainsFunc(data.Recent(lookBack), func(x mvcc.Event) bool { return value.Made(&x) })
}

// content is what an entry writes, whichever client asked for it, and the lease on which the key hangs, or which it
// ends.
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
		if r.contents == nil || len(r.contents) >= contentsKept {
			r.contents = make(map[*byte]content)
		}
		r.contents[&e.Data[0]] = c
	}
	return c
}

// contentsKept is how many entries are decoded only once.
const contentsKept = 512

// opOf is the operation that an entry carries, or nil.
func opOf(v *state.View, term raft.Term, index raft.Index) *api.Op {
	for i := len(v.Ops) - 1; i >= 0; i-- {
		if o := v.Ops[i]; o.Index == index && o.Term == term {
			return o
		}
	}
	return nil
}

// contentOf decodes an entry; what the cluster writes for itself is no Value.
func contentOf(e *raft.Entry) content {
	switch info := logentry.Decode(e); info.Kind {
	case logentry.Put:
		v := Value{Key: string(info.Key), Value: string(info.Value), Unsaid: info.IgnoreValue}
		return content{Value: v, lease: info.Number}
	case logentry.Delete:
		return content{Value: Value{Key: string(info.Key), Gone: true, Range: len(info.End) > 0}}
	case logentry.LeaseRevoke:
		return content{lease: info.Number, ends: true}
	case logentry.Txn:
		var req etcdserverpb.InternalRaftRequest
		if proto.Unmarshal(e.Data, &req) == nil {
			t := req.Txn
			return firstWrite(len(t.Compare) > 0, t.Success, t.Failure, wired)
		}
	}
	return content{}
}

// firstWrite is the first write of a transaction, of its first branch that has one, and how many that branch has more.
func firstWrite[O any](depends bool, success, failure []O, read func(O) content) content {
	for i, ops := range [][]O{success, failure} {
		var first content
		for _, op := range ops {
			switch c := read(op); {
			case c.IsZero():
			case first.IsZero():
				first = c
			default:
				first.More++
			}
		}
		if !first.IsZero() {
			first.If, first.Else = depends, depends && i == 1
			return first
		}
	}
	return content{}
}

// wired is what an operation of a transaction writes that is in a log.
func wired(op *etcdserverpb.RequestOp) content {
	if p := op.GetRequestPut(); p != nil {
		return content{Value: Value{Key: string(p.Key), Value: string(p.Value), Unsaid: p.IgnoreValue}, lease: p.Lease}
	}
	if d := op.GetRequestDeleteRange(); d != nil {
		return content{Value: Value{Key: string(d.Key), Gone: true, Range: len(d.RangeEnd) > 0}}
	}
	return content{}
}

// asked is wired for an operation that a client asks for.
func asked(op mvcc.Op) content {
	switch {
	case op.Put != nil:
		return content{Value: Value{Key: string(op.Put.Key), Value: string(op.Put.Value), Unsaid: op.Put.IgnoreValue}}
	case op.Delete != nil:
		return content{Value: Value{Key: string(op.Delete.Key), Gone: true, Range: op.Delete.End != nil}}
	}
	return content{}
}

// ValueOf is what an operation asks to write, zero for one that writes no key: also for a transaction that is known to
// have left the key alone, because of its condition.
func ValueOf(o *api.Op) Value {
	t := o.KVOp().Txn
	switch {
	case t == nil:
		return asked(o.KVOp()).Value
	case o.Parent != 0: // steps of locks and elections are no writes to speak of
		return Value{}
	}
	v := firstWrite(len(t.Compare) > 0, t.Success, t.Failure, asked).Value
	if !v.If || o.Txn == nil || (o.Txn.Unmet == nil) != v.Else {
		return v
	}
	return Value{}
}

// ValueTo is what an operation asks to write to one key; zero is nothing. Steps of locks are no writes here either.
func ValueTo(o *api.Op, key []byte) Value {
	if o.Parent != 0 {
		return Value{}
	}
	return asked(o.MutationOf(key)).Value
}
