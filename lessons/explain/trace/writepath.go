package trace

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
)

// Run is the recorded history of a simulation. After a rewind it extends beyond the current position.
type Run struct {
	View  *state.View // state at the current position
	End   uint64      // ID of the last recorded event
	Event func(id uint64) *event.Event
}

// Stage is one phase of a write. Stages are numbered in the order in which a write passes through them.
type Stage uint8

// The stages.
const (
	Request       Stage = iota // the request reaches the contacted member
	Admission                  // the contacted member admits the request, rejects it or waits for a leader
	Forward                    // a follower forwards it to the leader
	Append                     // the entry is appended to the in-memory log
	Write                      // the entry is written to the WAL but not yet synced
	Sync                       // the WAL is synced
	Ack                        // the leader receives the member's acknowledgment
	Commit                     // the member learns that the entry is committed
	Apply                      // the entry is applied to the MVCC store
	Revision                   // the store reaches the new revision
	BackendCommit              // the change is committed to the bbolt backend
	Watch                      // a watcher of the key receives the event
	Response                   // the client receives the response
	NumStages
)

// Span is the execution of one Stage on one member.
type Span struct {
	From, To clock.Time
	Event    uint64     // ID of the event that completed the stage, or 0 if it is unfinished
	Rev      int64      // store revision, for Apply and Revision
	Rule     string     // ID of the rule that was applied; see event.Event.Reason
	Source   string     // citation for Rule
	sent     clock.Time // send time of the message that completed the stage
	lost     bool       // whether a message that would have completed the stage was lost
}

// Done reports whether the stage is complete.
func (s *Span) Done() bool { return s.Event != 0 }

// Duration returns the duration of the stage.
func (s *Span) Duration() clock.Time { return max(0, s.To-s.From) }

// WritePath is the trace of one write.
type WritePath struct {
	ID             api.OpID
	Title          string // operation label, such as "c1#3"
	Client         int
	Value          explain.Value // zero if the operation writes no key
	Endpoint       raft.ID       // member that the client contacted
	Leader         raft.ID       // first leader that appended the write to its log
	Index          raft.Index    // index of the write's log entry, or 0 if it has none
	Term           raft.Term
	Begin, End     clock.Time // when the client began and stopped waiting; End is now if it still waits
	State          api.OpState
	Err            string  // etcd error message, or ""
	RejectedBy     raft.ID // member that rejected the write on admission or apply, or 0
	Committed      bool    // whether the write is committed, regardless of the response
	TruncatedBy    raft.ID // first member that truncated the write's entry, or 0
	Successor      raft.ID // next leader if Leader could not commit the write, or 0
	Replaced       bool    // whether a different entry is committed at Index
	Spans          [config.MaxNodes][NumStages]Span
	CommittedAt    clock.Time             // when a leader committed the write, or 0
	MaskedSlowDisk raft.ID                // member whose slow disk did not delay the response, or 0
	Unavailable    [config.MaxNodes]Delay // per member, Down or Paused if it was in that state for most of the wait
	Path           []Leg                  // critical path, without gaps
	Bottleneck     Bottleneck
}

// Span returns the span of stage s on the given member.
func (w *WritePath) Span(id raft.ID, s Stage) *Span { return &w.Spans[id-1][s] }

// Total returns how long the client waited, or has waited so far.
func (w *WritePath) Total() clock.Time { return max(0, w.End-w.Begin) }

// OnPath reports whether stage s on the given member is on the critical path.
func (w *WritePath) OnPath(id raft.ID, s Stage) bool {
	for i := range w.Path {
		if w.Path[i].StageMember == id && w.Path[i].Stage == s {
			return true
		}
	}
	return false
}

// WritePathOf traces a write. The operation may come from an earlier view than r.View.
func WritePathOf(r *Run, o *api.Op) *WritePath {
	w := &WritePath{
		ID: o.ID, Title: o.Label(), Client: o.Client(), Value: explain.ValueOf(o), Endpoint: o.Via, Begin: o.CallTime,
		End:   r.View.At,
		Index: o.Index, Term: o.Term,
	}
	if w.Index == 0 {
		w.Term, w.Index = entryOf(r, o)
	}
	f := finder{r: r, w: w, key: o.Key()}
	for id := o.CallEvent; id <= r.End; id++ {
		e := r.Event(id)
		if e == nil || w.State != api.OpPending && e.At > w.End+settleTime {
			break
		}
		f.read(e)
		if w.State == api.OpPending {
			w.End = max(w.End, e.At)
		}
	}
	f.stillHeld()
	f.setSuccessor()
	f.path()
	f.findBottleneck()
	w.MaskedSlowDisk = f.maskedSlowDisk()
	for i := range w.Unavailable {
		w.Unavailable[i], _ = f.held(raft.ID(i+1), w.Begin, w.End, Down, Paused)
	}
	return w
}

// settleTime is how long a write is traced after its response, so that slow members are included.
const settleTime = 2 * clock.Second

// entryOf searches the history for the entry of an operation that has no index at the current position.
func entryOf(r *Run, o *api.Op) (term raft.Term, index raft.Index) {
	for id := o.CallEvent; id <= r.End; id++ {
		e := r.Event(id)
		if e == nil || e.At > o.CallTime+settleTime {
			break
		}
		if e.Op != o.ID {
			continue
		}
		if applied := e.Applied(); applied.Index > 0 {
			return applied.Term, applied.Index
		}
		for i := range e.Trace {
			if f := &e.Trace[i]; f.Kind == raft.TraceProposed {
				term, index = f.Term, f.Index
			}
		}
	}
	return term, index
}
