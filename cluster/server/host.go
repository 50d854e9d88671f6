package server

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// Host is the environment that a Server runs in: it provides time, scheduling and connections.
type Host interface {
	// Now returns the simulation time. The server's local clock may differ from it.
	Now() clock.Time
	// Schedule arranges for task to be passed to Server.Do at the given time. The server may have restarted by then, so
	// the Host must first check Server.IsTaskValid.
	Schedule(at clock.Time, task event.Task)
	// Send sends a Raft message, which the receiving Host passes to Server.Deliver.
	Send(msg *transport.Message, e *event.Event)
	// SendToPeer sends a peer request, a peer response or a forwarded client request to another member's Server.Do, and
	// sets its From field. A peer response whose Response is nil tells the peer to retry after LeaseRetryInterval.
	// SendToPeer reports whether the peer is listening.
	SendToPeer(to raft.ID, task event.Task) bool
	// Respond sends the response to a client request.
	Respond(to api.OpID, resp *api.Response, cause uint64)
	// ClientReady reports whether the client of a request is currently reading responses.
	ClientReady(op api.OpID) bool
	// ConnectedSince reports whether the connection to a peer has been up continuously since the given time.
	ConnectedSince(to raft.ID, since clock.Time) bool
	// ActiveSince returns the time at which the current connection to a peer was established, or false if there is none.
	ActiveSince(to raft.ID) (clock.Time, bool)
	// RequestOf returns the client request that a log entry carries, or 0 if unknown. It only annotates events.
	RequestOf(term raft.Term, index raft.Index) api.OpID
	// Trace reports what Raft did during an event, and which entries it removed from its log.
	Trace(events []raft.TraceEvent, dropped []raft.Entry, e *event.Event)
}
