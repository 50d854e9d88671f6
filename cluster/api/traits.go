package api

import (
	"bytes"

	"etcdscope/cluster/opcode"
	"etcdscope/mvcc"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
)

// Traits are what a request says of itself. Code that sends, answers, tells, judges or draws requests asks for them
// where it can, and not which request it is.
type Traits struct {
	Kind     opcode.Code
	Mode     ServeMode
	Mutates  bool      // something, perhaps also if no answer comes
	Key, End []byte    // that it is about, End as in mvcc.Store.Range; a lock and an election have a name here
	KVOp     mvcc.Op   // to keys; zero for what does something else
	Lease    lease.ID  // that it is about
	Members  []raft.ID // that it adds, removes or changes
}

// TraitsOf returns those of a request.
func TraitsOf(b Body) Traits { return b.traits() }

// ServeMode says who answers a request.
type ServeMode uint8

// The ways to an answer.
const (
	ClientSide   ServeMode = iota // its client, by other requests: a lock or an election
	Proposal                      // the member that is asked, once it has applied the entry that the request became
	ConfChange                    // likewise; the entry is a change of the members
	LeaderOnly                    // the leader, which alone counts the time of leases
	Linearizable                  // the member that is asked, once it knows all that was committed before
	Local                         // the member that is asked, whatever the others know
	Streaming                     // the member that is asked, again and again: a watch
)

// readMode is the way of a read, which its client may want from one member alone.
func readMode(serializable bool) ServeMode {
	if serializable {
		return Local
	}
	return Linearizable
}

// FromKey says whether the range has no end.
func (t Traits) FromKey() bool { return t.End != nil && len(t.End) == 0 }

// Prefix says whether the range is all keys that begin with Key.
func (t Traits) Prefix() bool { return len(t.End) > 0 && bytes.Equal(t.End, PrefixEnd(t.Key)) }
