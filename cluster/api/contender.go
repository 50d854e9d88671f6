package api

import (
	"slices"

	"etcdscope/cluster/apierr"
	"etcdscope/cluster/errdefs"
	"etcdscope/mvcc"
	"etcdscope/mvcc/lease"
)

// Contender is a client's progress in a lock or an election: its session, its key in the queue, and the key it is
// waiting for. It is immutable; a later view may hold a newer Contender for the same operation.
type Contender struct {
	State          LockState
	Lease          lease.ID // lease of the session
	Key            string   // contender's key: the lock name followed by the lease ID
	Token          int64    // fencing token: the create revision of Key, or 0 until it is created
	Predecessor    string   // key whose deletion the client is waiting for
	SessionExpired bool     // whether the client knows that its session has ended
	Requests       int      // number of requests sent so far
	Value          string   // value proposed by a candidate, or the leader's value for an observer

	WatchOp     OpID // watch on Predecessor
	KeepAliveOp OpID // keep-alive of the session's lease
}

// LockState is the state of a Contender.
type LockState uint8

// The states of a contender. The values are part of event hashes: append new ones and never renumber.
const (
	LockGrantingLease      LockState = iota + 1 // requesting the session's lease
	LockEnqueuing                               // creating its key
	LockFindingPredecessor                      // looking for the key that precedes its own in the queue
	LockWaiting                                 // waiting for the preceding key to be deleted
	LockVerifying                               // checking that its own key still exists
	LockHeld                                    // believes that it holds the lock or is the leader
	LockReleasing                               // deleting its key and revoking its lease
	LockReleased                                // released the lock
	LockLost                                    // held the lock, and has since learned of losing it
	LockFailed                                  // failed without ever holding the lock
	LockObserving                               // observing the leader of an election
)

// lockStateNames holds the name of each state, as used in predicates and JSON output.
var lockStateNames = [...]string{
	LockGrantingLease: "session", LockEnqueuing: "queueing", LockFindingPredecessor: "looking", LockWaiting: "waiting",
	LockVerifying: "checking", LockHeld: "held", LockReleasing: "releasing", LockReleased: "released",
	LockLost: "lost", LockFailed: "refused", LockObserving: "observing",
}

// String returns the name of the state, such as "waiting".
func (s LockState) String() string {
	if int(s) < len(lockStateNames) {
		return lockStateNames[s]
	}
	return "?"
}

// LockStateNames returns the names of all states, sorted.
func LockStateNames() []string {
	out := slices.Clone(lockStateNames[1:])
	slices.Sort(out)
	return out
}

// Active reports whether the contender has not reached a final state.
func (l *Contender) Active() bool {
	switch l.State {
	case LockReleased, LockLost, LockFailed:
		return false
	}
	return true
}

// LockName returns the name of the operation's lock or election.
func (o *Op) LockName() string { return string(o.Key()) }

// HoldsLock reports whether the client believes that it holds the lock or is the leader. The belief may be stale.
func (o *Op) HoldsLock() bool { return o.Contender != nil && o.Contender.State == LockHeld }

// LockStep identifies the purpose of a request within a lock or an election.
type LockStep uint8

// The steps of the lock and election recipes.
const (
	_                    LockStep = iota
	StepGrantLease                // grant the session's lease
	StepKeepAlive                 // keep the lease alive
	StepEnqueue                   // create the contender's key in a transaction
	StepFindPredecessor           // get the key that precedes the contender's key
	StepWatchPredecessor          // wait for the preceding key to be deleted
	StepVerifyKey                 // check that the contender's key still exists
	StepDeleteKey                 // delete the contender's key
	StepRevokeLease               // revoke the session's lease
	StepProclaim                  // store a new value under the contender's key
	StepGetLeader                 // get the key of the election's current leader
	StepWatchLeader               // watch the leader's key, or wait for a first candidate
)

// TxnIfOwner returns a transaction that executes op only if the contender's key still has its original create revision,
// like concurrency.Mutex.IsOwner.
func TxnIfOwner(l *Contender, op mvcc.Op) *mvcc.TxnRequest {
	return &mvcc.TxnRequest{
		Compare: []mvcc.Compare{{
			Key: []byte(l.Key), Target: mvcc.CompareCreate, Result: mvcc.Equal, Number: l.Token,
		}},
		Success: []mvcc.Op{op},
	}
}

// NotHeldError returns the error for a command that requires o's lock while the client does not hold it.
func (o *Op) NotHeldError() error {
	return &errdefs.CommandError{
		Reason: errdefs.NotHeld,
		Client: o.Client(),
		Text:   o.Caller.Tag,
		State:  o.Contender.State.String(),
		Detail: o.Err,
	}
}

// UnwrapFenced converts the transaction response for a fenced put into a put response. It returns any other response
// unchanged.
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
