package api

import (
	"fmt"

	"etcdscope/cluster/opcode"
	"etcdscope/mvcc"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
)

// Request is a client's request to a server. It is immutable once sent, because histories, clones and servers share it.
type Request struct {
	ID     OpID // assigned by the client; identifies the request in responses and cancellations
	Caller *Caller
	Body   Body

	NextRev  int64  // revision from which a watch starts or resumes
	Login    bool   // whether the client is still authenticating before it sends Body
	Password string // password sent when Login is set
	Token    string // auth token sent with Body
}

// Caller identifies the client that sends a request and holds the options that are common to all requests.
type Caller struct {
	Via            raft.ID // member to send to, or 0 to let the client choose
	Client         int     // client number, 1 for c1; 0 also means c1
	Tag            string  // name by which commands, lessons and predicates refer to the operation
	User, Password string  // credentials; an empty password means the one used last
	WriteOut       string  // etcdctl output format: simple, json, table or fields
	Hex            bool    // whether to print keys and values in hexadecimal
	Generated      bool    // whether a workload sends the request

	CACert, Cert, KeyFile string // etcdctl's --cacert, --cert and --key

	RPC           RPC    // gRPC call of an external client
	Program       string // name of the external client's program; see CleanName
	Token         string // auth token sent by the external client
	RequireLeader bool   // whether to fail if the member has no leader, like clientv3.WithRequireLeader
}

// ClientID returns the client's number, starting at 1.
func (a *Caller) ClientID() int { return max(a.Client, 1) }

// Body is the payload of a request. There is one implementation per RPC, such as *Put.
type Body interface {
	traits() Traits
}

// Client returns the number of the client that sends the request.
func (o *Request) Client() int { return o.Caller.ClientID() }

// Kind returns the opcode of the command that sends this kind of request.
func (o *Request) Kind() opcode.Code { return o.Body.traits().Kind }

// Mode returns how the request is served.
func (o *Request) Mode() ServeMode { return o.Body.traits().Mode }

// IsProposal reports whether the request is proposed as a normal log entry.
func (o *Request) IsProposal() bool { return o.Mode() == Proposal }

// Mutates reports whether the request can change state, so that a lost response leaves its outcome unknown.
func (o *Request) Mutates() bool { return o.Body.traits().Mutates }

// Key returns the request's key, the start of its key range, or the name of its lock or election.
func (o *Request) Key() []byte { return o.Body.traits().Key }

// End returns the end of the range that starts at Key, as in mvcc.Store.Range.
func (o *Request) End() []byte { return o.Body.traits().End }

// KVOp returns the store operation of a put, get, delete or transaction, and the zero value for other requests.
func (o *Request) KVOp() mvcc.Op { return o.Body.traits().KVOp }

// LeaseID returns the lease to which the request refers, or 0.
func (o *Request) LeaseID() lease.ID { return o.Body.traits().Lease }

// IsStreaming reports whether the request is a keep-alive that repeats until its client cancels it.
func (o *Request) IsStreaming() bool {
	l, ok := o.Body.(*LeaseKeepAlive)
	return ok && !l.Once
}

// LeaveJoint is the name of the command that proposes an empty configuration change to leave joint consensus.
const LeaveJoint = "member leave-joint"

// RequestName returns the name of the command that sends b, such as "member add".
func RequestName(b Body) string {
	switch b := b.(type) {
	case *Auth:
		return b.Method.String()
	case *MemberSet:
		if len(b.Voters) == 0 {
			return LeaveJoint
		}
	}
	return b.traits().Kind.Name()
}

// Label returns the request's display name. For example, "c1#3" is operation 3, sent by client 1.
func (o *Request) Label() string { return fmt.Sprintf("c%d#%d", o.Client(), uint64(o.ID)) }
