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

// OpRange is the inclusive range of operations that one command started. There are several if the command was sent to
// several members.
type OpRange struct{ First, Last OpID }

// AuthFailed reports whether the client failed to authenticate, so that the request itself was never sent.
func (o *Op) AuthFailed() bool { return o.Err == auth.ErrAuthFailed.Error() }

// OpID identifies a client operation. IDs start at 1, and 0 means none.
type OpID uint64

// OpState is the state of a client operation.
type OpState uint8

// The states of an operation. The values are part of the state hash.
const (
	OpPending OpState = iota
	OpDone
	OpFailed  // rejected; it will never take effect
	OpUnknown // no response; it may have taken effect, or may still
)

// Op is a client operation: a request and its outcome so far. It is immutable; a later view may hold a newer Op with
// the same ID.
type Op struct {
	Request
	Via           raft.ID // member to which the request was sent
	State         OpState
	CallTime      clock.Time
	ReturnTime    clock.Time
	CallEvent     uint64 // ID of the event that started the operation
	ReturnEvent   uint64 // ID of the event that ended it, or 0 while it is pending
	Rev           int64  // revision in the response header; for a watch, in the latest response
	KVs           []mvcc.KeyValue
	Count         int64 // number of keys in range (get) or deleted (delete)
	Prev          []mvcc.KeyValue
	Members       []mvcc.Member    // member list returned by a membership request
	Err           string           // error message, in etcd's wording
	RetriedErr    string           // error after which the client retried automatically
	Term          raft.Term        // term of the request's log entry, once known
	Index         raft.Index       // index of the request's log entry, once known
	Watch         watch.ID         // watch ID, once the watch is created
	Received      []mvcc.Event     // all watch events received so far
	ReceivedBytes int64            // EventsBytes of Received
	Batches       int              // number of watch responses received
	LatestBatches []watch.Response // responses most recently delivered to an external client's watch
	IssuedToken   string           // auth token returned by Authenticate
	Slow          bool             // whether the client has stopped reading from its watch
	LeaseRead     bool             // whether the leader served the read from its lease, without a quorum check
	Result

	DependsOn OpID       // operation that must end before this one is sent, or 0
	Parent    OpID       // lock or election of which this is a step, or 0
	Contender *Contender // progress of a lock, election or observer

	Step LockStep // purpose of this operation within Parent
	// Owner is a copy-on-write token. Only the copy of the client state that holds the same pointer may append to
	// Received in place; a clone must copy the slice first.
	Owner         *int
	NextKeepAlive clock.Time // time at which a keep-alive sends its next request
	Deadline      clock.Time // time at which a keep-alive gives up
}

// Precedes reports whether o ended before later began. This is the real-time order that linearizability must respect;
// operations that overlap may take effect in either order.
func (o *Op) Precedes(later *Op) bool { return o.ReturnEvent != 0 && o.ReturnEvent <= later.CallEvent }

// NoResponse reports whether the operation timed out or ended with an unknown outcome.
func (o *Op) NoResponse() bool {
	return o.State == OpUnknown || o.State == OpFailed && apierr.IsTimeout(o.Err)
}

// ReadsLatest reports whether the operation reads the latest value of a single key. It is false for a read at a given
// revision, a range read, and a read with filters or without values.
func (o *Op) ReadsLatest() bool {
	g, ok := o.Body.(*Get)
	return ok && g.readsOneValue() && g.Options.Rev == 0
}

// ReadsHistorical reports whether the operation successfully read a single key at a revision older than the current
// one.
func (o *Op) ReadsHistorical() bool {
	g, ok := o.Body.(*Get)
	return ok && g.readsOneValue() && o.State == OpDone && g.Options.Rev > 0 && g.Options.Rev < o.Rev
}

// Evictable reports whether o may be discarded: it has ended, has no tag that a user gave it, and is not an active
// contender.
func (o *Op) Evictable() bool {
	return o.State != OpPending && (o.Caller.Tag == "" || o.Caller.Generated) &&
		(o.Contender == nil || !o.Contender.Active())
}

// Cancellable reports whether o is a pending watch, observer or keep-alive, which runs until its client cancels it.
func (o *Op) Cancellable() bool {
	return o.State == OpPending && (o.Mode() == Streaming || o.Kind() == opcode.ClientObserve || o.IsStreaming())
}

// AddsMember reports whether o is a request to add member id that has not been rejected.
func (o *Op) AddsMember(id raft.ID) bool {
	switch o.Body.(type) {
	case *MemberAdd, *MemberSet:
		return o.State != OpFailed && slices.Contains(o.Body.traits().Members, id)
	}
	return false
}

// IsWrite reports whether o goes through the Raft log and was requested by the user, rather than being a step of a lock
// or a login.
func (o *Op) IsWrite() bool { return o.Parent == 0 && o.Contender == nil && !o.Login && o.IsProposal() }

// IsGet reports whether o is a get that was requested by the user, rather than being a step of a lock or a login.
func (o *Op) IsGet() bool {
	return o.Kind() == opcode.ClientGet && o.Parent == 0 && o.Contender == nil && !o.Login
}
