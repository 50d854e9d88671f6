package session

import (
	"errors"
	"slices"

	"etcdscope/cluster"
	"etcdscope/cluster/budget"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/event"
	"etcdscope/cluster/invariant"
	"etcdscope/cluster/state"
)

// Probe is a copy of a session's cluster that can only go forward. It keeps no history beyond what predicates need, so
// it is much cheaper to clone and to run than a Session. It implements predicate.Env. After an error from Step, it can
// only be closed.
type Probe struct {
	sim     *cluster.Cluster
	checker *invariant.Checker // nil if invariants are not checked
	dir     *sharedDir
	at      clock.Time
	latest  *event.Event

	names      []string         // names of the events that are kept
	named      [][]*event.Event // the events for each name, oldest first
	violations []Violation
	buffer     []string
}

// probedCopies is the number of copies of a cluster that must fit in its budget for a search. A probe that runs has
// database files of its own.
const probedCopies = 3

// Probe returns a Probe at the current position, which is independent of s. It remembers only the events with the given
// names, and checks invariants only if check is set and s checks them. The caller must close it. Probe fails with
// errdefs.OutOfMemory if the cluster is too large to copy.
func (s *Session) Probe(names []string, check bool) (*Probe, error) {
	if !s.fits(0, s.clusterBytes()/probedCopies) {
		return nil, budget.Exceeded(s.clusterBytes())
	}
	p := &Probe{at: s.at, latest: s.Event(s.pos), names: names, violations: s.Violations()}
	for _, name := range names {
		p.named = append(p.named, slices.Clip(s.cur.eventsNamed(name, s.pos)))
	}
	var err error
	if check && !s.options.NoCheck {
		if p.checker, err = s.checkerAt(s.pos); err != nil {
			return nil, err
		}
	}
	if p.sim, err = clone(s.live); err != nil {
		return nil, err
	}
	p.dir = s.dir.acquire()
	return p, nil
}

// Clone returns an independent copy of p. The caller must close it.
func (p *Probe) Clone() (*Probe, error) {
	sim, err := clone(p.sim)
	if err != nil {
		return nil, err
	}
	c := *p
	c.sim, c.dir, c.buffer = sim, p.dir.acquire(), nil
	c.violations, c.named = slices.Clip(p.violations), slices.Clone(p.named)
	for i := range c.named {
		c.named[i] = slices.Clip(c.named[i])
	}
	if p.checker != nil {
		c.checker = p.checker.Clone()
	}
	return &c, nil
}

// Close releases the cluster's files.
func (p *Probe) Close() (err error) {
	defer func() { err = errors.Join(err, p.dir.release()) }()
	defer recoverCrash(&err) // the cluster may have panicked
	return p.sim.Close()
}

// Now returns the current virtual time.
func (p *Probe) Now() clock.Time { return p.at }

// Bytes returns an estimate of the memory that p does not share with its clones.
func (p *Probe) Bytes() int64 { return p.sim.Bytes() }

// EventHash returns the hash of all events so far, like Session.EventHash.
func (p *Probe) EventHash() uint64 { return p.sim.EventHash() }

// Step executes and returns the next event. If none is scheduled by until, it advances to that time and returns nil. If
// the scheduled events turn out to be obsolete, the returned event is the first real one, which may be after until.
func (p *Probe) Step(until clock.Time) (*event.Event, error) {
	if at, ok := p.sim.Next(); ok && at <= until {
		e := new(event.Event)
		if ok, err := step(p.sim, e); err != nil {
			return nil, err
		} else if ok {
			return e, p.note(e)
		}
	}
	p.at = max(p.at, until)
	return nil, nil
}

// Do executes a parsed cluster command and returns its event. A rejected command changes nothing.
func (p *Probe) Do(c *command.Call) (*event.Event, error) {
	c.Resolve(p.sim.PartialView().Config.Timing.Tick)
	cmd, e := *c.Command, new(event.Event)
	cmd.At = p.at
	if err := do(p.sim, cmd, e); err != nil {
		return nil, err
	}
	return e, p.note(e)
}

// note records a new event and checks the invariants.
func (p *Probe) note(e *event.Event) error {
	p.latest, p.at = e, max(p.at, e.At)
	p.buffer = e.Names(p.buffer[:0])
	for _, name := range p.buffer {
		if i := slices.Index(p.names, name); i >= 0 {
			p.named[i] = append(p.named[i], e)
		}
	}
	if p.checker == nil {
		return nil
	}
	found, err := check(p.checker, e, p.sim)
	if len(p.violations) < maxViolations {
		p.violations = append(p.violations, found...)
	}
	return err
}

// View returns the current state of the cluster.
func (p *Probe) View() *state.View { return p.sim.View() }

// LatestEvent returns the last event that was executed, or nil at the start.
func (p *Probe) LatestEvent() *event.Event { return p.latest }

// Count returns the number of events with the given name, which must be one of those that p remembers.
func (p *Probe) Count(name string) int { return len(p.EventsNamed(name)) }

// EventsNamed returns the events with the given name, oldest first, or nil if p does not remember them.
func (p *Probe) EventsNamed(name string) []*event.Event {
	if i := slices.Index(p.names, name); i >= 0 {
		return p.named[i]
	}
	return nil
}

// Violations returns the names of the invariants that were violated after the event with the given ID.
func (p *Probe) Violations(since uint64) []string { return violatedSince(p.violations, since) }

// Commands returns 0, because a probe is never part of a lesson.
func (p *Probe) Commands(string) int { return 0 }

// Answer returns "", because a probe is never part of a lesson.
func (p *Probe) Answer(string) string { return "" }
