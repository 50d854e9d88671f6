package serving

import (
	"slices"
	"time"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/control"
	"etcdscope/cluster/opcode"
)

// Who types a request wants to see it travel, and etcdctl waits five seconds for that. A program that stays, or asks
// again and again, wants its answers and measures them. So the request of a new connection after a quiet while is shown
// slowly, and all others take their real time.

const (
	// Wall is the speed of the wall clock, in microseconds a second.
	Wall = float64(clock.Second)
	// longestShow is for how long a request is shown slowly. An election may come on top before etcdctl gives up.
	longestShow = 2200 * clock.Millisecond
	// leastPatience is how long a program must be ready to wait if its request is to be shown slowly.
	leastPatience = 2 * clock.Second
	// justCame is for how long a connection is new.
	justCame = clock.Second / 2
	// quiet is how long nobody must have asked before.
	quiet = 1200 * time.Millisecond
)

// pace remembers which request is shown slowly.
type pace struct {
	shown   api.RPC   // that one
	seen    time.Time // when a request that could be was last seen waiting
	crowded time.Time // when one was seen that is not
}

// busy says whether requests follow each other so closely that none of them is shown.
func (p *pace) busy(now time.Time) bool { return now.Sub(p.crowded) < quiet }

func (p *pace) see(waiting []control.PendingCall, now time.Time) {
	for _, w := range waiting {
		switch {
		case !worthSeeing(w):
			continue
		case now.Sub(p.seen) >= quiet && w.ConnectedFor < justCame:
			p.shown = w.RPC
		case w.RPC != p.shown:
			p.crowded = now
		}
		p.seen = now
	}
}

// worthSeeing is false for what clients ask by themselves, beside that which their user wants.
func worthSeeing(w control.PendingCall) bool {
	if w.Body == nil || w.Timeout != 0 && w.Timeout < leastPatience {
		return false
	}
	t := api.TraitsOf(w.Body)
	return t.Kind == opcode.ClientGet || t.Mutates && t.Kind != opcode.ClientLeaseKeepAlive
}

// allowance is for how long a request may be shown slowly.
func allowance(w control.PendingCall) clock.Time {
	if w.Timeout == 0 {
		return longestShow
	}
	return min(longestShow, w.Timeout/2)
}

// hurried says whether somebody waits for whom time must be as fast as the wall clock. In the past nobody is helped by
// that.
func (d *Door) hurried() bool {
	if d.s.Pos() < d.s.End() {
		return false
	}
	return d.pace.busy(d.served) || slices.ContainsFunc(d.waiting, func(w control.PendingCall) bool {
		return w.RPC != d.pace.shown || w.Waited >= allowance(w)
	})
}

// Rate is how much virtual time passes in a second, in microseconds. told says at which rate the picture would show the
// present moment, or 0; speed is the factor that the user has chosen.
func (d *Door) Rate(told func() float64, speed float64) float64 {
	if d.hurried() || d.finishes() {
		return Wall
	}
	t := &d.s.View().Config.Timing
	rate := told()
	if rate == 0 || rate > 3*float64(t.LinkMax) { // it only waits for a timer
		rate = Wall
	}
	if len(d.waiting) > 0 && d.s.Pos() == d.s.End() {
		put := 2*t.Client + 3*t.LinkMax + 2*t.Fsync // about, by way of a follower
		least := float64(put) / float64(allowance(d.waiting[0])) * Wall
		return min(Wall, least*max(speed, 1))
	}
	if rate *= speed; d.Connected() {
		return min(rate, Wall)
	}
	return rate
}
