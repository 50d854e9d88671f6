package event

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// Task is what a server has to do when its time comes. Which fields count depends on Kind.
type Task struct {
	Kind       Kind
	From       raft.ID // of what one server asks another or itself
	Msg        *transport.Message
	Op         api.OpID
	Request    *api.Request // of a question about it
	Response   *api.Response
	Generation uint64 // of plans that replace each other: the one that this is
	Late       bool   // of Tick: it fell due while the server saved a Ready
	Arrived    bool   // of PeerReport: the receiver has the message
	Cause      uint64
}

// ScheduledEvent is something that will happen: a member's work, a client's turn, or a message that arrives.
type ScheduledEvent struct {
	Task
	Member      raft.ID
	Incarnation uint32 // the member's incarnation that this belongs to; any other makes it stale
	Delivery    transport.Delivery
}
