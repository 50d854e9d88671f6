// Package serving is what the screen does while real programs talk to its cluster: how fast time passes for them, who
// waits at which member, and which wait a "why?" is about.
//
// It knows the ports only as an interface, because the screen runs in browsers, too, where there are none.
//
// Start reading at Door.Serve, then pace.go.
package serving

import (
	"sync/atomic"
	"time"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/control"
	"etcdscope/cluster/session"
)

// Ports let real programs in. Package cluster/grpcserver has them, and says what each method does.
type Ports interface {
	Attach(*session.Session)
	Serve() error
	Waiting() []control.PendingCall
	Connected() bool
	Connections() int
	Endpoints() []string
	WouldDisconnect(*command.Call) bool
	BeforeCommand(*command.Call) error
	Restored() int64
	Close()
}

// Offer is how the members of a session get ports.
type Offer struct {
	// Open opens them, that of n1 with a number; 0 is the usual one. They call wake when they want to be served.
	Open   func(s *session.Session, first int, wake func()) (Ports, error)
	Flags  string // that etcdctl needs beside the endpoints
	Public bool   // other computers reach them

	ForLessons *Offer // what a lesson gets instead: ports on loopback, and others if the usual ones are taken
	Lesson     bool   // this is that one
}

// Door is the ports of the session that is shown. A nil Door is closed: nobody is connected, and nothing is due. Only
// the owner of the session may call it.
type Door struct {
	ports Ports
	offer *Offer
	s     *session.Session
	woken atomic.Bool

	served  time.Time             // when last
	looked  time.Time             // at who waits
	waiting []control.PendingCall // then
	used    bool                  // somebody has asked
	pace    pace
	hang    Hang
	last    control.PendingCall // who waited last, until the session knows what became of the request
	left    control.PendingCall // who gave up on a write while time stood still, until the next one asks
}

// Open opens the ports of a session. wake is called, by any goroutine, when Due has become now.
func Open(o *Offer, s *session.Session, first int, wake func()) (*Door, error) {
	d := &Door{offer: o, s: s, used: o.Lesson} // a lesson says itself what to type
	var err error
	d.ports, err = o.Open(s, first, func() {
		if !d.woken.Swap(true) {
			wake()
		}
	})
	if err != nil {
		return nil, err
	}
	return d, nil
}

// Close breaks all connections.
func (d *Door) Close() {
	if d != nil {
		d.ports.Close()
	}
}

// Connected says whether a program is there, for which time must go on.
func (d *Door) Connected() bool { return d != nil && d.ports.Connected() }

// WouldDisconnect says whether a call would change what programs were told.
func (d *Door) WouldDisconnect(c *command.Call) bool {
	return d != nil && !d.ofLesson() && d.ports.WouldDisconnect(c)
}

// BeforeCommand gets ready for a call of the user.
func (d *Door) BeforeCommand(c *command.Call) error {
	if d == nil {
		return nil
	}
	if d.ofLesson() && d.ports.WouldDisconnect(c) {
		d.HangUp(d.s)
		return nil
	}
	return d.ports.BeforeCommand(c)
}

// lookEvery is how often a crowd is counted.
const lookEvery = 20 * time.Millisecond

// Serve lets the session hear what programs have asked. If a change of the past has made a restore necessary, it
// returns the revision at which the cluster begins again.
func (d *Door) Serve(s *session.Session, now time.Time) (restored int64, err error) {
	if s != d.s {
		d.s, d.hang = s, Hang{}
		d.ports.Attach(s)
	}
	d.woken.Store(false)
	d.served, err = now, d.ports.Serve()
	if !d.pace.busy(now) || now.Sub(d.looked) >= lookEvery {
		d.looked, d.waiting = now, d.ports.Waiting()
		d.seeWhoLeft()
		d.used = d.used || len(d.waiting) > 0
		d.pace.see(d.waiting, now)
		d.hang.see(d.waiting, s, now)
	}
	if restored = d.ports.Restored(); restored != 0 {
		d.hang = Hang{}
	}
	return restored, err
}

// idleLook is how often the ports are looked at while nothing happens: the seconds of who waits go on.
const idleLook = 200 * time.Millisecond

// Due is when Serve wants to be called, and time to pass if it flows. shown is how far it has come.
func (d *Door) Due(flows bool, shown clock.Time) (at time.Time, due bool) {
	switch {
	case d == nil:
		return at, false
	case d.woken.Load():
		return d.served, true
	}
	wait := idleLook
	if next, planned := d.s.NextEventTime(); planned && flows && d.hurried() {
		wait = min(wait, time.Duration(next-shown)*time.Microsecond)
	}
	return d.served.Add(wait), true
}
