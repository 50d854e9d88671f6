package event

import (
	"cmp"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/fault"
	"etcdscope/raft"
)

// StartedOps says which operations a command began; the zero value is none.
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

// CommandLine is the command that was given with e, as it was typed. A program gives commands without a line: then it is their
// name.
func (e *Event) CommandLine() string {
	c := e.Command()
	return cmp.Or(c.Text, c.Kind.String())
}

// Request is what the command given with e lets its client ask for. Without a Body it was about something else.
func (e *Event) Request() api.Request {
	c := e.Command()
	if c == nil || c.ClientAction == nil {
		return api.Request{}
	}
	return api.Request{ID: e.Op, Caller: &c.ClientAction.Caller, Body: c.ClientAction.Body}
}

// AddChange adds a change to the event.
func (e *Event) AddChange(x fault.Change) { e.Changes = append(e.Changes, x) }

// HasMemberChange says whether a member has met a change of some kind in e.
func (e *Event) HasMemberChange(who raft.ID, kind fault.Kind) bool {
	return slices.ContainsFunc(e.Changes, func(x fault.Change) bool { return x.Kind == kind && slices.Contains(x.Members, who) })
}

// HasChange says whether e brought a change of some kind.
func (e *Event) HasChange(kind fault.Kind) bool {
	return slices.ContainsFunc(e.Changes, func(x fault.Change) bool { return x.Kind == kind })
}

// InjectsFault says whether the command behind e counts as a fault. It counts as one, however much it changed.
func (e *Event) InjectsFault() bool {
	return slices.ContainsFunc(e.Changes, func(x fault.Change) bool { return x.Kind.IsFault() })
}
