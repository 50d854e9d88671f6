package api

import (
	"bytes"

	"etcdscope/cluster/opcode"
	"etcdscope/mvcc"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
)

// Traits are the properties that all requests have in common. Code that handles requests generically should use them
// instead of switching on the type of the Body.
type Traits struct {
	Kind     opcode.Code
	Mode     ServeMode
	Mutates  bool      // whether the request can change state
	Key, End []byte    // key range, as in mvcc.Store.Range; Key is the name of a lock or election
	KVOp     mvcc.Op   // store operation, or zero if this is not a KV request
	Lease    lease.ID  // lease to which the request refers
	Members  []raft.ID // members that the request adds, removes or changes
}

// TraitsOf returns the traits of a request body.
func TraitsOf(b Body) Traits { return b.traits() }

// ServeMode describes how a request is served.
type ServeMode uint8

// The modes in which requests are served.
const (
	ClientSide   ServeMode = iota // the client builds the request from other requests (locks, elections)
	Proposal                      // the member proposes a log entry and responds after applying it
	ConfChange                    // like Proposal, but the entry is a configuration change
	LeaderOnly                    // the leader serves the request, because only it tracks lease expiry
	Linearizable                  // the member responds once it has applied the leader's read index
	Local                         // the member responds from its local state
	Streaming                     // the member sends a stream of responses (a watch)
)

// readMode returns the mode of a serializable or linearizable read.
func readMode(serializable bool) ServeMode {
	if serializable {
		return Local
	}
	return Linearizable
}

// FromKey reports whether the range has no upper bound.
func (t Traits) FromKey() bool { return t.End != nil && len(t.End) == 0 }

// Prefix reports whether the range is exactly the keys that start with Key.
func (t Traits) Prefix() bool { return len(t.End) > 0 && bytes.Equal(t.End, PrefixEnd(t.Key)) }
