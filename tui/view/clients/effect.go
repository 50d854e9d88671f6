package clients

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/raft"
	"etcdscope/tui/view"
)

// effects caches the event in which each write was committed. A nil value means that the event is no longer in the
// history.
type effects map[*api.Op]*event.Event

// of returns the event in which a request took effect, or nil if the request has not taken effect. A write takes effect
// when the leader commits its entry, possibly after the client has timed out. A read takes effect when the member looks
// up the key.
func (cache effects) of(in *view.Input, o *api.Op) *event.Event {
	if in.Event == nil || o.State == api.OpFailed {
		return nil
	}
	if !o.IsProposal() {
		if response := in.Event(o.ReturnEvent); response != nil && o.State == api.OpDone {
			return in.Event(response.Causes[0])
		}
		return nil
	}
	if o.Index == 0 || !in.View.Committed(&raft.Entry{Term: o.Term, Index: o.Index}) {
		return nil
	}
	e, ok := cache[o]
	if !ok || e != nil && (e.ID > in.Pos || in.Event(e.ID) != e || !commits(e, o.Index)) {
		e = nil
		for id := o.CallEvent; id > in.Oldest && id <= in.Pos && e == nil; id++ {
			if candidate := in.Event(id); candidate != nil && commits(candidate, o.Index) {
				e = candidate
			}
		}
		cache[o] = e
	}
	return e
}

// commits reports whether, in the event e, a leader committed the log entry at the given index.
func commits(e *event.Event, index raft.Index) bool {
	for i := range e.Trace {
		if t := &e.Trace[i]; t.Kind == raft.TraceCommit && t.Total > 0 && raft.Index(t.Aux) < index && index <= t.Index {
			return true
		}
	}
	return false
}
