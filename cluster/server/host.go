package server

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// Host is the machine that a server runs on, and its connections.
type Host interface {
	// Now is the true time; the server's own clock may show another.
	Now() clock.Time
	// Schedule asks the host to hand work back at a time, through Do. Awaits says whether the server, which may have died since,
	// still wants it.
	Schedule(at clock.Time, w event.Task)
	// Send puts a message of Raft on its way, to the other server's Deliver.
	Send(msg *transport.Message, e *event.Event)
	// SendToPeer brings to another server's Do what goes beside Raft: a question, an answer or a client's request; the host sets
	// From. An answer without a Reply tells the other server to ask again, after PeerRetry. False means that no server
	// listens there.
	SendToPeer(to raft.ID, w event.Task) bool
	// Respond answers a client.
	Respond(to api.OpID, r *api.Response, by uint64)
	// ClientReady says whether the client of a request reads its answers at the moment.
	ClientReady(op api.OpID) bool
	// ConnectedSince says whether the server can talk to another one, and could without a break since a time.
	ConnectedSince(to raft.ID, since clock.Time) bool
	// RequestOf returns the client's request that an entry of the log carries, for the record; 0 if that is not known.
	RequestOf(term raft.Term, index raft.Index) api.OpID
	// Trace reports to the observer what Raft did in an event.
	Trace(facts []raft.TraceEvent, dropped []raft.Entry, e *event.Event)
}
