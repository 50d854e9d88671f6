package explain

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/invariant"
	"etcdscope/cluster/state"
)

// Instant is the input to a Reader: the state of the cluster at one time and the events that led to it.
type Instant struct {
	View      *state.View
	Now       clock.Time                   // displayed time, at or after View.At
	Pos       uint64                       // ID of the latest event
	Event     func(id uint64) *event.Event // looks up an event; nil if there is no history
	Paused    bool                         // whether playback is paused, which favors the latest event
	Finished  bool                         // whether the events after Since are complete and should be summarized
	Since     uint64                       // ID of the last event before the events to be described
	Brief     bool                         // whether few events follow Since, so that minor ones are reported too
	Violation invariant.Violation          // first invariant violation, if any
}

// Reader computes the Situation at successive instants. Its results depend only on the Instant; its fields are caches.
// The zero value is ready to use.
type Reader struct {
	notes  []Situation  // situations produced by the recent events
	last   *event.Event // latest event read
	ends   bool         // whether notes covers the longer time window used if Instant.Finished is set
	order  ackOrder
	conn   Connectivity
	blamed diagnosisCache

	contents     map[*byte]content // decoded entries, keyed by their immutable data
	contentBytes int               // total length of that data
}

// linger is how long a situation is reported after its event, in message latencies.
const linger = 2

// conclusionWindow is how much further back the history is searched if Instant.Finished is set, in message latencies.
const conclusionWindow = 30

// lookBack is the maximum number of events read for one situation.
const lookBack = 5000

// horizon returns the longest time for which any situation is reported. See Reader.lifetime.
func horizon(v *state.View) clock.Time { return 2 * linger * flight(v) }

// flight returns the maximum one-way latency of a message on a healthy link.
func flight(v *state.View) clock.Time {
	if v.Config == nil {
		return 20 * clock.Millisecond
	}
	return max(v.Config.Timing.LinkMax, v.Config.Timing.LinkMin, clock.Microsecond)
}

// Connectivity returns the connectivity at the instant that was read last.
func (r *Reader) Connectivity() *Connectivity { return &r.conn }

// follow rebuilds r.notes from the recent events. The notes are rebuilt for every new view, because they depend on the
// current state and must equal those that a new Reader would compute.
func (r *Reader) follow(s *Instant) {
	var last *event.Event
	if s.Event != nil {
		last = s.Event(s.Pos)
	}
	if r.conn.View == s.View && r.last == last && r.ends == s.Finished {
		return
	}
	r.conn, r.last, r.ends, r.notes = ConnectivityOf(s.View), last, s.Finished, r.notes[:0]
	if last == nil {
		return
	}
	for id := r.oldest(s); id <= s.Pos; id++ {
		if e := s.Event(id); e != nil {
			r.read(s, e)
		}
	}
}

// oldest returns the ID of the earliest event that is recent enough to report.
func (r *Reader) oldest(s *Instant) uint64 {
	from, since := s.Pos+1, s.View.At-horizon(s.View)
	if s.Finished {
		since -= conclusionWindow * flight(s.View)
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
