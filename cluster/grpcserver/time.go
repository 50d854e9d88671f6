package grpcserver

import (
	"context"
	"errors"
	"time"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/session"
)

// While a program is connected, virtual time never runs faster than the wall clock: the program renews its leases by
// that. Time may run slower, and never catches up.

const (
	// longestJump is how much of the time that the cluster has stood still a step of the user may make up for.
	longestJump = clock.Second
	// reserve is how much time is left unspent before requests come in. They are answered in it, and nobody sleeps for
	// microseconds, which no system can.
	reserve = 2 * clock.Millisecond
	// longestStall is how much later than planned Run may wake up before it takes the rest for a pause of the machine.
	longestStall = 100 * time.Millisecond
	// longestNap is how long Run sleeps when nothing is planned.
	longestNap = 500 * time.Millisecond
	// sliceEvents is how many events happen before new requests are looked at.
	sliceEvents = 4096
)

// pace is how far the user's commands may take time.
type pace struct {
	edge    clock.Time // how far it has come
	horizon clock.Time
	at      time.Time // when that was worked out
}

// holdBack tells the session how far it may jump ahead.
func (f *Server) holdBack() {
	p, now := &f.pace, time.Now()
	if f.s.Pos() == f.s.End() || p.at.IsZero() {
		p.edge = f.s.Now()
	}
	if !p.at.IsZero() {
		p.horizon += virtual(now.Sub(p.at))
	}
	p.horizon, p.at = min(max(p.horizon, p.edge+1), p.edge+longestJump), now
	if f.callers.there() {
		f.s.SetHorizon(p.horizon)
	} else {
		f.s.SetHorizon(0)
	}
}

// Connected says whether time must not run faster than the wall clock.
func (f *Server) Connected() bool { return f.callers.there() }

// Run owns the session until ctx ends or the session fails, and lets its time follow the wall clock. Trouble that the
// cluster lives through, such as a port that somebody else has taken, goes to complain.
func (f *Server) Run(ctx context.Context, complain func(error)) error {
	timer := time.NewTimer(longestNap)
	defer timer.Stop()
	last, nap := time.Now(), time.Duration(0)
	for {
		passed := time.Since(last).Truncate(time.Microsecond)
		last = last.Add(passed)
		if err := f.pass(virtual(min(passed, nap+longestStall)), complain); err != nil {
			f.end()
			return err
		}
		nap = f.nap()
		timer.Reset(nap - time.Since(last))
		select {
		case <-ctx.Done():
			return nil
		case order := <-f.orders:
			order()
		case <-f.queue.bell:
		case <-timer.C:
		}
	}
}

// pass lets time pass, and takes requests in shortly before its end.
func (f *Server) pass(d clock.Time, complain func(error)) error {
	serve := func() {
		if err := f.Serve(); err != nil {
			complain(err)
		}
	}
	if d > reserve {
		if _, err := f.s.RunTo(f.s.Now()+d-reserve, sliceEvents); err != nil {
			return err
		}
	}
	serve()
	_, err := f.s.RunTo(f.s.Now()+min(d, reserve), sliceEvents)
	serve()
	return err
}

// nap is how long nothing is going to happen by itself.
func (f *Server) nap() time.Duration {
	next, planned := f.s.NextEventTime()
	if !planned {
		return longestNap
	}
	return min(longestNap, max(1, time.Duration(next-f.s.Now()))*time.Microsecond)
}

// ErrEnded is the answer of Do when the session has failed, or the front is closed.
var ErrEnded = errors.New("the cluster has ended")

// Do lets Run do something with the session, and waits for that. Any goroutine may call it. When it returns, the ports
// are as the members are.
func (f *Server) Do(do func(*session.Session) error) error {
	done := make(chan error, 1)
	order := func() {
		f.holdBack()
		err := do(f.s)
		done <- errors.Join(err, f.Serve())
	}
	select {
	case f.orders <- order:
		return <-done
	case <-f.ended:
		return ErrEnded
	}
}
