// Package serving connects the user interface to external gRPC clients such as etcdctl. It sets the pace of the
// simulation while they are connected, shows their pending requests, and remembers a stalled request so that the user
// can ask why it stalled.
//
// The gRPC server is behind the [Server] interface, because the application also runs in browsers, which cannot listen
// on ports.
package serving

import (
	"sync/atomic"
	"time"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/control"
	"etcdscope/cluster/session"
)

// Server serves the etcd gRPC API for a session. It is implemented by *grpcserver.Server, which documents the methods.
type Server interface {
	Attach(*session.Session)
	Serve() error
	PendingCalls() []control.PendingCall
	HasClients() bool
	ConnectionCount() int
	Endpoints() []string
	WouldDisconnect(*command.Call) bool
	BeforeCommand(*command.Call) error
	TakeRestoredRevision() int64
	Close()
}

// Config describes how to open listeners for the members of a session.
type Config struct {
	// Open starts a server. first is the port of n1, or 0 for the default. The server calls wake when it needs Serve to be
	// called.
	Open   func(s *session.Session, first int, wake func()) (Server, error)
	Flags  string // flags that etcdctl needs in addition to --endpoints
	Public bool   // whether the listeners are reachable from other hosts

	// ForLessons is the configuration that replaces this one during a lesson. It listens on loopback and picks other ports
	// if the defaults are taken.
	ForLessons *Config
	Lesson     bool // whether this configuration is for lessons; see ForLessons
}

// Listeners holds the gRPC listeners of the displayed session. A nil *Listeners behaves as closed: it has no
// connections and nothing is due. Only the goroutine that owns the session may call its methods.
type Listeners struct {
	server Server
	config *Config
	s      *session.Session
	woken  atomic.Bool

	served    time.Time             // time of the latest Serve
	polled    time.Time             // time at which waiting was refreshed
	waiting   []control.PendingCall // pending calls, oldest first
	used      bool                  // whether any client has sent a request
	pace      pace
	stall     Stall
	last      control.PendingCall // latest pending call, until the session knows its outcome
	abandoned control.PendingCall // write abandoned during a pause, until the next call arrives
}

// Open opens the listeners for s. wake is called, from any goroutine, when Serve is due immediately.
func Open(o *Config, s *session.Session, first int, wake func()) (*Listeners, error) {
	d := &Listeners{config: o, s: s, used: o.Lesson} // lessons give their own instructions
	var err error
	d.server, err = o.Open(s, first, func() {
		if !d.woken.Swap(true) {
			wake()
		}
	})
	if err != nil {
		return nil, err
	}
	return d, nil
}

// Close closes the listeners and all connections.
func (d *Listeners) Close() {
	if d != nil {
		d.server.Close()
	}
}

// Connected reports whether an external client is connected, in which case time must keep running.
func (d *Listeners) Connected() bool { return d != nil && d.server.HasClients() }

// WouldDisconnect reports whether c would rewrite history that external clients have observed. It is always false in a
// lesson.
func (d *Listeners) WouldDisconnect(c *command.Call) bool {
	return d != nil && !d.ofLesson() && d.server.WouldDisconnect(c)
}

// BeforeCommand must be called before the user's command c is executed.
func (d *Listeners) BeforeCommand(c *command.Call) error {
	if d == nil {
		return nil
	}
	d.pace.watched = d.served
	if d.ofLesson() && d.server.WouldDisconnect(c) {
		d.Disconnect(d.s)
		return nil
	}
	return d.server.BeforeCommand(c)
}

// pollInterval limits how often the pending calls are listed under load.
const pollInterval = 20 * time.Millisecond

// Serve passes the clients' requests to the session s. If a change of history required a restore, it returns the
// revision at which the cluster resumes, and otherwise 0.
func (d *Listeners) Serve(s *session.Session, now time.Time) (restored int64, err error) {
	if s != d.s {
		d.s, d.stall = s, Stall{}
		d.server.Attach(s)
	}
	d.woken.Store(false)
	d.served, err = now, d.server.Serve()
	if !d.pace.busy(now) || now.Sub(d.polled) >= pollInterval {
		d.polled, d.waiting = now, d.server.PendingCalls()
		d.noteAbandonedWrite()
		d.used = d.used || len(d.waiting) > 0
		d.pace.observe(d.waiting, now)
		d.stall.observe(d.waiting, s, now)
	}
	if restored = d.server.TakeRestoredRevision(); restored != 0 {
		d.stall = Stall{}
	}
	return restored, err
}

// idleInterval is how often Serve is due when nothing happens, so that displayed waiting times keep counting.
const idleInterval = 200 * time.Millisecond

// NextWakeup returns when Serve should next be called and, if running is set, when virtual time should next advance.
// shown is the displayed virtual time. due is false if d is nil.
func (d *Listeners) NextWakeup(running bool, shown clock.Time) (at time.Time, due bool) {
	switch {
	case d == nil:
		return at, false
	case d.woken.Load():
		return d.served, true
	}
	wait := idleInterval
	if next, planned := d.s.NextEventTime(); planned && running && d.needsRealTime() {
		wait = min(wait, time.Duration(next-shown)*time.Microsecond)
	}
	return d.served.Add(wait), true
}
