package explain

import (
	"sort"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/raft"
)

// Milestones records the significant events of a run and their times, so that two runs can be compared. The zero value
// is ready to use.
type Milestones struct {
	InitialMembers int // number of members at the start of the run

	entries  []entry
	first    map[milestone]int               // index into entries
	last     *event.Event                    // last event read
	to       uint64                          // current position; later milestones are ignored
	joined   [config.MaxNodes + 1]clock.Time // start time of each member added later, or 0
	writes   map[api.OpID]*write
	logged   map[raft.Index][]logged
	unsynced [config.MaxNodes + 1][]*write // writes in each member's WAL that are not yet synced
	asked    map[Value]int
	leads    int               // number of elections so far
	faults   map[milestone]int // number of occurrences of each fault
}

// milestone identifies a significant event independently of its time, so that it can be matched across runs.
type milestone struct {
	kind  Kind
	who   raft.ID
	value Value
	n     int // occurrence number, from 1; the same value may be written twice
}

type entry struct {
	milestone
	at    clock.Time
	event uint64
}

// write is a write requested by a client.
type write struct {
	value Value
	n     int
}

// logged is a write that a leader has appended to its log.
type logged struct {
	term raft.Term
	*write
}

// Read moves the milestones forward or backward to the event with ID to. It starts over if the history differs from
// that of the previous call.
func (d *Milestones) Read(history func(id uint64) *event.Event, to uint64) {
	from := uint64(1)
	if d.last != nil {
		from = d.last.ID + 1
		if history(d.last.ID) != d.last {
			*d, from = Milestones{InitialMembers: d.InitialMembers}, 1
		}
	}
	if d.first == nil {
		d.first, d.asked, d.faults = map[milestone]int{}, map[Value]int{}, map[milestone]int{}
		d.writes, d.logged = map[api.OpID]*write{}, map[raft.Index][]logged{}
	}
	d.to = to
	for id := from; id <= to; id++ {
		e := history(id)
		if e == nil {
			return
		}
		d.read(e)
		d.last = e
	}
}

// add records the milestone x unless it is already recorded. Duplicates occur because a restarted member replays its
// log.
func (d *Milestones) add(e *event.Event, x milestone) {
	if _, known := d.first[x]; !known {
		d.first[x] = len(d.entries)
		d.entries = append(d.entries, entry{x, e.At, e.ID})
	}
}

// past returns the milestones up to the current position.
func (d *Milestones) past() []entry {
	n := sort.Search(len(d.entries), func(i int) bool { return d.entries[i].event > d.to })
	return d.entries[:n]
}

// when returns the time of x and whether it has occurred by the current position.
func (d *Milestones) when(x milestone) (clock.Time, bool) {
	i, known := d.first[x]
	if !known || d.entries[i].event > d.to {
		return 0, false
	}
	return d.entries[i].at, true
}

// join records the time at which a member was first seen running.
func (d *Milestones) join(id raft.ID, at clock.Time) {
	if d.joined[id] == 0 {
		d.joined[id] = at
	}
}

// has reports whether the member existed in this run at the given time. Milestones of members that exist in only one
// run do not count as divergence.
func (d *Milestones) has(id raft.ID, at clock.Time) bool {
	return int(id) <= d.InitialMembers || d.joined[id] > 0 && d.joined[id] <= at
}

func (d *Milestones) read(e *event.Event) {
	if e.Incarnation > 0 {
		d.join(e.Member, e.At)
	}
	for i := range e.Trace {
		d.noteTrace(e, &e.Trace[i])
	}
	for i := range e.Changes {
		d.noteChange(e, &e.Changes[i])
	}
	switch e.EffectiveKind() {
	case event.UserCommand:
		d.noteRequest(e)
	case event.WALWrite:
		saved := e.WALSave()
		for i := saved.Last; i > saved.PrevIndex; i-- {
			if w := d.at(saved.Term, i); w != nil {
				d.unsynced[e.Member] = append(d.unsynced[e.Member], w)
			}
		}
	case event.FsyncDone:
		for _, w := range d.unsynced[e.Member] {
			d.add(e, milestone{Replicating, e.Member, w.value, w.n})
		}
		d.unsynced[e.Member] = nil
	case event.ClientResponse, event.ClientTimeout:
		d.noteResponse(e)
	}
	if e.DiskFailed {
		d.add(e, milestone{kind: DiskError, who: e.Member})
	}
}

func (d *Milestones) noteTrace(e *event.Event, f *raft.TraceEvent) {
	switch f.Kind {
	case raft.TraceElected:
		d.leads++
		d.add(e, milestone{kind: Elected, who: e.Member, n: d.leads})
	case raft.TraceProposed:
		if w := d.writes[e.Op]; w != nil {
			d.logged[f.Index] = append(d.logged[f.Index], logged{f.Term, w})
		}
	case raft.TraceCommit:
		for i := raft.Index(f.Aux) + 1; f.Total > 0 && i <= f.Index; i++ {
			if w := d.at(f.Term, i); w != nil {
				d.add(e, milestone{kind: Committed, value: w.value, n: w.n})
			}
		}
	}
}

// at returns the write at index i of a log whose last entry has the given term. It relies on terms never decreasing
// within a log.
func (d *Milestones) at(term raft.Term, i raft.Index) *write {
	var newest logged
	for _, l := range d.logged[i] {
		if l.term >= newest.term && l.term <= term {
			newest = l
		}
	}
	return newest.write
}

// noteChange records the faults and member starts caused by a command.
func (d *Milestones) noteChange(e *event.Event, x *fault.Change) {
	switch x.Kind {
	case fault.Killed, fault.PowerLost:
		for _, id := range x.Members {
			d.fault(e, milestone{kind: Crashed, who: id})
			if x.Kind == fault.PowerLost {
				d.unsynced[id] = nil
			}
		}
	case fault.Started:
		for _, id := range x.Members {
			if e.Err == "" {
				d.join(id, e.At)
			}
		}
	case fault.Partitioned:
		d.fault(e, milestone{kind: Partitioned})
	}
}

// noteRequest records a write requested by a client.
func (d *Milestones) noteRequest(e *event.Event) {
	asked := e.Request()
	if asked.ID == 0 || asked.Body == nil {
		return
	}
	v := ValueOf(&api.Op{Request: asked})
	if !v.IsZero() && !v.Conditional { // events do not record whether a comparison succeeded
		d.asked[v]++
		d.writes[e.Op] = &write{value: v, n: d.asked[v]}
	}
}

func (d *Milestones) fault(e *event.Event, x milestone) {
	d.faults[x]++
	x.n = d.faults[x]
	d.add(e, x)
}

func (d *Milestones) noteResponse(e *event.Event) {
	w := d.writes[e.Op]
	if w == nil {
		return
	}
	kind := WriteAcknowledged
	switch {
	case e.Kind == event.ClientTimeout, e.Err == apierr.ErrConnReset:
		kind = WriteTimedOut
	case e.Err != "":
		kind = RequestRejected
	}
	d.add(e, milestone{kind: kind, value: w.value, n: w.n})
}

// Divergence is a milestone that occurred in only one of two runs.
type Divergence struct {
	Kind        Kind // Nothing if the runs have not diverged
	Member      raft.ID
	Value       Value
	At          clock.Time
	InSecondRun bool    // whether the milestone occurred in the second run rather than the first
	Peer        raft.ID // for Elected, the other run's leader at that time
}

// FindDivergence returns the first point at which two runs diverge, as far as is known at time now. Milestones that
// occur in both runs within tolerance of each other are considered equal.
func FindDivergence(left, right *Milestones, now, tolerance clock.Time) Divergence {
	p := left.without(right, now, tolerance)
	if q := right.without(left, now, tolerance); p.Kind == Nothing || q.Kind != Nothing && q.At < p.At {
		p, p.InSecondRun = q, q.Kind != Nothing
	}
	return p
}

// without returns the first milestone of the run d that did not occur in the run other.
func (d *Milestones) without(other *Milestones, now, tolerance clock.Time) Divergence {
	past := d.past()
	for i := range past {
		x := &past[i]
		if x.at > now {
			break
		}
		until := x.at + tolerance
		if x.kind == Crashed || x.kind == Partitioned { // commands reach both runs at the same time
			until = x.at
		}
		at, also := other.when(x.milestone)
		if !other.has(x.who, x.at) || also && at >= x.at-tolerance && at <= min(until, now) {
			continue
		}
		rival := raft.None
		if x.kind == Elected {
			rival = other.leader(x.n, min(until, now))
		}
		if rival != raft.None && rival != x.who || now > until || until == x.at {
			return Divergence{Kind: x.kind, Member: x.who, Value: x.value, At: x.at, Peer: rival}
		}
	}
	return Divergence{}
}

// leader returns the winner of the n-th election, if that election had taken place by the given time.
func (d *Milestones) leader(n int, by clock.Time) raft.ID {
	for _, x := range d.past() {
		if x.kind == Elected && x.n == n && x.at <= by {
			return x.who
		}
	}
	return raft.None
}

// Comparison describes two runs at the same simulated time. Index 0 is the left run and index 1 the right.
type Comparison struct {
	Situations      [2]Situation
	Violated        [2]string // name of the violated invariant, or ""
	Unnoticed       [2]bool   // whether an invariant is violated in a way that no client can have noticed yet
	Leaderless      [2]bool   // whether the run lacks a leader that can commit; set only if one run omits faults
	Divergence      Divergence
	Lost            Situation // a write acknowledged in both runs and lost in one; zero if none
	LostInSecondRun bool      // whether Lost was lost in the right run rather than the left
}
