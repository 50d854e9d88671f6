package serving

import (
	"cmp"
	"slices"
	"time"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
)

// Stall is an external request that waited unusually long. It is remembered because it has often ended by the time the
// user looks at the screen.
type Stall struct {
	control.PendingCall
	Event uint64 // event at which the request was found stalled, or 0 if there is none

	at    *event.Event // the event with the ID Event, kept to detect a change of history
	since clock.Time   // time at which the call in next was first seen
	next  api.RPC      // oldest pending call
	seen  time.Time    // when the stalled request was last seen pending
}

// stallRetention is how long after a stall the question "why?" still refers to it.
const stallRetention = 30 * time.Second

// observe records the oldest pending request once it has waited longer than any would in a healthy cluster. Of several
// consecutive stalls it keeps the first, which is closest to the cause.
func (h *Stall) observe(waiting []control.PendingCall, s *session.Session, now time.Time) {
	if h.Event != 0 && (now.Sub(h.seen) > stallRetention || s.Event(h.Event) != h.at) {
		*h = Stall{}
	}
	if len(waiting) == 0 || s.Pos() < s.End() {
		return
	}
	w, t := waiting[0], s.Config().Timing
	if w.RPC != h.next || h.since == 0 {
		h.next, h.since = w.RPC, s.Now()
	}
	switch long := s.Now()-h.since >= t.Ticks(t.ElectionMin)/4+10*t.LinkMax; {
	case !long:
	case h.Event != 0 && w.RPC == h.RPC:
		h.PendingCall, h.seen = w, now
	case h.Event == 0 || now.Sub(h.seen) > quiet:
		h.PendingCall, h.Event, h.at, h.seen = w, s.Pos(), s.Event(s.Pos()), now
	}
}

// Stalled returns the stalled request that "why?" refers to, or nil. A stall that has ended is returned only once.
func (d *Listeners) Stalled() *Stall {
	if d == nil || d.stall.Event == 0 || d.s.Pos() < d.s.End() {
		return nil
	}
	h := d.stall
	if !d.waits(h.RPC) {
		d.stall = Stall{}
	}
	return &h
}

func (d *Listeners) waits(call api.RPC) bool { return len(d.waiting) > 0 && d.waiting[0].RPC == call }

var stallReasons, remedies = i18n.Texts("stall.*"), i18n.Texts("remedy.*")

// Explain returns what the stalled request was waiting for, given the cluster state at, and what the client could do
// about it. The result why is empty if no cause is found.
func (h *Stall) Explain(l i18n.Lang, at *explain.Instant) (why, remedy string) {
	s := explain.StallOf(at, h.Via, h.RPC)
	why = stallReasons[string(s.Reason)].With(l, "via", i18n.Member(s.Endpoint), "who", i18n.Member(s.Member))
	return why, cmp.Or(remedies[string(s.Reason)][l], remedies["any"][l])
}

// Situation returns the situation of the stalled request, given the cluster state at.
func (h *Stall) Situation(at *explain.Instant) explain.Situation {
	for _, o := range at.View.Ops {
		if o.Caller.RPC == h.RPC && o.State == api.OpPending {
			return explain.RequestSituation(at, o)
		}
	}
	return explain.Situation{Kind: explain.RequestWaiting, Client: h.ClientID(), Member: h.Via}
}

// noteAbandonedWrite records a write that its client gave up on without a stall, which means that the simulation was
// paused. The write is still in flight.
func (d *Listeners) noteAbandonedWrite() {
	if len(d.waiting) > 0 {
		d.abandoned, d.last = control.PendingCall{}, d.waiting[0]
		return
	}
	if d.last.ClientAction == nil {
		return
	}
	is := func(state api.OpState) bool {
		same := func(o *api.Op) bool { return o.Caller.RPC == d.last.RPC && o.State == state }
		return slices.ContainsFunc(d.s.View().Ops, same)
	}
	if is(api.OpPending) { // the session learns of the cancellation slightly later than the server
		return
	}
	if is(api.OpUnknown) && d.stall.Event == 0 {
		d.abandoned = d.last
	}
	d.last = control.PendingCall{}
}
