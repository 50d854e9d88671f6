// Package apierr defines the errors that members and clients report, with the text that etcd and gRPC use.
//
// Responses and events carry errors as strings, so most of these are string constants. Errors that server code also
// returns or wraps are error values.
package apierr

import (
	"errors"
	"fmt"
	"strings"

	"etcdscope/mvcc"
	"etcdscope/raft"
)

// The answers of a server that cannot, in etcd's and gRPC's words.
const (
	ErrTimeout                    = "etcdserver: request timed out"
	ErrTimeoutDueToLeaderFail     = "etcdserver: request timed out, possibly due to previous leader failure"
	ErrTimeoutDueToConnectionLost = "etcdserver: request timed out, possibly due to connection lost"
	ErrLeaderChanged              = "etcdserver: leader changed"
	ErrDeadlineExceeded           = "context deadline exceeded" // the client's own time is over
	ErrConnRefused                = "connection refused"
	ErrConnReset                  = "connection reset by peer"
)

// ResourceExhaustedPrefix begins what gRPC says when a message is larger than one side allows.
const ResourceExhaustedPrefix = "rpc error: code = ResourceExhausted desc = "

// IsTimeout says whether an error means that a client was not answered in time.
func IsTimeout(err string) bool {
	return err == ErrTimeout || err == ErrTimeoutDueToLeaderFail || err == ErrTimeoutDueToConnectionLost || err == ErrDeadlineExceeded
}

// The refusals of a write, in etcd's words.
var (
	ErrTooManyRequests = errors.New("etcdserver: too many requests")
	ErrNoSpace         = errors.New("etcdserver: mvcc: database space exceeded")
)

// Message is an error as a client of etcd reads it.
func Message(err error) string {
	if errors.Is(err, mvcc.ErrDamaged) {
		return ErrConnReset // the member stops before it can answer
	}
	text := err.Error()
	if strings.HasPrefix(text, "mvcc: ") {
		return "etcdserver: " + text
	}
	return text
}

// The refusals of a membership change, and of a member that was removed, in etcd's words.
var (
	ErrNotEnoughStartedMembers = errors.New("etcdserver: re-configuration failed due to not enough started members")
	ErrUnhealthy               = errors.New("etcdserver: unhealthy cluster")
	ErrLearnerNotReady         = errors.New("etcdserver: can only promote a learner member which is in sync with leader")
	ErrMemberRemoved           = errors.New("the member has been permanently removed from the cluster")
)

// etcd's errors for a member that joins a cluster: no peer answers its question about the cluster, or the cluster never
// added it.
var (
	ErrNoClusterInfo = errors.New(
		"cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs")
	ErrMemberCountUnequal = errors.New("error validating peerURLs: member count is unequal")
)

// alreadyBootstrappedSuffix is how the answer of Bootstrapped ends.
const alreadyBootstrappedSuffix = "has already been bootstrapped"

// AlreadyBootstrapped is etcd's answer to a member that starts on an empty disk: the others know it already.
func AlreadyBootstrapped(id raft.ID) string {
	return fmt.Sprintf("member %x %s", uint64(id), alreadyBootstrappedSuffix)
}

// ErrClusterIDMismatch is etcd's answer to a message of a member that belongs to another cluster.
const ErrClusterIDMismatch = "cluster ID mismatch"

// ErrNoLeader is etcd's answer of a member that knows no leader to a watch that asks for one.
const ErrNoLeader = "etcdserver: no leader"

// ErrNotLeader is etcd's answer of a member that shall hand over what it does not have.
const ErrNotLeader = "etcdserver: not leader"

// ErrBadLeaderTransferee is etcd's answer when leadership shall go to a member that does not vote.
const ErrBadLeaderTransferee = "etcdserver: bad leader transferee"

// ErrNotSupportedForLearner is etcd's answer of a learner.
const ErrNotSupportedForLearner = "etcdserver: rpc not supported for learner"

// ErrNotOwner is the answer to a write under a lock whose key is gone.
const ErrNotOwner = "the lock's key is gone: whoever has it now has a newer token"

// ErrCompacted is the answer to a read or a watch that wants what compaction has deleted, in etcd's words.
const ErrCompacted = "etcdserver: mvcc: required revision has been compacted"

// IsAlreadyBootstrapped reports whether err was made by AlreadyBootstrapped.
func IsAlreadyBootstrapped(err string) bool { return strings.HasSuffix(err, alreadyBootstrappedSuffix) }
