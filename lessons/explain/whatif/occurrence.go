package whatif

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/raft"
)

// occurrence is a symptom that a replay has if it appears at any time in the span. Exactly one of event and state is
// set.
type occurrence struct {
	event       func(*event.Event) bool
	state       func(*session.Session) bool
	kind        OutcomeKind
	member      raft.ID
	needs       requirement
	from, until clock.Time
}

func (o *occurrence) span() (from, until clock.Time) { return o.from, o.until }

func (o *occurrence) requires() requirement { return o.needs }

func (o *occurrence) observe(s *session.Session, e *event.Event, seen *observation) {
	if e == nil && o.state != nil && o.state(s) || e != nil && o.event != nil && e.At >= o.from && o.event(e) {
		seen.decided = true
	}
}

func (o *occurrence) calibrate(*observation) {}

func (o *occurrence) present(seen *observation, _ clock.Time) bool { return seen.decided }

func (o *occurrence) outcome(*observation, clock.Time) Outcome {
	return Outcome{Kind: o.kind, Member: o.member}
}
