package control

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/opcode"
	"etcdscope/raft"
)

// Command is what a user wants, as a plain value: an order to the world, or that a client asks for something.
type Command struct {
	Kind         opcode.Code
	Action       ClusterAction
	ClientAction *ClientAction
	Text         string     // the line as it would be typed; journals keep it
	At           clock.Time // when it is given; 0, and all that is before the last event, is now
}

// ClusterAction is what is to be done to the world. It never changes: histories and clones share it.
type ClusterAction interface {
	Args() []string // behind its name, as its line has them
}

// ClientAction is what a client is to ask for. It never changes either.
type ClientAction struct {
	api.Caller
	Body       api.Body
	Endpoints  []raft.ID // asks these members, one after the other; none: one that the client chooses
	RawRequest string    // of a real program: its message as words, where no other line says as much
}

// External says whether a command was given by a real program or for its sake, and not by the user.
func (c *Command) External() bool {
	if o, ok := c.Action.(interface{ External() bool }); ok {
		return o.External()
	}
	return c.Kind == opcode.ExternalCall || c.ClientAction != nil && c.ClientAction.Caller.External()
}

// PendingCall is a request of a real program that has no answer yet. Its times are those of the wall clock.
type PendingCall struct {
	*ClientAction // without a Body: it waits to be connected
	Waited        clock.Time
	ConnectedFor  clock.Time // for how long it was connected before
	Timeout       clock.Time // after how long its program gives up; 0: never
}

// IsPayload marks a Command as an event.Payload.
func (*Command) IsPayload() {}
