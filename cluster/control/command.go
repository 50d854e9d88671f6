package control

import (
	"strconv"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc/auth"
	"etcdscope/raft"
)

// Command is one input to the simulation. Exactly one of Action and ClientAction is set.
type Command struct {
	Kind         opcode.Code
	Action       ClusterAction
	ClientAction *ClientAction
	Text         string     // canonical command line, as stored in a session's journal
	At           clock.Time // time at which to execute it; an earlier time, including 0, means now
	// Generated is set if a workload or chaos issued the command. Such a command is not an input of the run: it follows
	// from the command that started its generator, and is neither journaled nor undone by itself.
	Generated bool
}

// ClusterAction is an action on the cluster itself, such as a fault. Implementations must be immutable, because
// histories and clones share them.
type ClusterAction interface {
	Args() []string // arguments that follow the command's name on the command line
}

// ClientAction makes a client send a request. It is immutable.
type ClientAction struct {
	api.Caller
	Body       api.Body
	Endpoints  []raft.ID // members to send the request to, in order; if empty, one member is chosen
	RawRequest string    // external client's request in text form, if no other command can express it
}

// External reports whether the command was issued by or on behalf of an external client, rather than by the user.
func (c *Command) External() bool {
	if o, ok := c.Action.(interface{ External() bool }); ok {
		return o.External()
	}
	return c.Kind == opcode.ExternalCall || c.ClientAction != nil && c.ClientAction.Caller.External()
}

// Redacted returns Text without password hashes and auth tokens. The result is for display and may not parse.
func (c *Command) Redacted() string {
	a, text := c.ClientAction, c.Text
	if a == nil {
		return text
	}
	if a.Token != "" {
		text = strings.Replace(text, " --token "+a.Token, "", 1)
	}
	body, isAuth := a.Body.(*api.Auth)
	if isAuth && a.RawRequest != "" {
		text = strings.Replace(text, "call "+a.RawRequest, body.Method.String()+" "+strconv.Quote(body.User+body.Role), 1)
	}
	if isAuth || a.Password != "" {
		text = auth.Redact(text)
	}
	return text
}

// PendingCall is an external client's request that has not received a response yet. Its durations are wall-clock time.
type PendingCall struct {
	*ClientAction        // Body is nil while the client is waiting to connect
	Name          string // name under which the client is shown, if it has one; untrusted
	Waited        clock.Time
	ConnectedFor  clock.Time // how long the client had been connected when it sent the request
	Timeout       clock.Time // client's timeout, or 0 if it has none
	RealTime      bool       // whether the client may have a timeout that it has not sent, which rules out slow motion
}

// IsPayload marks a Command as an event.Payload.
func (*Command) IsPayload() {}
