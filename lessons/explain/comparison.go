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

// Milestones holds what mattered in a run and when, so that two runs can be compared. The zero value is empty.
type Milestones struct {
	InitialMembers int // how many members the run began with

	deeds  []entry
	first  map[deed]int                    // where it stands in deeds
	last   *event.Event                    // that was read
	to     uint64                          // the present: what was read behind it has not happened yet
	joined [config.MaxNodes + 1]clock.Time // when a member that is no founder came to life; 0: it has not
	writes map[api.OpID]*write
	logged map[raft.Index][]logged
	behind [config.MaxNodes + 1][]*write // what a member has written and its disk has not
	asked  map[Value]int
	leads  int          // elections so far
	faults map[deed]int // how often a command took a member or a link away
}

// deed is what happened, without when: two runs have it in common or not.
type deed struct {
	kind  Kind
	who   raft.ID
	value Value
	n     int // 1 for the first of its sort, 2 for the second: the same value may be written twice
}

type entry struct {
	deed
	at    clock.Time
	event uint64
}

// write is what a client asked for.
type write struct {
	value Value
	n     int
}

// logged is a write that a leader has put into its log.
type logged struct {
	term raft.Term
	*write
}

// Read brings the milestones to an event of a history, onwards or back. Another history than before begins them anew.
func (d *Milestones) Read(history func(id uint64) *event.Event, to uint64) {
	from := uint64(1)
	if d.last != nil {
		from = d.last.ID + 1
		if history(d.last.ID) != d.last {
			*d, from = Milestones{InitialMembers: d.InitialMembers}, 1
		}
	}
	if d.first == nil {
		d.first, d.asked, d.faults = map[deed]int{}, map[Value]int{}, map[deed]int{}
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

// add notes what happened, once: after a restart much is done again.
func (d *Milestones) add(e *event.Event, x deed) {
	if _, known := d.first[x]; !known {
		d.first[x] = len(d.deeds)
		d.deeds = append(d.deeds, entry{x, e.At, e.ID})
	}
}

// past is what has happened by the present.
func (d *Milestones) past() []entry {
	n := sort.Search(len(d.deeds), func(i int) bool { return d.deeds[i].event > d.to })
	return d.deeds[:n]
}

// when is the time at which something happened, if it has by the present.
func (d *Milestones) when(x deed) (clock.Time, bool) {
	i, known := d.first[x]
	if !known || d.deeds[i].event > d.to {
		return 0, false
	}
	return d.deeds[i].at, true
}

// join notes that a member is alive.
func (d *Milestones) join(id raft.ID, at clock.Time) {
	if d.joined[id] == 0 {
		d.joined[id] = at
	}
}

// has says whether the run had a member at a time: what others do elsewhere is no difference, also when it gets a
// member of that name later.
func (d *Milestones) has(id raft.ID, at clock.Time) bool {
	return int(id) <= d.InitialMembers || d.joined[id] > 0 && d.joined[id] <= at
}

func (d *Milestones) read(e *event.Event) {
	if e.Incarnation > 0 {
		d.join(e.Member, e.At)
	}
	for i := range e.Trace {
		d.fact(e, &e.Trace[i])
	}
	for i := range e.Changes {
		d.intervened(e, &e.Changes[i])
	}
	switch e.EffectiveKind() {
	case event.UserCommand:
		d.asks(e)
	case event.WALWrite:
		saved := e.WALSave()
		for i := saved.Last; i > saved.PrevIndex; i-- {
			if w := d.at(saved.Term, i); w != nil {
				d.behind[e.Member] = append(d.behind[e.Member], w)
			}
		}
	case event.FsyncDone:
		for _, w := range d.behind[e.Member] {
			d.add(e, deed{Replicating, e.Member, w.value, w.n})
		}
		d.behind[e.Member] = nil
	case event.ClientResponse, event.ClientTimeout:
		d.answer(e)
	}
	if e.DiskFailed {
		d.add(e, deed{kind: DiskError, who: e.Member})
	}
}

func (d *Milestones) fact(e *event.Event, f *raft.TraceEvent) {
	switch f.Kind {
	case raft.TraceElected:
		d.leads++
		d.add(e, deed{kind: Elected, who: e.Member, n: d.leads})
	case raft.TraceProposed:
		if w := d.writes[e.Op]; w != nil {
			d.logged[f.Index] = append(d.logged[f.Index], logged{f.Term, w})
		}
	case raft.TraceCommit:
		for i := raft.Index(f.Old) + 1; f.Of > 0 && i <= f.Index; i++ {
			if w := d.at(f.Term, i); w != nil {
				d.add(e, deed{kind: Committed, value: w.value, n: w.n})
			}
		}
	}
}

// at is the write that stands at an index of a log which ends in a term: no log has an older entry behind a newer one.
func (d *Milestones) at(term raft.Term, i raft.Index) *write {
	var newest logged
	for _, l := range d.logged[i] {
		if l.term >= newest.term && l.term <= term {
			newest = l
		}
	}
	return newest.write
}

// intervened notes the members that a command takes away or starts.
func (d *Milestones) intervened(e *event.Event, x *fault.Change) {
	switch x.Kind {
	case fault.Killed, fault.PowerLost:
		for _, id := range x.Members {
			d.fault(e, deed{kind: Crashed, who: id})
			if x.Kind == fault.PowerLost {
				d.behind[id] = nil
			}
		}
	case fault.Started:
		for _, id := range x.Members {
			if e.Err == "" {
				d.join(id, e.At)
			}
		}
	case fault.Partitioned:
		d.fault(e, deed{kind: Partitioned})
	}
}

// asks notes a write that a client asks for.
func (d *Milestones) asks(e *event.Event) {
	asked := e.Request()
	if asked.ID == 0 || asked.Body == nil {
		return
	}
	v := ValueOf(&api.Op{Request: asked})
	if !v.IsZero() && !v.If { // no event says whether a condition held
		d.asked[v]++
		d.writes[e.Op] = &write{value: v, n: d.asked[v]}
	}
}

func (d *Milestones) fault(e *event.Event, x deed) {
	d.faults[x]++
	x.n = d.faults[x]
	d.add(e, x)
}

func (d *Milestones) answer(e *event.Event) {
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
	d.add(e, deed{kind: kind, value: w.value, n: w.n})
}

// Divergence is where two runs part: something happened in one of them and not in the other.
type Divergence struct {
	Kind  Kind // Nothing: they have not parted
	Who   raft.ID
	Value Value
	At    clock.Time
	Right bool    // it happened in the second run
	Other raft.ID // of Elected: the leader of the other run by then
}

// FindDivergence finds where two runs part, as far as that can be said at a time. What the other run does too, only a little
// earlier or later, is no difference: patience is how much that may be.
func FindDivergence(left, right *Milestones, now, patience clock.Time) Divergence {
	p := left.without(right, now, patience)
	if q := right.without(left, now, patience); p.Kind == Nothing || q.Kind != Nothing && q.At < p.At {
		p, p.Right = q, q.Kind != Nothing
	}
	return p
}

// without is the first thing that the other run does not do as well.
func (d *Milestones) without(other *Milestones, now, patience clock.Time) Divergence {
	past := d.past()
	for i := range past {
		x := &past[i]
		if x.at > now {
			break
		}
		until := x.at + patience
		if x.kind == Crashed || x.kind == Partitioned { // commands reach both at the same time
			until = x.at
		}
		at, also := other.when(x.deed)
		if !other.has(x.who, x.at) || also && at >= x.at-patience && at <= min(until, now) {
			continue
		}
		rival := raft.None
		if x.kind == Elected {
			rival = other.leader(x.n, min(until, now))
		}
		if rival != raft.None && rival != x.who || now > until || until == x.at {
			return Divergence{Kind: x.kind, Who: x.who, Value: x.value, At: x.at, Other: rival}
		}
	}
	return Divergence{}
}

// leader returns the winner of the n-th election, if there was one by then.
func (d *Milestones) leader(n int, by clock.Time) raft.ID {
	for _, x := range d.past() {
		if x.kind == Elected && x.n == n && x.at <= by {
			return x.who
		}
	}
	return raft.None
}

// Comparison is what two runs are about at the same time: the left one and the right one.
type Comparison struct {
	Situations [2]Situation
	Violated   [2]string // the promise that is broken, by its name, or nothing
	Divergence Divergence
	Lost       Situation // a write that is done in both and gone in one; Nothing: there is none
	InRight    bool      // it is gone in the right one
}
