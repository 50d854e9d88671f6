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

// Hang is a request that had to wait for the cluster. When its user looks up, that is over: so it is remembered.
type Hang struct {
	control.PendingCall
	Event uint64 // at which it had been waiting for a while; 0: there is no such request

	at    *event.Event // that one, to know it again
	since clock.Time   // when the request was first seen
	next  api.RPC      // the oldest one that waits now
	seen  time.Time    // when it was last seen waiting
}

// remembered is for how long a "why?" is about a request that hung.
const remembered = 30 * time.Second

// see notes the oldest request once it has waited longer than any does in a cluster that is well. Of several in a row
// the first one is kept: it met the trouble when that began.
func (h *Hang) see(waiting []control.PendingCall, s *session.Session, now time.Time) {
	if h.Event != 0 && (now.Sub(h.seen) > remembered || s.Event(h.Event) != h.at) {
		*h = Hang{}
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

// Hung is the request that a "why?" is about, or nil. Once it is over, that is said only once.
func (d *Door) Hung() *Hang {
	if d == nil || d.hang.Event == 0 || d.s.Pos() < d.s.End() {
		return nil
	}
	h := d.hang
	if !d.waits(h.RPC) {
		d.hang = Hang{}
	}
	return &h
}

func (d *Door) waits(call api.RPC) bool { return len(d.waiting) > 0 && d.waiting[0].RPC == call }

var hindrances, remedies = i18n.Texts("stall.*"), i18n.Texts("remedy.*")

// Because says what the request waited for at its Event, and what its program could do; nothing if that cannot be seen.
func (h *Hang) Because(l i18n.Lang, at *explain.Instant) (why, remedy string) {
	s := explain.StallOf(at, h.Via, h.RPC)
	why = hindrances[string(s.Why)].With(l, "via", i18n.Member(s.Via), "who", i18n.Member(s.Who))
	return why, cmp.Or(remedies[string(s.Why)][l], remedies["any"][l])
}

// Cause is the event that the next "why?" is about: the newest command that harmed the member that the request waited
// for, or else the moment itself.
func (h *Hang) Cause(at *explain.Instant, s *session.Session) uint64 {
	stall := explain.StallOf(at, h.Via, h.RPC)
	for _, e := range slices.Backward(s.CommandEvents()) {
		if stall.Why != "" && e.ID <= h.Event && e.InjectsFault() && e.Member == cmp.Or(stall.Who, stall.Via) {
			return e.ID
		}
	}
	return h.Event
}

// seeWhoLeft notes a write that its program has given up on although the cluster has hardly had it: time stood still.
// It is on its way all the same.
func (d *Door) seeWhoLeft() {
	if len(d.waiting) > 0 {
		d.left, d.last = control.PendingCall{}, d.waiting[0]
		return
	}
	if d.last.ClientAction == nil {
		return
	}
	is := func(state api.OpState) bool {
		same := func(o *api.Op) bool { return o.Caller.RPC == d.last.RPC && o.State == state }
		return slices.ContainsFunc(d.s.View().Ops, same)
	}
	if is(api.OpPending) { // the session hears a moment later than the port that a program has left
		return
	}
	if is(api.OpUnknown) && d.hang.Event == 0 {
		d.left = d.last
	}
	d.last = control.PendingCall{}
}
