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

// Chart is a timeline of all clients' requests and of the faults that affected them.
type Chart struct {
	Bars   []Bar // ordered by call time
	Faults []Fault
}

// Bar is one request in a Chart, from its call to its response.
type Bar struct {
	Op      *api.Op
	Verdict Verdict
	Newer   *api.Op // the write, or read of a newer value, that Verdict refers to
}

// Fault is the injection or repair of a member, network or disk fault.
type Fault struct {
	At    clock.Time
	Event uint64
	Kind  fault.Kind
	Text  string // text of the command
}

// Verdict classifies a request by how it is ordered relative to other requests for the same key.
type Verdict uint8

// The verdicts.
const (
	Unclassified      Verdict = iota // neither a completed single-key read nor a concurrent write
	ConcurrentWrite                  // a write that overlaps the write Newer; their revisions order them
	Fresh                            // the read returned the latest value
	ConcurrentRead                   // the read overlaps Newer, so either value is linearizable
	StaleSerializable                // Newer completed first, but a serializable read may be stale
	StaleLeaseRead                   // Newer completed first, but the leader served a lease-based read
	NotLinearizable                  // Newer completed first, and the read should have observed it
	NumVerdicts
)

// ChartBuilder builds successive charts incrementally. The zero value is ready to use.
type ChartBuilder struct {
	ops     []*api.Op // operations from which bars was computed
	bars    []Bar
	faults  []Fault
	scanned uint64         // ID up to which events were scanned for faults
	last    *event.Event   // last event scanned
	marks   []*event.Event // every markInterval-th scanned event, from which a scan can resume
}

// Chart returns the requests in r.View and the faults from shortly before the first request up to the event pos.
func (c *ChartBuilder) Chart(r *Run, pos uint64) Chart {
	c.Scan(r, pos, pos)
	if !slices.Equal(c.ops, r.View.Ops) { // classifying takes quadratic time
		c.ops, c.bars = slices.Clone(r.View.Ops), nil
		for _, o := range c.ops {
			if InChart(o) {
				b := Bar{Op: o}
				b.Verdict, b.Newer = classify(r.View, o)
				c.bars = append(c.bars, b)
			}
		}
	}
	out := Chart{Bars: c.bars}
	if len(out.Bars) == 0 {
		return out
	}
	first := out.Bars[0].Op.CallTime
	past := c.faultsUpTo(pos)
	for i := range past {
		if past[i].At >= first-settleTime { // include faults just before the first request
			out.Faults = past[i:]
			break
		}
	}
	return out
}

// InChart reports whether o is a client's key-value request, and so appears in a Chart.
func InChart(o *api.Op) bool {
	return o.KVOp() != (mvcc.Op{}) && o.Parent == 0 && !o.Login
}

// markInterval is the number of events between the points from which scanning can resume.
const markInterval = 4096

// Scan searches at most n new events, up to the event pos, for faults, so that a later call of Chart has less to do. If
// the history has changed, Scan resumes from the last saved scan position that is still in the history.
func (c *ChartBuilder) Scan(r *Run, pos, n uint64) {
	for c.last != nil && r.Event(c.last.ID) != c.last {
		c.last, c.scanned = nil, 0
		if i := len(c.marks) - 1; i >= 0 {
			c.last, c.scanned, c.marks = c.marks[i], c.marks[i].ID, c.marks[:i]
		}
		c.faults = slices.Clip(c.faultsUpTo(c.scanned))
	}
	for ; c.scanned < pos && n > 0; c.scanned++ {
		e := r.Event(c.scanned + 1)
		if e == nil { // no longer in the history
			continue
		}
		if c.last != nil && c.last.ID%markInterval == 0 {
			c.marks = append(slices.DeleteFunc(c.marks, func(m *event.Event) bool { return r.Event(m.ID) == nil }), c.last)
		}
		c.last, n = e, n-1
		i := slices.IndexFunc(e.Changes, func(x fault.Change) bool { return x.Kind.AffectsRequests() })
		if i >= 0 { // one fault per command is enough
			c.faults = append(c.faults, Fault{e.At, e.ID, e.Changes[i].Kind, e.Command().Text})
		}
	}
}

func (c *ChartBuilder) faultsUpTo(pos uint64) []Fault {
	return c.faults[:sort.Search(len(c.faults), func(i int) bool { return c.faults[i].Event > pos })]
}

// Classify returns the verdict on one request.
func Classify(v *state.View, o *api.Op) Verdict {
	verdict, _ := classify(v, o)
	return verdict
}

// classify compares o with the other operations on its key. It returns the verdict and the operation that it refers to.
func classify(v *state.View, o *api.Op) (Verdict, *api.Op) {
	if mayMutate(o) && version(o) > 0 {
		return concurrentWrite(v, o)
	}
	if o.State != api.OpDone || !o.ReadsLatest() {
		return Unclassified, nil
	}
	var beside *api.Op
	for _, w := range v.Ops {
		if w == o || !InChart(w) || !touches(w, o.Key()) || observed(o, w) {
			continue
		}
		switch {
		case w.State == api.OpDone && w.Precedes(o):
			return missed(o), w
		case mayMutate(w) && w.CallEvent < o.ReturnEvent && !w.Precedes(o):
			beside = w
		}
	}
	if beside != nil {
		return ConcurrentRead, beside
	}
	return Fresh, nil
}

// touches reports whether o writes key or reads its latest value.
func touches(o *api.Op, key []byte) bool {
	return o.MutationOf(key) != mvcc.Op{} || o.ReadsLatest() && bytes.Equal(o.Key(), key)
}

// concurrentWrite finds a completed write to the same key that overlaps o in time.
func concurrentWrite(v *state.View, o *api.Op) (Verdict, *api.Op) {
	for _, w := range v.Ops {
		beside := w.CallEvent < o.ReturnEvent && o.CallEvent < w.ReturnEvent
		if w != o && InChart(w) && beside && mayMutate(w) && version(w) > 0 && (sharesKey(w, o) || sharesKey(o, w)) {
			return ConcurrentWrite, w
		}
	}
	return Unclassified, nil
}

// sharesKey reports whether the operation o writes a key that the operation other also puts, or that is the first key
// of a range that other deletes.
func sharesKey(o, other *api.Op) bool {
	for w := range other.Mutations() {
		if w.Put != nil && o.MutationOf(w.Put.Key) != (mvcc.Op{}) ||
			w.Delete != nil && o.MutationOf(w.Delete.Key) != (mvcc.Op{}) {
			return true
		}
	}
	return false
}

// observed reports whether the read o reflects the result of w. It relies on the store revision in the response.
func observed(o, w *api.Op) bool {
	if w.Rev != 0 || w.State == api.OpFailed {
		return version(w) <= o.Rev
	}
	put := w.MutationOf(o.Key()).Put
	return put != nil && !put.IgnoreValue && len(o.KVs) == 1 && bytes.Equal(o.KVs[0].Value, put.Value)
}

// missed returns the verdict on a read that missed a write which completed before the read was called.
func missed(o *api.Op) Verdict {
	switch {
	case o.Mode() == api.Local:
		return StaleSerializable
	case o.LeaseRead:
		return StaleLeaseRead
	}
	return NotLinearizable
}

// mayMutate reports whether o may have changed keys. A rejected operation has not.
func mayMutate(o *api.Op) bool {
	for range o.Mutations() {
		return o.State != api.OpFailed
	}
	return false
}

// version returns the revision that o wrote or read for its key, or 0 if it is unknown.
func version(o *api.Op) int64 {
	switch {
	case o.ReadsLatest() && len(o.KVs) == 1:
		return o.KVs[0].ModRevision
	case mayMutate(o) && o.State == api.OpDone:
		return o.Rev
	}
	return 0
}
