package trace

import (
	"bytes"
	"slices"
	"sort"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/state"
	"etcdscope/mvcc"
)

// Chart is the requests of all clients on one axis, with the faults.
type Chart struct {
	Bars   []Bar // in the order of their calls
	Faults []Fault
}

// Bar is a request, from its call to its answer.
type Bar struct {
	Op      *api.Op
	Verdict Verdict
	Newer   *api.Op // what the verdict is about: another write, or a read that brought a newer value
}

// Fault is a change that disturbed members, links or disks, or repaired them.
type Fault struct {
	At    clock.Time
	Event uint64
	Kind  fault.Kind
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
	ops    []*api.Op // the operations from which bars was made
	bars   []Bar
	faults []Fault
	next   uint64       // the first event that was not read for faults
	last   *event.Event // the one before it
}

// Chart lists what the present knows of requests, and the faults since shortly before the first of them.
func (c *ChartBuilder) Chart(r *Run, pos uint64) Chart {
	c.read(r, pos)
	if !slices.Equal(c.ops, r.View.Ops) { // classifying takes quadratic time
		c.ops, c.bars = slices.Clone(r.View.Ops), nil
		for _, o := range c.ops {
			if Charted(o) {
				b := Bar{Op: o}
				b.Verdict, b.Newer = judge(r.View, o)
				c.bars = append(c.bars, b)
			}
		}
	}
	out := Chart{Bars: c.bars}
	if len(out.Bars) == 0 {
		return out
	}
	first := out.Bars[0].Op.Called
	past := c.faults[:sort.Search(len(c.faults), func(i int) bool { return c.faults[i].Event > pos })]
	for i := range past {
		if past[i].At >= first-settles { // what broke just before matters too
			out.Faults = past[i:]
			break
		}
	}
	return out
}

// Charted says whether an operation reads or writes keys for a client.
func Charted(o *api.Op) bool {
	return o.KVOp() != (mvcc.Op{}) && o.Parent == 0 && !o.Login
}

// read goes on with the events where it stopped, unless the past is another one now.
func (c *ChartBuilder) read(r *Run, pos uint64) {
	if c.next == 0 || c.last != nil && r.Event(c.last.ID) != c.last {
		*c = ChartBuilder{next: 1, faults: c.faults[:0:0]}
	}
	for ; c.next <= pos; c.next++ {
		e := r.Event(c.next)
		if e == nil { // it is forgotten
			continue
		}
		c.last = e
		i := slices.IndexFunc(e.Changes, func(x fault.Change) bool { return x.Kind.AffectsRequests() })
		if i >= 0 { // of several that one command brought, one says enough
			c.faults = append(c.faults, Fault{e.At, e.ID, e.Changes[i].Kind, e.Command().Text})
		}
	}
}

// Classify is the verdict on one request.
func Classify(v *state.View, o *api.Op) Verdict {
	verdict, _ := judge(v, o)
	return verdict
}

// judge compares a read with whatever else is known of its key.
func judge(v *state.View, o *api.Op) (Verdict, *api.Op) {
	if changes(o) && version(o) > 0 {
		return tied(v, o)
	}
	if o.State != api.OpDone || !o.ReadsLatest() {
		return Unclassified, nil
	}
	var beside *api.Op
	for _, w := range v.Ops {
		if w == o || !Charted(w) || !knows(w, o.Key()) || found(o, w) {
			continue
		}
		switch {
		case w.State == api.OpDone && w.Precedes(o):
			return missed(o), w
		case changes(w) && w.CallEvent < o.ReturnEvent && !w.Precedes(o):
			beside = w
		}
	}
	if beside != nil {
		return ConcurrentRead, beside
	}
	return Fresh, nil
}

// knows says whether an operation writes a key or reads its newest value.
func knows(o *api.Op, key []byte) bool {
	return o.MutationOf(key) != mvcc.Op{} || o.ReadsLatest() && bytes.Equal(o.Key(), key)
}

// tied finds a write of the same key that was under way at the same time, and has an answer too.
func tied(v *state.View, o *api.Op) (Verdict, *api.Op) {
	for _, w := range v.Ops {
		beside := w.CallEvent < o.ReturnEvent && o.CallEvent < w.ReturnEvent
		if w != o && Charted(w) && beside && changes(w) && version(w) > 0 && (meet(w, o) || meet(o, w)) {
			return ConcurrentWrite, w
		}
	}
	return Unclassified, nil
}

// meet says whether an operation writes a key that another one writes, too, or with which its range begins.
func meet(o, other *api.Op) bool {
	for w := range other.Mutations() {
		if w.Put != nil && o.MutationOf(w.Put.Key) != (mvcc.Op{}) || w.Delete != nil && o.MutationOf(w.Delete.Key) != (mvcc.Op{}) {
			return true
		}
	}
	return false
}

// found says whether a read knew of what another operation did or found: its answer has the revision of all data.
func found(o, w *api.Op) bool {
	if w.Rev != 0 || w.State == api.OpFailed {
		return version(w) <= o.Rev
	}
	put := w.MutationOf(o.Key()).Put
	return put != nil && !put.IgnoreValue && len(o.KVs) == 1 && bytes.Equal(o.KVs[0].Value, put.Value)
}

// missed says why a read may have missed what was done before it was asked for.
func missed(o *api.Op) Verdict {
	switch {
	case o.Mode() == api.Local:
		return StaleSerializable
	case o.LeaseRead:
		return StaleLeaseRead
	}
	return NotLinearizable
}

// changes says whether an operation may have changed keys: one that was refused did not.
func changes(o *api.Op) bool {
	for range o.Mutations() {
		return o.State != api.OpFailed
	}
	return false
}

// version is the revision that an operation gave its key or found there; 0 is not known.
func version(o *api.Op) int64 {
	switch {
	case o.ReadsLatest() && len(o.KVs) == 1:
		return o.KVs[0].ModRevision
	case changes(o) && o.State == api.OpDone:
		return o.Rev
	}
	return 0
}
