package event

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// Task is a unit of work that is scheduled for later. Kind determines which fields are used.
type Task struct {
	Kind       Kind
	From       raft.ID // member that sent a peer request or response, or forwarded a client request
	Msg        *transport.Message
	Op         api.OpID
	Request    *api.Request // client request that the task concerns
	Response   *api.Response
	Generation uint64 // distinguishes a rescheduled task from the one it supersedes
	Late       bool   // for Tick: it became due while the member was persisting a Ready
	Delivered  bool   // for PeerReport: the message was delivered
	Cause      uint64
}

// ScheduledEvent is an entry in the simulator's event queue: a member's task, a client's action or a message delivery.
type ScheduledEvent struct {
	Task
	Member      raft.ID
	Incarnation uint32 // incarnation of Member; the entry is stale once the member restarts
	Delivery    transport.Delivery
}
