package grpcserver

import (
	"context"
	"errors"
	"time"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/session"
)

// While an external client is connected, virtual time never runs faster than the wall clock, because the client renews
// its leases by the wall clock. Virtual time may run slower, and it does not catch up afterward.

const (
	// maxJump is the most virtual time that a user's step can advance after the cluster has been stopped.
	maxJump = clock.Second
	// reserve is the part of each time advance that is held back until the queued requests have been admitted. The
	// requests then complete within the same advance, so Run needs no microsecond sleeps, which the OS cannot provide.
	reserve = 2 * clock.Millisecond
	// maxStall is the longest delay in waking up that Run makes up for. Any further delay is taken to mean that the host
	// was suspended, and does not advance virtual time.
	maxStall = 100 * time.Millisecond
	// maxSleep is how long Run sleeps if no event is scheduled.
	maxSleep = 500 * time.Millisecond
	// sliceEvents is the maximum number of events between checks for new requests.
	sliceEvents = 4096
)

// pace limits how far the user's commands can advance virtual time.
type pace struct {
	edge    clock.Time // latest virtual time reached
	horizon clock.Time
	at      time.Time // when horizon was computed
}

// updateHorizon uses the elapsed wall time to set the session's horizon, the virtual time beyond which commands may not
// advance.
func (f *Server) updateHorizon() {
	p, now := &f.pace, time.Now()
	if f.s.Pos() == f.s.End() || p.at.IsZero() {
		p.edge = f.s.Now()
	}
	if !p.at.IsZero() {
		p.horizon += virtual(now.Sub(p.at))
	}
	p.horizon, p.at = min(max(p.horizon, p.edge+1), p.edge+maxJump), now
	if f.callers.active() {
		f.s.SetHorizon(p.horizon)
	} else {
		f.s.SetHorizon(0)
	}
}

// HasClients reports whether an external client is connected or reconnecting. While one is, virtual time must not run
// faster than the wall clock.
func (f *Server) HasClients() bool { return f.callers.active() }

// Run takes ownership of the session and advances it in step with the wall clock until ctx is done or the session
// fails. Non-fatal errors, such as a port being in use, are passed to onError.
func (f *Server) Run(ctx context.Context, onError func(error)) error {
	timer := time.NewTimer(maxSleep)
	defer timer.Stop()
	last, sleep := time.Now(), time.Duration(0)
	for {
		passed := time.Since(last).Truncate(time.Microsecond)
		last = last.Add(passed)
		if err := f.advance(virtual(min(passed, sleep+maxStall)), onError); err != nil {
			f.end()
			return err
		}
		sleep = f.sleepTime()
		timer.Reset(sleep - time.Since(last))
		select {
		case <-ctx.Done():
			return nil
		case order := <-f.tasks:
			order()
		case <-f.queue.ready:
		case <-timer.C:
		}
	}
}

// advance advances virtual time by d and admits queued requests shortly before the end.
func (f *Server) advance(d clock.Time, onError func(error)) error {
	serve := func() {
		if err := f.Serve(); err != nil {
			onError(err)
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

// sleepTime returns the time until the next scheduled event, at most maxSleep.
func (f *Server) sleepTime() time.Duration {
	next, planned := f.s.NextEventTime()
	if !planned {
		return maxSleep
	}
	return min(maxSleep, max(1, time.Duration(next-f.s.Now()))*time.Microsecond)
}

// ErrClosed is returned by Do after the session has failed or the Server was closed.
var ErrClosed = errors.New("the server is closed")

// Do runs the given function on Run's goroutine and waits for it to return. By the time Do returns, the client ports
// have been opened or closed to match the members' state. Do is safe for concurrent use.
func (f *Server) Do(do func(*session.Session) error) error {
	done := make(chan error, 1)
	order := func() {
		f.updateHorizon()
		err := do(f.s)
		done <- errors.Join(err, f.Serve())
	}
	select {
	case f.tasks <- order:
		return <-done
	case <-f.ended:
		return ErrClosed
	}
}
