package api

import (
	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"

	"etcdscope/cluster/opcode"
	"etcdscope/mvcc"
	"etcdscope/mvcc/lease"
)

// Put is a request to store a value under a key.
type Put struct {
	mvcc.PutOp
	LeaseName   string // lease as named by the user; see LeaseResolver
	MaxSendSize int    // client's limit on the request size in bytes; 0 for clientv3's default
	PatternLen  int    // if not 0, the value is its first PatternLen bytes repeated

	LockTag string     // tag of the lock or election under which the put is made
	Holder  *Contender // state of the lock LockTag, as the client knew it when sending the put
	Fenced  bool       // whether the put applies only while Holder's key exists
}

func (p *Put) traits() Traits {
	return Traits{
		Kind: opcode.ClientPut, Mode: Proposal, Mutates: true, Key: p.Key, KVOp: mvcc.Op{Put: &p.PutOp},
		Lease: lease.ID(p.Lease),
	}
}

// Resolve implements LeaseResolver.
func (p Put) Resolve(find func(string) (lease.ID, error)) (Body, error) {
	if p.LeaseName == "" {
		return &p, nil
	}
	id, err := find(p.LeaseName)
	p.Lease = int64(id)
	return &p, err
}

// Size returns the size of the encoded PutRequest in bytes.
func (p *Put) Size() int {
	return proto.Size(&etcdserverpb.PutRequest{
		Key: p.Key, Value: p.Value, Lease: p.Lease, PrevKv: p.PrevKV, IgnoreValue: p.IgnoreValue, IgnoreLease: p.IgnoreLease,
	})
}

// Get is a request to read a key or a range of keys (etcd's Range RPC).
type Get struct {
	mvcc.RangeOp
	Serializable bool // whether to read the member's local state without a ReadIndex round
	ValueOnly    bool // whether to print values only, like etcdctl's --print-value-only
}

func (g *Get) traits() Traits {
	return Traits{
		Kind: opcode.ClientGet, Mode: readMode(g.Serializable), Key: g.Key, End: g.End, KVOp: mvcc.Op{Range: &g.RangeOp},
	}
}

// readsOneValue reports whether g reads the value of a single key, without filters.
func (g *Get) readsOneValue() bool {
	o := &g.Options
	return g.End == nil && !o.CountOnly && !o.KeysOnly &&
		o.MinMod == 0 && o.MaxMod == 0 && o.MinCreate == 0 && o.MaxCreate == 0
}

// Delete is a request to delete a key or a range of keys.
type Delete struct{ mvcc.DeleteOp }

func (d *Delete) traits() Traits {
	op := mvcc.Op{Delete: &d.DeleteOp}
	return Traits{Kind: opcode.ClientDelete, Mode: Proposal, Mutates: true, Key: d.Key, End: d.End, KVOp: op}
}

// Txn is a request to execute a transaction atomically.
type Txn struct{ mvcc.TxnRequest }

func (t *Txn) traits() Traits {
	all := Traits{Kind: opcode.ClientTxn, Mode: Proposal, Mutates: true, KVOp: mvcc.Op{Txn: &t.TxnRequest}}
	if t.ReadOnly() {
		all.Mode, all.Mutates = Linearizable, false
	}
	return all
}

// Watch is a request to watch a key or a range of keys.
type Watch struct {
	Key, End       []byte
	Rev            int64 // start revision, or 0 to watch from now on
	PrevKV         bool
	RequireLeader  bool // whether to fail when the member has no leader
	NoPut          bool // filter out put events
	NoDelete       bool // filter out delete events
	ProgressNotify bool // whether to send periodic progress notifications
}

func (w *Watch) traits() Traits {
	return Traits{Kind: opcode.ClientWatch, Mode: Streaming, Key: w.Key, End: w.End}
}

// Compact is a request to discard the history before a revision.
type Compact struct {
	Rev       int64
	AtCurrent bool // whether to use the member's current revision instead of Rev
	Physical  bool // whether to respond only after the rows have been deleted
}

func (*Compact) traits() Traits {
	return Traits{Kind: opcode.ClientCompact, Mode: Proposal, Mutates: true}
}
