package member

import (
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/raft"
	"etcdscope/tui/view"
)

// journalSpan is the number of recent events searched for the start of the request or task to highlight. It bounds the
// time needed to draw a frame.
const journalSpan = 4096

// journal holds the recent events of one member since its last start, without idle ticks and heartbeats.
type journal struct {
	member raft.ID
	last   *event.Event // the newest event that was read; its address identifies the branch
	events []*event.Event
}

// update brings the journal up to date with the input's position in the history. If the position has moved forward,
// update reads only the new events.
func (j *journal) update(in *view.Input, member raft.ID) {
	if in.Event == nil {
		*j = journal{}
		return
	}
	first := max(in.Pos-min(in.Pos, journalSpan), in.Oldest) + 1
	next := first
	if j.last != nil && j.member == member && j.last.ID <= in.Pos && in.Event(j.last.ID) == j.last {
		next = max(next, j.last.ID+1)
	} else {
		j.member, j.events = member, nil
	}
	for ; next <= in.Pos; next++ {
		switch e := in.Event(next); {
		case e == nil:
		case len(e.Changes) > 0 && e.HasMemberChange(member, fault.Started):
			j.events = []*event.Event{e}
		case e.Member == member && !routine(e):
			j.events = append(j.events, e)
		}
	}
	for len(j.events) > 0 && j.events[0].ID < first {
		j.events = j.events[1:]
	}
	j.last = in.Event(in.Pos)
}

// routine reports whether e is background activity that the journal omits, such as an idle tick or a heartbeat.
func routine(e *event.Event) bool {
	switch e.Kind {
	case event.Tick, event.Handle:
		return !slices.ContainsFunc(e.Trace, func(t raft.TraceEvent) bool { return t.Kind != raft.TraceTimerReset })
	case event.Deliver:
		return e.Msg == nil || e.Msg.Type != raft.MsgSnap
	}
	return false
}

// newest returns the newest event that matches, or nil.
func (j *journal) newest(match func(*event.Event) bool) *event.Event {
	for _, e := range slices.Backward(j.events) {
		if match(e) {
			return e
		}
	}
	return nil
}

// since returns the first matching event at or after from. It returns nil if there is none or from is nil.
func (j *journal) since(from *event.Event, match func(*event.Event) bool) *event.Event {
	if from == nil {
		return nil
	}
	var found *event.Event
	for _, e := range slices.Backward(j.events) {
		if e.ID < from.ID {
			break
		}
		if match(e) {
			found = e
		}
	}
	return found
}

func ofKind(k event.Kind) func(*event.Event) bool {
	return func(e *event.Event) bool { return e.Kind == k }
}

// traceOf returns the last trace event of kind k in e, or nil.
func traceOf(e *event.Event, k raft.TraceKind) *raft.TraceEvent {
	for i := range slices.Backward(e.Trace) {
		if e.Trace[i].Kind == k {
			return &e.Trace[i]
		}
	}
	return nil
}
