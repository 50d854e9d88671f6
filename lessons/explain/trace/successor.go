package trace

import (
	"etcdscope/cluster/event"
	"etcdscope/raft"
)

// noteSuccessor records when the leader that received the write stepped down, and which member was elected next.
func (f *finder) noteSuccessor(e *event.Event, x *raft.TraceEvent) {
	switch {
	case f.w.Leader == raft.None:
	case x.Kind == raft.TraceStepDown:
		if e.Member == f.w.Leader && f.left == 0 {
			f.left = e.At
		}
	case f.successor == raft.None && e.Member != f.w.Leader:
		f.successor, f.electedAt = e.Member, e.At
	}
}

// dropped records that a member truncated the entry.
func (f *finder) dropped(e *event.Event) {
	f.gone[e.Member-1] = true
	if f.w.TruncatedBy == raft.None {
		f.w.TruncatedBy = e.Member
	}
	if e.Msg == nil {
		return
	}
	if e.Msg.Commit >= f.w.Index {
		f.w.Replaced = !f.w.Committed // the sender has committed another entry at that index
	}
	if f.successor == raft.None {
		f.successor = e.Msg.From // the sender was elected before the write arrived
	}
}

// setSuccessor sets WritePath.Successor if the leader that received the write could not commit it.
func (f *finder) setSuccessor() {
	w := f.w
	if w.Committed || w.Leader == raft.None {
		return
	}
	w.Successor = f.successor
	for _, m := range f.r.View.Members {
		if w.Successor == raft.None && m.Up && m.ID != w.Leader && m.Raft.Role == raft.Leader && m.Raft.Term > w.Term {
			w.Successor = m.ID // this leader was elected before the write arrived
		}
	}
}

// leadershipLossCause returns why the leader that received the write lost its leadership, if that is known.
func (f *finder) leadershipLossCause() (Delay, bool) {
	until := f.electedAt
	if until == 0 {
		until = max(f.left, f.w.End)
	}
	if why, ok := f.held(f.w.Leader, f.w.Begin, until, Down, Paused, Disk); ok {
		return why, true
	}
	conf, lost := f.r.View.Conf(), 0
	if conf == nil {
		return 0, false
	}
	for _, id := range conf.Voters {
		if f.span(id, Append).lost || f.span(id, Ack).lost {
			lost++
		}
	}
	return NoQuorum, len(conf.Voters)-lost <= len(conf.Voters)/2
}
