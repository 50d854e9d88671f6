package whatif

import (
	"errors"
	"math/bits"
	"sort"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/raft"
)

// trial identifies one replay.
type trial struct {
	without set
	salt    uint64 // selects another random timing, or 0 for the original one
	from    int    // if salt is not 0, the index of the suspect at which the timing changes
}

// replay is a trial in progress.
type replay struct {
	trial
	search   *Search
	s        *session.Session
	commands []*event.Event // commands of the original run that are still to be issued
	last     uint64         // latest event of the original run that has been accounted for
	tied     int            // events that have run at the time of the next command, since the previous command
	sampleAt clock.Time     // time of the next periodic observation
	seen     observation
}

// begin starts the trial t at a checkpoint before both its first difference and the symptom.
func (x *Search) begin(t trial) (*replay, error) {
	from, _ := x.symptom.span()
	start := x.lastEventBefore(from)
	if differs := t.without | set(min(t.salt, 1))<<t.from; differs != 0 {
		oldest := x.suspects[bits.Len64(uint64(differs))-1]
		start = min(start, max(oldest.Event, 1)-1)
	}
	s, err := x.run.Scratch(start, x.checked)
	if err != nil {
		return nil, err
	}
	next := sort.Search(len(x.commands), func(i int) bool { return x.commands[i].ID > s.Pos() })
	r := &replay{trial: t, search: x, s: s, commands: x.commands[next:], last: s.Pos(), sampleAt: from}
	s.SilenceChaos()
	for i := range x.suspects {
		if f := &x.suspects[i]; f.Event == 0 && err == nil {
			if err = r.reseedAt(i); err == nil && t.without.has(i) {
				_, err = s.Exec("rule " + f.Rule + " on")
			}
		}
	}
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return r, nil
}

// lastEventBefore returns the ID of the last event of the original run before the time t, or the oldest position.
func (x *Search) lastEventBefore(t clock.Time) uint64 {
	oldest := min(x.run.Oldest(), x.pos)
	return oldest + uint64(sort.Search(int(x.pos-oldest), func(i int) bool {
		e := x.run.Event(oldest + uint64(i) + 1)
		return e == nil || e.At >= t
	}))
}

// reseedAt changes the random timing if the trial does so at suspect i.
func (r *replay) reseedAt(i int) error {
	if r.salt == 0 || r.from != i {
		return nil
	}
	return r.s.Reseed(r.salt)
}

// step runs one event, issues one command or makes one observation. It reports whether the trial has ended.
func (r *replay) step() (done bool, err error) {
	if len(r.commands) > 0 && r.commands[0].At <= r.sampleAt {
		err = r.towardCommand(r.commands[0])
		return r.seen.decided, err
	}
	if moved, err := r.runEvent(r.sampleAt); moved || err != nil {
		return r.seen.decided, err
	}
	r.search.symptom.observe(r.s, nil, &r.seen)
	_, until := r.search.symptom.span()
	if r.seen.decided || r.sampleAt >= until {
		return true, nil
	}
	r.sampleAt = min(until, r.sampleAt+sampleInterval(r.search.timing))
	return false, nil
}

// runEvent runs the next event and reports true, or advances to the time until if there is none by then.
func (r *replay) runEvent(until clock.Time) (bool, error) {
	moved, err := r.s.RunToEvent(r.s.Pos()+1, until, 0)
	if moved {
		r.observe()
	}
	return moved, err
}

// observe shows the latest event to the symptom.
func (r *replay) observe() {
	e := r.s.Event(r.s.Pos())
	for i := range e.Trace {
		if e.Trace[i].Kind == raft.TraceElected {
			r.seen.electedAt = e.At
		}
	}
	r.search.symptom.observe(r.s, e, &r.seen)
}

// towardCommand runs the next event that precedes the command e, or else issues e. Several events can share the
// command's time; it lets as many of them go first as the original run did, exactly as a twin does.
func (r *replay) towardCommand(e *event.Event) error {
	if r.s.Now() < e.At-1 || r.s.Now() < e.At && r.tied == 0 {
		if moved, err := r.runEvent(e.At - 1); moved || err != nil {
			return err
		}
	}
	if tied := r.tiedWith(e); r.tied < tied || tied == 0 && (r.tied > 0 || r.s.Now() < e.At) {
		if moved, err := r.runEvent(e.At); moved || err != nil {
			r.tied++
			return err
		}
	}
	r.commands, r.last, r.tied = r.commands[1:], e.ID, 0
	return r.issue(e)
}

// tiedWith returns the number of events that the original run has at the time of the command e, just before it.
func (r *replay) tiedWith(e *event.Event) (n int) {
	for id := e.ID - 1; id > r.last; id-- {
		if before := r.search.run.Event(id); before == nil || before.At < e.At {
			break
		}
		n++
	}
	return n
}

// issue issues the command e unless the trial omits it. The replay may reject it, for example a wipe of a member whose
// crash was omitted.
func (r *replay) issue(e *event.Event) error {
	if i, ok := r.search.index[e.ID]; ok {
		if now := r.s.Event(r.s.Pos()); now != nil && leaders(now.Roles) != leaders(r.search.suspects[i].roles) {
			r.seen.otherLeader |= only(i)
		}
		if err := r.reseedAt(i); err != nil || r.without.has(i) {
			return err
		}
	}
	c, ok := Adapt(r.search.run, e, r.s.View)
	if !ok {
		return nil
	}
	before := r.s.Pos()
	err := r.s.Do(c)
	if r.s.Pos() > before {
		r.observe()
	}
	if rejected := (*errdefs.CommandError)(nil); errors.As(err, &rejected) && rejected.Reason != errdefs.InternalError {
		return nil
	}
	return err
}
