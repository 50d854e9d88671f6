package api

import (
	"slices"

	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc"
	"etcdscope/mvcc/auth"
	"etcdscope/raft"
	"etcdscope/watch"
)

// OpRange is the client operations that one command began, by their numbers: one, or one for each member that was asked.
type OpRange struct{ First, Last OpID }

// AuthFailed says whether a client was refused before it could ask: it logs in first.
func (o *Op) AuthFailed() bool { return o.Err == auth.ErrAuthFailed.Error() }

// OpID numbers client operations from 1; 0 is none.
type OpID uint64

// OpState is how far an operation is.
type OpState uint8

// The states of an operation.
const (
	OpPending OpState = iota
	OpDone
	OpFailed  // refused: it will never take effect
	OpUnknown // no answer: it may have taken effect or may yet
)

// Op is a client operation. It is immutable; a later view may hold a newer value for the same ID.
type Op struct {
	Request
	Via           raft.ID // the member that was asked
	State         OpState
	Called        clock.Time
	Returned      clock.Time
	CallEvent     uint64 // the event in which it was called
	ReturnEvent   uint64 // the event that gave it its State; 0: it is pending
	Rev           int64  // header revision of the answer; of a watch: of the newest batch
	KVs           []mvcc.KeyValue
	Count         int64 // of a get: keys in range; of a delete: keys deleted
	Prev          []mvcc.KeyValue
	Members       []mvcc.Member    // of a membership change or list: the members of the cluster
	Err           string           // in etcd's words
	RetriedErr    string           // the error after which the client asked again by itself
	Term          raft.Term        // of the entry that carried it, once known
	Index         raft.Index       // of the entry that carried it, once known
	Watch         watch.ID         // of a watch, once it is created
	Received      []mvcc.Event     // of a watch: everything that reached the client
	Batches       int              // of a watch: responses that reached the client
	LatestBatches []watch.Response // of a real program's watch: what the newest event brought it
	IssuedToken   string           // the token that a login brought
	Slow          bool             // of a watch: its client takes nothing for now
	LeaseRead     bool             // of a get: the leader trusted its lease and asked no majority whether it still leads
	Result

	After     OpID       // it is sent when that one has ended; 0: at once
	Parent    OpID       // the lock or election that it is a step of; 0 is none
	Contender *Contender // of a lock, an election or an observation

	Step          LockStep   // what the step is for
	Owner         *int       // the mark of the clients that may append to Seen in place
	NextKeepAlive clock.Time // of a keep-alive: when to ask again
	Deadline      clock.Time // of a keep-alive: when to give up
}

// Precedes says whether an operation had ended when another one began: the time of clients knows no other order.
// Operations that overlap may take effect in either.
func (o *Op) Precedes(later *Op) bool { return o.ReturnEvent != 0 && o.ReturnEvent <= later.CallEvent }

// NoResponse says whether an operation ended without the answer for which its client waited.
func (o *Op) NoResponse() bool {
	return o.State == OpUnknown || o.State == OpFailed && apierr.IsTimeout(o.Err)
}

// ReadsLatest says whether an operation asks for the newest value of one key. Any other read brings what is right and
// not the newest: an old revision, several keys, or none of their values.
func (o *Op) ReadsLatest() bool {
	g, ok := o.Body.(*Get)
	return ok && g.readsOneValue() && g.Options.Rev == 0
}

// ReadsHistorical says whether an operation got the value that one key had at an older revision.
func (o *Op) ReadsHistorical() bool {
	g, ok := o.Body.(*Get)
	return ok && g.readsOneValue() && o.State == OpDone && g.Options.Rev > 0 && g.Options.Rev < o.Rev
}

// Evictable says whether o can be dropped: it has ended, and no tag or live claim refers to it.
func (o *Op) Evictable() bool {
	return o.State != OpPending && o.Caller.Tag == "" && (o.Contender == nil || !o.Contender.Active())
}

// Cancellable says whether an operation goes on until its client ends it.
func (o *Op) Cancellable() bool {
	return o.State == OpPending && (o.Mode() == Streaming || o.Kind() == opcode.ClientObserve || o.IsStreaming())
}

// AddsMember says whether the operation asks for a member and was not refused.
func (o *Op) AddsMember(id raft.ID) bool {
	switch o.Body.(type) {
	case *MemberAdd, *MemberSet:
		return o.State != OpFailed && slices.Contains(o.Body.traits().Members, id)
	}
	return false
}

// LargerThan says whether the answer takes more than so many bytes, about.
func (o *Op) LargerThan(bytes int) bool {
	bytes -= kvsSize(o.KVs, bytes) + kvsSize(o.Prev, bytes) + txnSize(o.Txn, bytes) + 8*len(o.Leases)
	for i := 0; i < len(o.Received) && bytes >= 0; i++ {
		bytes -= keyOverhead + len(o.Received[i].KV.Value)
	}
	return bytes < 0 || o.Backup != nil
}

// keyOverhead is what a key takes beside its value.
const keyOverhead = 100

// kvsSize adds bytes up until there are more than most.
func kvsSize(kvs []mvcc.KeyValue, limit int) (sum int) {
	for i := 0; i < len(kvs) && sum <= limit; i++ {
		sum += keyOverhead + len(kvs[i].Value)
	}
	return sum
}

func txnSize(t *mvcc.TxnResult, limit int) (sum int) {
	for i := 0; t != nil && i < len(t.Results); i++ {
		switch r := &t.Results[i]; {
		case r.Range != nil:
			sum += kvsSize(r.Range.KVs, limit)
		case r.Delete != nil:
			sum += kvsSize(r.Delete.Prev, limit)
		default:
			sum += txnSize(r.Txn, limit)
		}
	}
	return sum
}

// IsWrite says whether an operation goes through the log because a client asked for it, and not as a step of a lock.
func (o *Op) IsWrite() bool { return o.Parent == 0 && o.Contender == nil && !o.Login && o.IsProposal() }

// IsGet says whether an operation is a client's read, and not a step of a lock.
func (o *Op) IsGet() bool {
	return o.Kind() == opcode.ClientGet && o.Parent == 0 && o.Contender == nil && !o.Login
}
