package session

import (
	"errors"
	"slices"
	"strconv"

	"etcdscope/cluster/command"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/predicate"
	"etcdscope/cluster/reply"
)

// maxBreakpoints limits the work per event.
const maxBreakpoints = 9

// Breakpoint describes a condition at which WithBreakpoints stops.
type Breakpoint = reply.Breakpoint

// breakpoint is a Breakpoint and its progress. It counts from the event at which it was set or last hit.
type breakpoint struct {
	Breakpoint
	sequence *predicate.Sequence
	tracker  predicate.Tracker
	holding  bool // whether the condition must become false before it can be hit
}

// breakpoints is the state of a session's breakpoints. Like the level of detail, they belong to the viewer and not to
// the run, so they are not saved, shared or cloned.
type breakpoints struct {
	list   []*breakpoint
	lastID int
	seen   *event.Event // event after which the list was last evaluated
	active bool         // whether WithBreakpoints is running
	hit    *breakpoint  // first breakpoint hit since WithBreakpoints began
}

// errBreakpoint stops the running operation in the same way as a user's interruption.
var errBreakpoint = &errdefs.CommandError{Reason: errdefs.Aborted}

// Breakpoints returns the breakpoints in the order in which they were set.
func (s *Session) Breakpoints() []Breakpoint {
	var all []Breakpoint
	for _, b := range s.breakpoints.list {
		all = append(all, b.Breakpoint)
	}
	return all
}

// WithBreakpoints calls move, which advances the session, and interrupts it at the first event after which the
// condition of a breakpoint has become true. The session's methods then fail with errdefs.Aborted or return
// reply.Interrupted. WithBreakpoints marks that event and returns the breakpoint, or nil if none was hit.
//
// Breakpoints have no effect outside this method, so that they never stop a script or a lesson's solution.
func (s *Session) WithBreakpoints(move func() error) (*Breakpoint, error) {
	x := &s.breakpoints
	if len(x.list) == 0 {
		return nil, move()
	}
	s.catchUpBreakpoints()
	x.active = true
	err := move()
	s.catchUpBreakpoints()
	hit := x.hit
	if x.active, x.hit = false, nil; hit == nil {
		return nil, err
	}
	if errors.Is(err, errBreakpoint) {
		err = nil
	}
	s.SetMark("", "break")
	return new(hit.Breakpoint), err
}

// catchUpBreakpoints makes the breakpoints count from the current position if the session has moved without them.
func (s *Session) catchUpBreakpoints() {
	x, latest := &s.breakpoints, s.Event(s.pos)
	if x.seen == latest {
		return
	}
	x.seen = latest
	for _, b := range x.list {
		b.restart(s)
	}
}

// restart makes b count from the current position. A condition that fails to evaluate is treated as false.
func (b *breakpoint) restart(s *Session) {
	b.tracker = b.sequence.Track(s.pos)
	_ = b.tracker.Observe(s.PredicateState())
	if b.holding = b.tracker.Done(); b.holding {
		b.tracker = b.sequence.Track(s.pos)
	}
}

// checkBreakpoints evaluates the breakpoints after the session has advanced by the event e.
func (s *Session) checkBreakpoints(e *event.Event) {
	x := &s.breakpoints
	if !x.active || e == nil {
		return
	}
	x.seen = e
	for _, b := range x.list {
		if b.holding {
			b.restart(s)
			continue
		}
		if _ = b.tracker.Observe(s.PredicateState()); !b.tracker.Done() {
			continue
		}
		b.Hits++
		if b.restart(s); x.hit == nil {
			x.hit = b
		}
	}
}

// setBreakpoint executes the break command. Without a condition, it lists the breakpoints.
func (s *Session) setBreakpoint(c *command.Call) (reply.Result, error) {
	x := &s.breakpoints
	if c.Query == nil {
		return s.listBreakpoints(), nil
	}
	s.catchUpBreakpoints()
	i := slices.IndexFunc(x.list, func(b *breakpoint) bool { return b.Condition == c.Query.Text() })
	if i < 0 {
		if i = len(x.list); i == maxBreakpoints {
			return reply.Result{}, &errdefs.CommandError{Reason: errdefs.TooManyBreakpoints, N: maxBreakpoints}
		}
		x.lastID++
		x.list = append(x.list, &breakpoint{
			Breakpoint: Breakpoint{ID: x.lastID, Condition: c.Query.Text()}, sequence: c.Query.Sequence,
		})
	}
	b, code := x.list[i], reply.BreakpointSet
	if b.restart(s); b.holding {
		code = reply.BreakpointHolds
	}
	return reply.Result{Code: code, N: int64(b.ID), Text: b.Condition}, nil
}

func (s *Session) listBreakpoints() reply.Result {
	if len(s.breakpoints.list) == 0 {
		return reply.Result{Code: reply.NoBreakpoints}
	}
	return reply.Result{Code: reply.BreakpointsListed, Breakpoints: s.Breakpoints()}
}

// removeBreakpoint executes the unbreak command for a breakpoint's number, its preset or "all".
func (s *Session) removeBreakpoint(name string) (reply.Result, error) {
	x, known := &s.breakpoints, []string{"all"}
	if name == "all" || len(x.list) == 0 {
		x.list = nil
		return s.listBreakpoints(), nil
	}
	for i, b := range x.list {
		if known = append(known, strconv.Itoa(b.ID)); name == strconv.Itoa(b.ID) || name == b.Condition {
			x.list = slices.Delete(x.list, i, i+1)
			return reply.Result{Code: reply.BreakpointRemoved, N: int64(b.ID), Text: b.Condition}, nil
		}
	}
	return reply.Result{}, errdefs.UnknownName(errdefs.Breakpoint, name, known)
}
