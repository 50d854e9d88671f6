package trace

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/raft"
)

// finder builds a WritePath from the events of a run.
type finder struct {
	r   *Run
	w   *WritePath
	key []byte

	forwardedAt clock.Time            // when the contacted member forwarded the write
	target      raft.ID               // member to which the write was forwarded
	by          raft.ID               // member whose replica completed the quorum
	decided     raft.ID               // leader that committed the entry
	gone        [config.MaxNodes]bool // members that have truncated the entry
	works       [config.MaxNodes]bool // members seen running since the call
	holds       []blocked             // intervals during which members were blocked
	successor   raft.ID               // next leader after the one that received the write
	electedAt   clock.Time            // when successor was elected
	left        clock.Time            // when the previous leader stepped down, or 0
}

func (f *finder) span(id raft.ID, s Stage) *Span { return f.w.Span(id, s) }

// reach marks a stage of the write as complete, unless it is already complete.
func (f *finder) reach(id raft.ID, s Stage, from clock.Time, e *event.Event) *Span {
	x := f.span(id, s)
	if !x.Done() {
		x.From, x.To, x.Event = min(from, e.At), e.At, e.ID
		x.Rule, x.Source = e.Reason()
	}
	return x
}

// by records that the rule r was applied in the stage. It does nothing if r is nil.
func (s *Span) by(r *raft.Rule) *Span {
	if r != nil {
		s.Rule, s.Source = r.ID, r.Source
	}
	return s
}

// since returns when a member completed the last stage before s.
func (f *finder) since(id raft.ID, s Stage) clock.Time {
	at := f.w.Begin
	for before := range s {
		if x := f.span(id, before); x.Done() {
			at = max(at, x.To)
		}
	}
	return at
}

func (f *finder) read(e *event.Event) {
	f.trackBlocked(e)
	if e.Op == f.w.ID {
		f.client(e)
	}
	if e.Member == raft.None {
		return
	}
	f.disk(e)
	f.message(e)
	for i := range e.Trace {
		f.raftTrace(e, &e.Trace[i])
	}
}

// client records the request, response or timeout of the write's client.
func (f *finder) client(e *event.Event) {
	w := f.w
	switch e.Kind {
	case event.ClientRequest:
		w.Endpoint = e.Member
		*f.span(w.Endpoint, Request) = Span{}
		f.reach(w.Endpoint, Request, w.Begin, e)
		if e.Err != "" {
			f.reach(w.Endpoint, Admission, e.At, e)
			w.RejectedBy, w.Index = w.Endpoint, 0 // the entry in the log, if any, is an alarm
		}
	case event.ClientResponse:
		if w.State != api.OpPending || e.Note.Code == event.RequestRetried {
			return
		}
		w.End, w.Err, w.State = e.At, e.Err, api.OpDone
		if e.Err == apierr.ErrConnReset {
			w.State = api.OpUnknown
		} else if e.Err != "" {
			w.State = api.OpFailed
		}
		from := f.since(w.Endpoint, Admission+1)
		if applied := f.span(w.Endpoint, Apply); applied.Done() {
			from = applied.To
		}
		f.reach(w.Endpoint, Response, from, e)
	case event.ClientTimeout:
		if w.State == api.OpPending {
			w.End, w.Err, w.State = e.At, e.Err, api.OpUnknown
		}
	}
}

// message records the delivery or loss of a message that concerns the write.
func (f *finder) message(e *event.Event) {
	m := e.Msg
	if m == nil {
		return
	}
	if e.Kind == event.Lost && m.Type == raft.MsgProp && m.Op == f.w.ID {
		f.span(m.From, Forward).lost = true
	}
	if f.w.Index == 0 {
		return
	}
	carries := slices.ContainsFunc(m.Entries, func(x raft.Entry) bool {
		return x.Index == f.w.Index && x.Term == f.w.Term
	})
	switch {
	case e.Kind == event.Lost && carries:
		f.span(m.To, Append).lost = true
	case e.Kind == event.Lost && m.Type == raft.MsgAppResp && m.Index >= f.w.Index && !m.Reject:
		f.span(m.From, Ack).lost = true
	case e.Kind == event.Lost && m.From == f.decided && !f.span(m.To, Commit).Done():
		f.span(m.To, Commit).lost = true
	case e.Kind == event.Handle && carries && f.appends(e):
		f.gone[m.To-1] = false // a later leader may replicate a truncated entry again
		f.reach(m.To, Append, f.span(m.From, Append).To, e).sent = m.SentAt
	}
}

// appends reports whether the member appended entries up to at least the write's index in e.
func (f *finder) appends(e *event.Event) bool {
	return slices.ContainsFunc(e.Trace, func(x raft.TraceEvent) bool {
		return x.Kind == raft.TraceAppended && x.Index >= f.w.Index
	})
}

// raftTrace records the stages that a Raft trace event completes.
func (f *finder) raftTrace(e *event.Event, x *raft.TraceEvent) {
	w, id := f.w, e.Member
	covers := w.Index > 0 && raft.Index(x.Aux) < w.Index && x.Index >= w.Index
	switch x.Kind {
	case raft.TraceForwarded:
		if e.Op == w.ID {
			f.reach(id, Admission, f.since(id, Admission), e)
			f.forwardedAt, f.target = e.At, x.Peer
		}
	case raft.TraceProposed:
		if x.Index == w.Index && x.Term == w.Term {
			f.proposed(e)
		}
	case raft.TraceMatch:
		if !covers || !f.has(x.Peer) {
			return
		}
		s := f.reach(x.Peer, Ack, f.since(x.Peer, Ack), e).by(x.Rule)
		if e.Msg != nil && e.Msg.From == x.Peer {
			s.sent = e.Msg.SentAt
		}
		if f.decided == raft.None {
			f.by = x.Peer
		}
	case raft.TraceCommit:
		if covers && f.has(id) {
			f.committed(e, x)
		} else if covers && x.Total > 0 {
			w.Replaced = !w.Committed
		}
	case raft.TraceTruncated:
		if x.Index < w.Index && f.has(id) {
			f.dropped(e)
		}
	case raft.TraceElected, raft.TraceStepDown:
		f.noteSuccessor(e, x)
	}
}

// has reports whether the entry is in a member's log and has not been truncated.
func (f *finder) has(id raft.ID) bool { return f.span(id, Append).Done() && !f.gone[id-1] }

// proposed records that the leader appended the write to its log.
func (f *finder) proposed(e *event.Event) {
	w, id := f.w, e.Member
	w.Leader = id
	from := e.At
	if id == w.Endpoint {
		f.reach(id, Admission, f.since(id, Admission), e)
	} else if f.forwardedAt > 0 {
		s := f.reach(w.Endpoint, Forward, f.forwardedAt, e)
		if e.Msg != nil {
			s.sent = e.Msg.SentAt
		}
	}
	f.reach(id, Append, from, e)
}

// committed records that a member learned of the entry's commit.
func (f *finder) committed(e *event.Event, x *raft.TraceEvent) {
	from := e.At
	if x.Total > 0 && f.decided == raft.None {
		f.decided, f.w.Committed, f.w.CommittedAt = e.Member, true, e.At
	} else if f.decided != raft.None {
		from = f.span(f.decided, Commit).To
	}
	s := f.reach(e.Member, Commit, from, e).by(x.Rule)
	if e.Msg != nil && e.Msg.Type != raft.MsgAppResp {
		s.sent = e.Msg.SentAt
	}
}
