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
	ClientSide   ServeMode = iota // by the client, through other requests: locks and elections
	Proposal                      // through the Raft log; the member responds after applying the entry
	ConfChange                    // like Proposal, but the entry is a configuration change
	LeaderOnly                    // by the leader, which alone tracks lease expiry
	Linearizable                  // by the member, once it has applied up to the leader's read index
	Local                         // by the member alone, from its local state
	Streaming                     // by the member, as a stream of responses: a watch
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
