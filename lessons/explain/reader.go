package explain

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/invariant"
	"etcdscope/cluster/state"
)

// Instant is what a moment is read from: the cluster at one time, with the events that led there.
type Instant struct {
	View      *state.View
	Now       clock.Time                   // what is shown: at or after View.At
	Pos       uint64                       // the last event that has happened
	Event     func(id uint64) *event.Event // the history; nil: none
	Paused    bool                         // time stands: what happened last is what is looked at
	Ends      bool                         // what began behind the event Since is over: its conclusion stays
	Since     uint64                       // the last event before it
	Brief     bool                         // little has happened since: the last thing worth telling is its conclusion
	Violation invariant.Violation          // the first promise that was broken, if one was
	Asked     *fault.Change                // what the last event changed, where only that is asked about; nil: all it did
}

// Reader reads moments one after the other. What it says depends on nothing but the instant; it remembers only what
// would cost something to work out again. The zero value is ready.
type Reader struct {
	notes  []Situation  // what the newest events brought about, as the view of reach shows it
	last   *event.Event // the newest of them
	ends   bool         // they reach further back
	order  copyOrder
	reach  Connectivity
	blamed blamed

	contents map[*byte]content // by the data of an entry, which never changes
}

// linger is for how long a moment is told after it happened, in flights of a message.
const linger = 2

// farewell is how much further back the last thing worth telling may be, in flights of a message.
const farewell = 30

// lookBack bounds the events that are read for a moment.
const lookBack = 5000

// horizon is for how long anything is told: see stays.
func horizon(v *state.View) clock.Time { return 2 * linger * flight(v) }

// flight is how long a message is on its way.
func flight(v *state.View) clock.Time {
	if v.Config == nil {
		return 20 * clock.Millisecond
	}
	return max(v.Config.Timing.LinkMax, v.Config.Timing.LinkMin, clock.Microsecond)
}

// Connectivity is how the members stood to each other at the moment that was read last.
func (r *Reader) Connectivity() *Connectivity { return &r.reach }

// follow reads the events that may still be told. They are read anew for every view, because their consequences are
// told as they are now: a new Reader says the same.
func (r *Reader) follow(s *Instant) {
	var last *event.Event
	if s.Event != nil {
		last = s.Event(s.Pos)
	}
	if r.reach.View == s.View && r.last == last && r.ends == s.Ends {
		return
	}
	r.reach, r.last, r.ends, r.notes = Survey(s.View), last, s.Ends, r.notes[:0]
	if last == nil {
		return
	}
	for id := r.oldest(s); id <= s.Pos; id++ {
		if e := s.Event(id); e != nil {
			r.read(s, e)
		}
	}
}

// oldest is the first event that may still be told.
func (r *Reader) oldest(s *Instant) uint64 {
	from, since := s.Pos+1, s.View.At-horizon(s.View)
	if s.Ends {
		since -= farewell * flight(s.View)
	}
	for from > 1 && s.Pos+1-from < lookBack {
		e := s.Event(from - 1)
		if e == nil || e.At < since {
			break
		}
		from--
	}
	return from
}
