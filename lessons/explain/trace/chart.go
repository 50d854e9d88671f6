package trace

import (
	"bytes"
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/mvcc"
)

// Chart is the requests of all clients on one axis, with the faults.
type Chart struct {
	Bars   []Bar // in the order of their calls
	Faults []Fault
}

// Bar is a request, from its call to its answer.
type Bar struct {
	Op      *event.Op
	Verdict Verdict
	Newer   *event.Op // what the verdict is about: another write, or a read that brought a newer value
}

// Fault is a change that disturbed members, links or disks, or repaired them.
type Fault struct {
	At    clock.Time
	Event uint64
	Kind  event.ChangeKind
	Text  string // the command that brought it
}

// Verdict says whether a read brought the newest value, and if not, why that may be so.
type Verdict uint8

// The verdicts.
const (
	Unclassified      Verdict = iota // it is no read of one key, or it has no answer
	ConcurrentWrite                  // it is a write, and Newer was under way at the same time: their revisions have an order
	Fresh                            // nothing newer was there
	ConcurrentRead                   // Newer was under way at the same time: either value is right
	StaleSerializable                // Newer was done before, but only one member was asked: it may be behind
	StaleLeaseRead                   // likewise, but the leader trusted its lease
	NotLinearizable                  // Newer was done before, and the read had to see it
	NumVerdicts
)

// ChartBuilder draws up charts, one after the other. The zero value is ready.
type ChartBuilder struct {
	faults []Fault
	next   uint64       // the first event that was not read for faults
	last   *event.Event // the one before it
}

// Chart lists what the present knows of requests, and the faults since shortly before the first of them.
func (c *ChartBuilder) Chart(r *Run, pos uint64) Chart {
	c.read(r, pos)
	var out Chart
	for _, o := range r.View.Ops {
		if Charted(o) {
			b := Bar{Op: o}
			b.Verdict, b.Newer = judge(r.View, o)
			out.Bars = append(out.Bars, b)
		}
	}
	if len(out.Bars) == 0 {
		return out
	}
	first := out.Bars[0].Op.Called
	for i := range c.faults {
		if c.faults[i].At >= first-settles { // what broke just before matters too
			out.Faults = c.faults[i:]
			break
		}
	}
	return out
}

// Charted says whether an operation reads or writes keys for a client.
func Charted(o *event.Op) bool {
	return o.Does() != (mvcc.Op{}) && o.Part == 0 && !o.Login
}

// read goes on with the events where it stopped, unless the past is another one now.
func (c *ChartBuilder) read(r *Run, pos uint64) {
	if c.next == 0 || c.next > pos+1 || c.last != nil && r.Event(c.last.ID) != c.last {
		*c = ChartBuilder{next: 1, faults: c.faults[:0:0]}
	}
	for ; c.next <= pos; c.next++ {
		e := r.Event(c.next)
		if e == nil { // it is forgotten
			continue
		}
		c.last = e
		i := slices.IndexFunc(e.Changes, func(x event.Change) bool { return x.Kind.Disturbs() })
		if i >= 0 { // of several that one command brought, one says enough
			c.faults = append(c.faults, Fault{e.At, e.ID, e.Changes[i].Kind, e.Command().Text})
		}
	}
}

// Classify is the verdict on one request.
func Classify(v *event.View, o *event.Op) Verdict {
	verdict, _ := judge(v, o)
	return verdict
}

// judge compares a read with whatever else is known of its key.
func judge(v *event.View, o *event.Op) (Verdict, *event.Op) {
	if changes(o) && version(o) > 0 {
		return tied(v, o)
	}
	if o.State != event.OpDone || !o.ReadsNewest() {
		return Unclassified, nil
	}
	var beside *event.Op
	for _, w := range v.Ops {
		if w == o || !Charted(w) || !knows(w, o.Key()) || found(o, w) {
			continue
		}
		switch {
		case w.State == event.OpDone && w.Precedes(o):
			return missed(o), w
		case changes(w) && w.Asked < o.Ended && !w.Precedes(o):
			beside = w
		}
	}
	if beside != nil {
		return ConcurrentRead, beside
	}
	return Fresh, nil
}

// knows says whether an operation writes a key or reads its newest value.
func knows(o *event.Op, key []byte) bool {
	return o.WriteTo(key) != mvcc.Op{} || o.ReadsNewest() && bytes.Equal(o.Key(), key)
}

// tied finds a write of the same key that was under way at the same time, and has an answer too.
func tied(v *event.View, o *event.Op) (Verdict, *event.Op) {
	for _, w := range v.Ops {
		beside := w.Asked < o.Ended && o.Asked < w.Ended
		if w != o && Charted(w) && beside && changes(w) && version(w) > 0 && (meet(w, o) || meet(o, w)) {
			return ConcurrentWrite, w
		}
	}
	return Unclassified, nil
}

// meet says whether an operation writes a key that another one writes, too, or with which its range begins.
func meet(o, other *event.Op) bool {
	for w := range other.KeyWrites() {
		if w.Put != nil && o.WriteTo(w.Put.Key) != (mvcc.Op{}) || w.Delete != nil && o.WriteTo(w.Delete.Key) != (mvcc.Op{}) {
			return true
		}
	}
	return false
}

// found says whether a read knew of what another operation did or found: its answer has the revision of all data.
func found(o, w *event.Op) bool {
	if w.Rev != 0 || w.State == event.OpFailed {
		return version(w) <= o.Rev
	}
	put := w.WriteTo(o.Key()).Put
	return put != nil && !put.IgnoreValue && len(o.KVs) == 1 && bytes.Equal(o.KVs[0].Value, put.Value)
}

// missed says why a read may have missed what was done before it was asked for.
func missed(o *event.Op) Verdict {
	switch {
	case o.Way() == event.Alone:
		return StaleSerializable
	case o.ByLease:
		return StaleLeaseRead
	}
	return NotLinearizable
}

// changes says whether an operation may have changed keys: one that was refused did not.
func changes(o *event.Op) bool {
	for range o.KeyWrites() {
		return o.State != event.OpFailed
	}
	return false
}

// version is the revision that an operation gave its key or found there; 0 is not known.
func version(o *event.Op) int64 {
	switch {
	case o.ReadsNewest() && len(o.KVs) == 1:
		return o.KVs[0].ModRevision
	case changes(o) && o.State == event.OpDone:
		return o.Rev
	}
	return 0
}
