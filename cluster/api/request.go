package api

import (
	"fmt"

	"etcdscope/cluster/opcode"
	"etcdscope/mvcc"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
)

// Request is what a client asks of a server. It never changes once it is sent: histories, clones and servers share it.
type Request struct {
	ID     OpID // the client's: the server hands it back with the answer, and the client gives the request up by it
	Caller *Caller
	Body   Body

	NextRev  int64  // of a watch: the revision from which it follows
	Login    bool   // it asks for a token, for the request that follows
	Password string // that it shows then
	Token    string // that the request itself shows
}

// Caller is who asks, and how: the same for every request.
type Caller struct {
	Via            raft.ID // the member to ask; 0 lets the client choose
	Client         int     // c1 is 1; 0 means 1
	Tag            string  // a name for lessons and predicates
	User, Password string  // without a password, the client uses the last one
	WriteOut       string  // print the answer as etcdctl does: simple, json, table or fields
	Hex            bool    // with keys and values as hexadecimal digits

	RPC           RPC    // of a real program: its call
	Token         string // that this program shows
	RequireLeader bool   // it wants no answer of a member that knows no leader
}

// ClientID is that of the client.
func (a *Caller) ClientID() int { return max(a.Client, 1) }

// Body is what a request asks for: a type for each client call, such as Put.
type Body interface {
	traits() Traits
}

// Client is the number of the client that asks.
func (o *Request) Client() int { return o.Caller.ClientID() }

// Kind is the command that asks for the same.
func (o *Request) Kind() opcode.Code { return o.Body.traits().Kind }

// Mode says who answers.
func (o *Request) Mode() ServeMode { return o.Body.traits().Mode }

// IsProposal says whether the request becomes an entry of the log.
func (o *Request) IsProposal() bool { return o.Mode() == Proposal }

// Mutates says whether a request whose answer is lost may have changed something.
func (o *Request) Mutates() bool { return o.Body.traits().Mutates }

// Key is what the request is about: a key, the first one of a range, or the name of a lock or an election.
func (o *Request) Key() []byte { return o.Body.traits().Key }

// End is where the range ends that begins with Key, as in mvcc.Store.Range.
func (o *Request) End() []byte { return o.Body.traits().End }

// KVOp is what the request does to keys, if that is all that it does.
func (o *Request) KVOp() mvcc.Op { return o.Body.traits().KVOp }

// LeaseID is the lease that the request is about.
func (o *Request) LeaseID() lease.ID { return o.Body.traits().Lease }

// IsStreaming says whether the request is made again and again until its client cancels it.
func (o *Request) IsStreaming() bool {
	l, ok := o.Body.(*LeaseKeepAlive)
	return ok && !l.Once
}

// LeaveJoint is the name of the command that asks for the empty change of the members.
const LeaveJoint = "member leave-joint"

// RequestName is the name in the command language of what asks for something, such as "member add".
func RequestName(b Body) string {
	switch b := b.(type) {
	case *Auth:
		return b.Verb.String()
	case *MemberSet:
		if len(b.Voters) == 0 {
			return LeaveJoint
		}
	}
	return b.traits().Kind.Name()
}

// Label is how people call a request: c1#3 is request 3, of client 1.
func (o *Request) Label() string { return fmt.Sprintf("c%d#%d", o.Client(), uint64(o.ID)) }
