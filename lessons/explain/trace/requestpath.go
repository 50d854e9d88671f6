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

// Run is a run as far as it is recorded. After going back in time it reaches beyond the present.
type Run struct {
	View  *state.View // the present
	End   uint64      // the last recorded event
	Event func(id uint64) *event.Event
}

// Stage is a layer that a write goes through, in the order of its way.
type Stage uint8

// The stages.
const (
	Request       Stage = iota // the request reaches the member that its client asks
	Admission                  // that member lets it in: it may refuse it, or know no leader
	Forward                    // a follower passes it on to the leader
	Append                     // it is in the member's log, in memory
	Write                      // in the member's WAL, not yet on disk
	Sync                       // on disk
	Ack                        // the leader knows that
	Commit                     // the member knows that a majority has it
	Apply                      // the member's data has changed
	Revision                   // and has this revision now
	BackendCommit              // the change is in the db file
	Watch                      // a client that watches the key knows
	Response                   // the client that asked knows
	NumStages
)

// Span is a stage at one member.
type Span struct {
	From, To clock.Time
	Event    uint64     // which ended it; 0: it has not come to that
	Rev      int64      // of Apply and Revision
	Rule     string     // that was followed, as Event.Reason has it
	Source   string     // where that rule is written
	sent     clock.Time // when the message left that brought it
	lost     bool       // a message that should have brought it was lost
}

// Done says whether the stage is over.
func (s *Span) Done() bool { return s.Event != 0 }

// Took is how long the stage lasted.
func (s *Span) Took() clock.Time { return max(0, s.To-s.From) }

// WritePath is what became of one write.
type WritePath struct {
	ID          api.OpID
	Title       string // c1#3
	Client      int
	Value       explain.Value // what it writes; zero for one that writes no key
	Via         raft.ID       // the member that was asked
	Leader      raft.ID       // the first that put it into its log
	Index       raft.Index    // of its entry; 0: it has none
	Term        raft.Term
	Begin, End  clock.Time // of the client's wait, as far as it is known
	State       api.OpState
	Err         string  // in etcd's words
	RejectedBy  raft.ID // the member that refused it, at the gate or when it was applied; 0: none
	Committed   bool    // it will stay, whatever the client heard
	TruncatedBy raft.ID // the first member that dropped it from its log; 0: none
	Successor   raft.ID // the next leader, if Leader could not commit it; 0: none
	Replaced    bool    // another entry is committed in its place: it will never take effect
	Spans       [config.MaxNodes][NumStages]Span
	CommittedAt clock.Time             // when a leader found it committed; 0: not yet
	Spared      raft.ID                // a member whose slow disk did not delay the answer; 0: none
	Held        [config.MaxNodes]Delay // Down or Paused: what a member was for most of the client's wait
	Path        []Leg                  // what the answer waited for, without a gap
	Slow        Bottleneck
}

// Span is a stage at a member.
func (w *WritePath) Span(id raft.ID, s Stage) *Span { return &w.Spans[id-1][s] }

// Total is how long the client waited, or has waited so far.
func (w *WritePath) Total() clock.Time { return max(0, w.End-w.Begin) }

// OnPath says whether the answer waited for a stage of a member.
func (w *WritePath) OnPath(id raft.ID, s Stage) bool {
	for i := range w.Path {
		if w.Path[i].Member == id && w.Path[i].Stage == s {
			return true
		}
	}
	return false
}

// Follow reads the way of a write. Its operation may be one of an earlier view.
func Follow(r *Run, o *api.Op) *WritePath {
	w := &WritePath{
		ID: o.ID, Title: o.Label(), Client: o.Client(), Value: explain.ValueOf(o), Via: o.Via, Begin: o.Called,
		End:   r.View.At,
		Index: o.Index, Term: o.Term,
	}
	if w.Index == 0 {
		w.Term, w.Index = entryOf(r, o)
	}
	f := finder{r: r, w: w, key: o.Key()}
	for id := o.CallEvent; id <= r.End; id++ {
		e := r.Event(id)
		if e == nil || w.State != api.OpPending && e.At > w.End+settles {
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
	f.blame()
	w.Spared = f.spared()
	for i := range w.Held {
		w.Held[i], _ = f.held(raft.ID(i+1), w.Begin, w.End, Down, Paused)
	}
	return w
}

// settles is for how long a way is followed behind the answer, so that slow members are seen too.
const settles = 2 * clock.Second

// entryOf finds the entry of an operation that the present does not know yet.
func entryOf(r *Run, o *api.Op) (term raft.Term, index raft.Index) {
	for id := o.CallEvent; id <= r.End; id++ {
		e := r.Event(id)
		if e == nil || e.At > o.Called+settles {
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
