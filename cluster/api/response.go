package api

import (
	"io"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/clock"
	"etcdscope/mvcc"
	"etcdscope/mvcc/auth"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
	"etcdscope/watch"
)

// Result holds the parts of a response other than keys and the revision. Only the fields for the kind of request are
// set.
type Result struct {
	Header    ResponseHeader     // set for every request
	More      bool               // whether the limit of a get truncated the result
	Txn       *mvcc.TxnResult    // result of a transaction
	Lease     *LeaseResult       // result of a lease grant, keep-alive or time-to-live request
	Leases    []lease.ID         // result of LeaseList
	Alarms    []Alarm            // result of AlarmList or AlarmDisarm
	Status    *Status            // result of EndpointStatus
	HashKV    *mvcc.RevisionHash // result of EndpointHashKV
	Compacted int64              // compaction revision, for Compact or for a watch canceled by compaction
	Backup    *Backup            // result of SnapshotSave
	Auth      *AuthResult        // result of an Auth request
}

// ResponseHeader identifies the cluster that responded and the responding member's Raft term.
type ResponseHeader struct {
	ClusterID uint64
	Term      raft.Term
}

// LeaseResult describes one lease.
type LeaseResult struct {
	ID         lease.ID
	TTL        int64 // remaining seconds; 0 or less if the lease has expired or does not exist
	GrantedTTL int64
	Keys       []string   // attached keys, if requested
	RenewedAt  clock.Time // time at which the leader renewed the lease, for a keep-alive
}

// AlarmKind is the type of an alarm. The values match etcdserverpb.AlarmType.
type AlarmKind uint8

// The alarms that etcd can raise.
const (
	AlarmNoSpace AlarmKind = 1 + iota // a backend has reached its quota; requests that grow the store are rejected
	AlarmCorrupt                      // a member's store differs from the others'
)

// String returns etcd's name for the alarm, such as "NOSPACE".
func (k AlarmKind) String() string { return pb.AlarmType(k).String() }

// Alarm is a replicated alarm. While it is active, all members reject certain requests.
type Alarm struct {
	Member raft.ID // member to which the alarm refers
	Kind   AlarmKind
}

// Status is the response to EndpointStatus. Sizes are those of the backend, in bytes.
type Status struct {
	ID              raft.ID
	Size, SizeInUse int64
	Quota           int64
	Leader          raft.ID
	Learner         bool
	Term            raft.Term
	Commit, Applied raft.Index
	Errors          []string
}

// AuthResult is the response to an Auth request.
type AuthResult struct {
	Enabled     bool
	Revision    uint64
	Names       []string          // users for UserList; roles for RoleList and UserGet
	Permissions []auth.Permission // result of RoleGet
	Roles       []RoleResult      // result of UserGet with Detail
}

// RoleResult is a role and its permissions.
type RoleResult struct {
	Name        string
	Permissions []auth.Permission
}

// Backup is a snapshot of a member's backend that was sent to a client, as by "etcdctl snapshot save".
type Backup struct {
	Revision int64
	Size     int64 // in bytes

	File *mvcc.Backend // shared between clones; clone it before opening it
}

// WriteTo writes the database followed by its SHA-256 hash, in the format of "etcdctl snapshot save".
func (b *Backup) WriteTo(w io.Writer) (int64, error) {
	file, err := b.File.Clone()
	if err != nil {
		return 0, err
	}
	n, err := file.WriteSnapshot(w)
	if failed := file.Close(); err == nil {
		err = failed
	}
	return n, err
}

// Response is a server's response to a client.
type Response struct {
	Rev            int64
	KVs            []mvcc.KeyValue
	Count          int64
	Prev           []mvcc.KeyValue
	Err            string
	OutcomeUnknown bool // whether the connection broke, so that the request may have taken effect
	Batches        []watch.Response
	Created        watch.ID // ID of a newly created watch
	Members        []mvcc.Member
	Hash           mvcc.RevisionHash
	Token          string  // auth token issued by Authenticate
	Leader         raft.ID // leader that confirmed a linearizable read
	LeaseRead      bool    // whether Leader relied on its lease instead of a quorum check
	Result
}
