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

// Timeouts and connection errors.
const (
	ErrTimeout                    = "etcdserver: request timed out"
	ErrTimeoutDueToLeaderFail     = "etcdserver: request timed out, possibly due to previous leader failure"
	ErrTimeoutDueToConnectionLost = "etcdserver: request timed out, possibly due to connection lost"
	ErrLeaderChanged              = "etcdserver: leader changed"
	ErrDeadlineExceeded           = "context deadline exceeded" // the client's own deadline has passed
	ErrConnRefused                = "connection refused"
	ErrConnReset                  = "connection reset by peer"
)

// Errors of a TLS connection. etcdctl detects the first two before it connects.
const (
	ErrTLSIncompletePair   = "KeyFile and CertFile must both be present"
	ErrTLSWrongKey         = "tls: private key does not match public key"
	ErrTLSUnknownAuthority = "x509: certificate signed by unknown authority"
	ErrTLSCertRequired     = "remote error: tls: certificate required"
)

// ResourceExhaustedPrefix is the start of gRPC's error for a message that exceeds the sender's or receiver's size
// limit.
const ResourceExhaustedPrefix = "rpc error: code = ResourceExhausted desc = "

// IsTimeout reports whether err is a server-side or client-side timeout.
func IsTimeout(err string) bool {
	return err == ErrTimeout || err == ErrTimeoutDueToLeaderFail || err == ErrTimeoutDueToConnectionLost ||
		err == ErrDeadlineExceeded
}

// Errors with which a member rejects a proposal.
var (
	ErrTooManyRequests = errors.New("etcdserver: too many requests")
	ErrNoSpace         = errors.New("etcdserver: mvcc: database space exceeded")
)

// Message returns the text of err as a client of etcd would see it.
func Message(err error) string {
	if errors.Is(err, mvcc.ErrDamaged) {
		return ErrConnReset // the member stops before it can respond
	}
	text := err.Error()
	if strings.HasPrefix(text, "mvcc: ") {
		return "etcdserver: " + text
	}
	return text
}

// Errors for a rejected membership change, and for a member that has been removed.
var (
	ErrNotEnoughStartedMembers = errors.New("etcdserver: re-configuration failed due to not enough started members")
	ErrUnhealthy               = errors.New("etcdserver: unhealthy cluster")
	ErrLearnerNotReady         = errors.New("etcdserver: can only promote a learner member which is in sync with leader")
	ErrMemberRemoved           = errors.New("the member has been permanently removed from the cluster")
)

// Errors for a member that tries to join an existing cluster: no peer returns the member list, or the list does not
// contain the member.
var (
	ErrNoClusterInfo = errors.New(
		"cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs")
	ErrMemberCountUnequal = errors.New("error validating peerURLs: member count is unequal")
)

const alreadyBootstrappedSuffix = "has already been bootstrapped"

// AlreadyBootstrapped returns etcd's error for a member that starts with an empty data directory although the cluster
// has already seen it run.
func AlreadyBootstrapped(id raft.ID) string {
	return fmt.Sprintf("member %x %s", uint64(id), alreadyBootstrappedSuffix)
}

// ErrClusterIDMismatch is the error for a message from a member of a different cluster.
const ErrClusterIDMismatch = "cluster ID mismatch"

// ErrNoLeader is returned for a request that requires a leader when the member has none.
const ErrNoLeader = "etcdserver: no leader"

// ErrNotLeader is returned when a leadership transfer is requested from a member that is not the leader.
const ErrNotLeader = "etcdserver: not leader"

// ErrBadLeaderTransferee is returned when the target of a leadership transfer is not a voter.
const ErrBadLeaderTransferee = "etcdserver: bad leader transferee"

// ErrNotSupportedForLearner is returned when a learner receives a request that only voters serve.
const ErrNotSupportedForLearner = "etcdserver: rpc not supported for learner"

// ErrNotOwner is returned for a fenced put whose lock key no longer exists. It has no counterpart in etcd, where the
// transaction's comparison simply fails.
const ErrNotOwner = "lock is not held: its key was deleted, so the fencing token is stale"

// ErrCompacted is returned for a read or watch at a revision that has been compacted.
const ErrCompacted = "etcdserver: mvcc: required revision has been compacted"

// IsAlreadyBootstrapped reports whether err was made by AlreadyBootstrapped.
func IsAlreadyBootstrapped(err string) bool { return strings.HasSuffix(err, alreadyBootstrappedSuffix) }
