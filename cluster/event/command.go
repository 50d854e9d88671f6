package event

import (
	"cmp"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/fault"
	"etcdscope/raft"
)

// StartedOps returns the client operations that e's command started. It returns the zero value if there are none or e
// is nil.
func (e *Event) StartedOps() api.OpRange {
	if e == nil || e.Kind != UserCommand || e.Op == 0 {
		return api.OpRange{}
	}
	a := api.OpRange{First: e.Op, Last: e.Op}
	if action := e.Command().ClientAction; action != nil && len(action.Endpoints) > 0 {
		a.First -= api.OpID(len(action.Endpoints) - 1)
	}
	return a
}

// CommandLine returns e's command for display: its text without password hashes and auth tokens, or its name if it was
// issued without text. The event must be a UserCommand.
func (e *Event) CommandLine() string {
	c := e.Command()
	return cmp.Or(c.Redacted(), c.Kind.String())
}

// Request returns the client request that e's command sent. Its Body is nil if there was none.
func (e *Event) Request() api.Request {
	c := e.Command()
	if c == nil || c.ClientAction == nil {
		return api.Request{}
	}
	return api.Request{ID: e.Op, Caller: &c.ClientAction.Caller, Body: c.ClientAction.Body}
}

// Generated reports whether e is a command that a workload or chaos issued.
func (e *Event) Generated() bool { return e.Kind == UserCommand && e.Command().Generated }

// IsInput reports whether e is a command that came from outside the simulation: from the user, a script or an external
// client. Only such commands must be issued again to replay a run.
func (e *Event) IsInput() bool { return e.Kind == UserCommand && !e.Command().Generated }

// AddChange appends x to e.Changes.
func (e *Event) AddChange(x fault.Change) { e.Changes = append(e.Changes, x) }

// HasMemberChange reports whether e made a change of the given kind to a member.
func (e *Event) HasMemberChange(who raft.ID, kind fault.Kind) bool {
	return slices.ContainsFunc(e.Changes, func(x fault.Change) bool {
		return x.Kind == kind && slices.Contains(x.Members, who)
	})
}

// HasChange reports whether e made a change of the given kind.
func (e *Event) HasChange(kind fault.Kind) bool {
	return slices.ContainsFunc(e.Changes, func(x fault.Change) bool { return x.Kind == kind })
}

// InjectsFault reports whether any of e's changes counts as a fault.
func (e *Event) InjectsFault() bool {
	return slices.ContainsFunc(e.Changes, func(x fault.Change) bool { return x.Kind.IsFault() })
}
