package api

import (
	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"

	"etcdscope/cluster/opcode"
	"etcdscope/mvcc"
	"etcdscope/mvcc/lease"
)

// Put stores a value.
type Put struct {
	mvcc.PutOp
	LeaseName   string // the lease as a user calls it, see Leased
	MaxSendSize int    // how many bytes its client sends; 0: as many as etcd's does
	PatternLen  int    // the value repeats its first so many bytes; 0: it was written whole

	LockTag string     // tag of the lock or election under which it is made
	Holder  *Contender // what its client believed of that when it sent the put
	Fenced  bool       // it takes effect only while the key of Under is there
}

func (p *Put) traits() Traits {
	return Traits{
		Kind: opcode.ClientPut, Mode: Proposal, Mutates: true, Key: p.Key, KVOp: mvcc.Op{Put: &p.PutOp}, Lease: lease.ID(p.Lease),
	}
}

// Resolve implements Leased.
func (p Put) Resolve(find func(string) (lease.ID, error)) (Body, error) {
	if p.LeaseName == "" {
		return &p, nil
	}
	id, err := find(p.LeaseName)
	p.Lease = int64(id)
	return &p, err
}

// Size is how many bytes a put has on its way to a server.
func (p *Put) Size() int {
	return proto.Size(&etcdserverpb.PutRequest{
		Key: p.Key, Value: p.Value, Lease: p.Lease, PrevKv: p.PrevKV, IgnoreValue: p.IgnoreValue, IgnoreLease: p.IgnoreLease,
	})
}

// Get reads keys.
type Get struct {
	mvcc.RangeOp
	Serializable bool // from the member that is asked, whatever the others know
	ValueOnly    bool // etcdctl prints no keys
}

func (g *Get) traits() Traits {
	return Traits{Kind: opcode.ClientGet, Mode: readMode(g.Serializable), Key: g.Key, End: g.End, KVOp: mvcc.Op{Range: &g.RangeOp}}
}

// readsOneValue says whether it asks for the value of one key.
func (g *Get) readsOneValue() bool {
	o := &g.Options
	return g.End == nil && !o.CountOnly && !o.KeysOnly &&
		o.MinMod == 0 && o.MaxMod == 0 && o.MinCreate == 0 && o.MaxCreate == 0
}

// Delete deletes keys.
type Delete struct{ mvcc.DeleteOp }

func (d *Delete) traits() Traits {
	op := mvcc.Op{Delete: &d.DeleteOp}
	return Traits{Kind: opcode.ClientDelete, Mode: Proposal, Mutates: true, Key: d.Key, End: d.End, KVOp: op}
}

// Txn does several things at once, if conditions hold.
type Txn struct{ mvcc.TxnRequest }

func (t *Txn) traits() Traits {
	all := Traits{Kind: opcode.ClientTxn, Mode: Proposal, Mutates: true, KVOp: mvcc.Op{Txn: &t.TxnRequest}}
	if t.ReadOnly() {
		all.Mode, all.Mutates = Linearizable, false
	}
	return all
}

// Watch follows keys.
type Watch struct {
	Key, End       []byte
	Rev            int64 // from which on; 0: from now on
	PrevKV         bool
	RequireLeader  bool // only by a member that knows a leader
	NoPut          bool // without puts
	NoDelete       bool // without deletes
	ProgressNotify bool // tell now and then how far it is, also if nothing changes
}

func (w *Watch) traits() Traits {
	return Traits{Kind: opcode.ClientWatch, Mode: Streaming, Key: w.Key, End: w.End}
}

// Compact gives up the history before a revision.
type Compact struct {
	Rev       int64
	AtCurrent bool // at the revision that the member has
	Physical  bool // answer when the rows are gone
}

func (*Compact) traits() Traits {
	return Traits{Kind: opcode.ClientCompact, Mode: Proposal, Mutates: true}
}
