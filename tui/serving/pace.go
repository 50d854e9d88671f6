package serving

import (
	"slices"
	"time"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/control"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
)

// A person who types an etcdctl command wants to watch the request, and etcdctl waits five seconds. A long-lived or
// busy client wants prompt responses. So the request of a new connection after a quiet period is shown in slow motion,
// and all others run in real time.

const (
	// RealTime is the rate of the wall clock, in microseconds of virtual time per second.
	RealTime = float64(clock.Second)
	// maxSlowMotion is the longest time for which a request is slowed. It leaves room for an election before etcdctl times
	// out.
	maxSlowMotion = 2200 * clock.Millisecond
	// minTimeout is the shortest client timeout that allows slow motion.
	minTimeout = 2 * clock.Second
	// newConnectionAge is the age up to which a connection counts as new.
	newConnectionAge = clock.Second / 2
	// quiet is the idle period that must precede a request for it to be slowed.
	quiet = 1200 * time.Millisecond
	// attention is how long after the user's own action the cluster may run slowly although a program is connected.
	attention = 4 * time.Second
)

// pace tracks which request is shown in slow motion.
type pace struct {
	shown   api.RPC   // the request in slow motion
	seen    time.Time // when an eligible request was last seen pending
	crowded time.Time // when an eligible request other than shown was last seen
	// watched is when the user last caused something worth watching, with a command or with the request in slow motion.
	watched time.Time
}

// busy reports whether requests arrive too often for slow motion.
func (p *pace) busy(now time.Time) bool { return now.Sub(p.crowded) < quiet }

func (p *pace) observe(waiting []control.PendingCall, now time.Time) {
	for _, w := range waiting {
		switch {
		case !worthSeeing(w):
			continue
		case now.Sub(p.seen) >= quiet && w.ConnectedFor < newConnectionAge:
			p.shown = w.RPC
		case w.RPC != p.shown:
			p.crowded = now
		}
		if p.seen = now; w.RPC == p.shown {
			p.watched = now
		}
	}
}

// worthSeeing reports whether w is eligible for slow motion. Background requests, such as keep-alives, and requests
// with short timeouts are not.
func worthSeeing(w control.PendingCall) bool {
	if w.Body == nil || w.RealTime || w.Timeout != 0 && w.Timeout < minTimeout {
		return false
	}
	t := api.TraitsOf(w.Body)
	return t.Kind == opcode.ClientGet || t.Mutates && t.Kind != opcode.ClientLeaseKeepAlive
}

// allowance returns how long w may be shown in slow motion.
func allowance(w control.PendingCall) clock.Time {
	if w.Timeout == 0 {
		return maxSlowMotion
	}
	return min(maxSlowMotion, w.Timeout/2)
}

// needsRealTime reports whether a pending request requires time to run at wall clock speed. It is false while the user
// is viewing the past, because replaying history faster would not complete the request.
func (d *Listeners) needsRealTime() bool {
	if d.s.Pos() < d.s.End() {
		return false
	}
	return d.pace.busy(d.served) || slices.ContainsFunc(d.waiting, func(w control.PendingCall) bool {
		return w.RPC != d.pace.shown || w.Waited >= allowance(w)
	})
}

// hasStableLeader reports whether a leader has committed an entry of its term and can exchange messages with a quorum
// of its followers. Otherwise an election is in progress or about to begin. Slowing it for display would lengthen the
// outage that external clients see, because their timeouts follow the wall clock.
func hasStableLeader(v *state.View) bool {
	lead := v.Leader()
	if lead == nil || lead.Paused {
		return false
	}
	if e, ok := lead.Raft.Entry(lead.Raft.Commit); ok && e.Term != lead.Raft.Term {
		return false
	}
	voters, following := v.Voters(), 0
	for _, id := range voters {
		m := v.Member(uint64(id))
		if m == nil || !m.Up || m.Paused || m.Raft.Lead != lead.ID {
			continue
		}
		if id == lead.ID || !v.Links.At(lead.ID, id).Cut && !v.Links.At(id, lead.ID).Cut {
			following++
		}
	}
	return following > len(voters)/2
}

// Rate returns the microseconds of virtual time that should pass per second. paced returns the rate that suits the
// current situation, or 0. speed is the user's speed factor.
func (d *Listeners) Rate(paced func() float64, speed float64) float64 {
	if d.needsRealTime() || d.finishing() {
		return RealTime
	}
	v := d.s.View()
	// Left alone, the cluster keeps up with the wall clock, so that a program's lease expires when it would in etcd.
	unwatched := !d.ofLesson() && d.served.Sub(d.pace.watched) >= attention
	if d.Connected() && d.s.Pos() == d.s.End() && (unwatched || !hasStableLeader(v)) {
		return RealTime * min(speed, 1)
	}
	t := &v.Config.Timing
	rate := paced()
	if rate == 0 || rate > 3*float64(t.LinkMax) { // only waiting for a timer
		rate = RealTime
	}
	if len(d.waiting) > 0 && d.s.Pos() == d.s.End() {
		put := 2*t.Client + 3*t.LinkMax + 2*t.Fsync // approximate latency of a put via a follower
		least := float64(put) / float64(allowance(d.waiting[0])) * RealTime
		return min(RealTime, least*max(speed, 1))
	}
	if rate *= speed; d.Connected() {
		return min(rate, RealTime)
	}
	return rate
}
