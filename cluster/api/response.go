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

// Result is what a request brought besides keys and a revision; the fields that fit the kind of the operation are set.
type Result struct {
	Header    ResponseHeader     // of every answer
	More      bool               // of a get: the limit cut the answer
	Txn       *mvcc.TxnResult    // of a transaction
	Lease     *LeaseResult       // of lease grant, keep-alive and timetolive
	Leases    []lease.ID         // of lease list
	Alarms    []Alarm            // of alarm list and disarm
	Status    *Status            // of endpoint status
	HashKV    *mvcc.RevisionHash // of endpoint hashkv
	Compacted int64              // of compaction, and of a watch that it ended: the revision
	Backup    *Backup            // of snapshot save
	Auth      *AuthResult        // of requests about users and roles
}

// ResponseHeader says which cluster answered, and in which term.
type ResponseHeader struct {
	ClusterID uint64
	Term      raft.Term
}

// LeaseResult is what a member says of one lease.
type LeaseResult struct {
	ID         lease.ID
	TTL        int64 // seconds left; 0 or less: there is no such lease (any more)
	GrantedTTL int64
	Keys       []string   // of timetolive with keys
	RenewedAt  clock.Time // of a keep-alive: when the leader renewed it
}

// AlarmKind is what an alarm warns of; the numbers are etcd's.
type AlarmKind uint8

// The alarms of etcd.
const (
	AlarmNoSpace AlarmKind = 1 + iota // a db file has reached its quota: no request may grow the store
	AlarmCorrupt                      // a member's store differs from the others'
)

// String is etcd's name of the alarm.
func (k AlarmKind) String() string { return pb.AlarmType(k).String() }

// Alarm is a replicated warning: while it stands, no member takes certain requests.
type Alarm struct {
	Member raft.ID // the member that it is about
	Kind   AlarmKind
}

// Status is a member's answer to endpoint status.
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

// AuthResult is what a request about users and roles brought.
type AuthResult struct {
	Enabled     bool
	Revision    uint64
	Names       []string          // of user list and role list; of user get: the roles
	Permissions []auth.Permission // of role get
	Roles       []RoleResult      // of user get --detail
}

// RoleResult is what a role may do.
type RoleResult struct {
	Name        string
	Permissions []auth.Permission
}

// Backup is a database that a client was sent: what etcdctl snapshot save writes to a file.
type Backup struct {
	Revision int64
	Size     int64 // bytes

	File *mvcc.Backend // never opened, only cloned
}

// WriteTo writes the database and its SHA-256, as etcdctl does.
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

// Response is an answer on its way to a client.
type Response struct {
	Rev            int64
	KVs            []mvcc.KeyValue
	Count          int64
	Prev           []mvcc.KeyValue
	Err            string
	OutcomeUnknown bool // the connection broke: the request may have taken effect
	Batches        []watch.Response
	Created        watch.ID // a watch was created
	Members        []mvcc.Member
	Hash           mvcc.RevisionHash
	Token          string  // of a login
	Leader         raft.ID // of a linearizable read: the leader that confirmed it
	LeaseRead      bool    // it trusted its lease, and asked no majority
	Result
}
