package api

import (
	"slices"

	"etcdscope/cluster/apierr"
	"etcdscope/cluster/errdefs"
	"etcdscope/mvcc"
	"etcdscope/mvcc/lease"
)

// Contender is how far a client is with a lock (concurrency.Mutex) or an election: its session, its key in the queue, and
// the key that it waits for. It is immutable; a later view may hold a newer one of the same operation.
type Contender struct {
	State          LockState
	Lease          lease.ID // of its session
	Key            string   // its place in the queue: the name and the lease
	Token          int64    // the key's create revision; 0: it has no place yet
	Predecessor    string   // the key whose deletion it waits for
	SessionExpired bool     // the client knows that its session has ended
	Requests       int      // requests that its client has made for it
	Value          string   // of an election: what it stands for; of an observation: what the leader stands for

	WatchOp     OpID // the watch of Behind
	KeepAliveOp OpID // the keep-alive of the session
}

// LockState is how far a client is with a lock or an election.
type LockState uint8

// The states of a claim. Numbers are part of event hashes: append, never renumber.
const (
	LockGrantingLease      LockState = iota + 1 // asks for the lease of its session
	LockEnqueuing                               // puts its key into the queue
	LockFindingPredecessor                      // asks which key is before its own
	LockWaiting                                 // waits until that key is deleted
	LockVerifying                               // reads its own key again
	LockHeld                                    // believes that it holds the lock, or leads
	LockReleasing                               // deletes its key and ends its session
	LockReleased                                // has done so
	LockLost                                    // held it and knows that it does not any more
	LockFailed                                  // never got it
	LockObserving                               // follows the leader of the election
)

// lockStateNames are the names of the states, and of the events that bring them.
var lockStateNames = [...]string{
	LockGrantingLease: "session", LockEnqueuing: "queueing", LockFindingPredecessor: "looking", LockWaiting: "waiting",
	LockVerifying: "checking", LockHeld: "held", LockReleasing: "releasing", LockReleased: "released",
	LockLost: "lost", LockFailed: "refused", LockObserving: "observing",
}

// String is the state in one word, such as "waiting".
func (s LockState) String() string {
	if int(s) < len(lockStateNames) {
		return lockStateNames[s]
	}
	return "?"
}

// LockStateNames lists the names of the states, sorted.
func LockStateNames() []string {
	out := slices.Clone(lockStateNames[1:])
	slices.Sort(out)
	return out
}

// Active says whether the claim is on its way or held: its client still does something for it.
func (l *Contender) Active() bool {
	switch l.State {
	case LockReleased, LockLost, LockFailed:
		return false
	}
	return true
}

// LockName is the lock or the election that an operation is about.
func (o *Op) LockName() string { return string(o.Key()) }

// HoldsLock says whether the client believes that it holds the lock, or leads. The cluster may know better.
func (o *Op) HoldsLock() bool { return o.Contender != nil && o.Contender.State == LockHeld }

// LockStep is what a request is for in a lock or an election.
type LockStep uint8

// What requests are for.
const (
	_                    LockStep = iota
	StepGrantLease                // the session's lease
	StepKeepAlive                 // its keep-alive
	StepEnqueue                   // the transaction that puts the key into the queue
	StepFindPredecessor           // for the key before it
	StepWatchPredecessor          // the deletion of that key
	StepVerifyKey                 // that the own key is still there
	StepDeleteKey                 // deletes it
	StepRevokeLease               // the session's lease
	StepProclaim                  // stores another value under it
	StepGetLeader                 // of an observation: which member leads the election
	StepWatchLeader               // what becomes of that key, or which key comes first
)

// TxnIfOwner does something only while the key of a claim has the create revision that its holder was given
// (Mutex.IsOwner).
func TxnIfOwner(l *Contender, op mvcc.Op) *mvcc.TxnRequest {
	return &mvcc.TxnRequest{
		Compare: []mvcc.Compare{{
			Key: []byte(l.Key), Target: mvcc.CompareCreate, Result: mvcc.Equal, Number: l.Token,
		}},
		Success: []mvcc.Op{op},
	}
}

// NotHeldError refuses to act by a claim that its client does not believe to hold.
func (o *Op) NotHeldError() error {
	return &errdefs.CommandError{
		Reason: errdefs.NotHeld,
		Client: o.Client(),
		Text:   o.Caller.Tag,
		State:  o.Contender.State.String(),
		Detail: o.Err,
	}
}

// UnwrapFenced makes the answer to a transaction an answer to a put.
func (o *Op) UnwrapFenced(r *Response) *Response {
	if p, ok := o.Body.(*Put); !ok || !p.Fenced || r.Txn == nil {
		return r
	}
	out := *r
	out.Txn = nil
	switch {
	case !r.Txn.Succeeded:
		out.Err = apierr.ErrNotOwner
	case r.Txn.Results[0].Put.Prev != nil:
		out.Prev = []mvcc.KeyValue{*r.Txn.Results[0].Put.Prev}
	}
	return &out
}
