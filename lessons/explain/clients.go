package explain

import (
	"slices"
	"strings"

	"etcdscope/cluster/event"
	"etcdscope/raft"
)

// answer notes what a client was told, or that it stopped waiting.
func (r *Reader) answer(s *Instant, e *event.Event) {
	o := find(s.View, e.Op)
	if o == nil || o.Part != 0 || o.State == event.OpPending || o.Returned != e.At { // it asked again after this answer
		return
	}
	m := Situation{Client: o.Client(), Who: o.Via, Value: ValueOf(o), Index: o.Index, Term: o.Term}
	switch {
	case o.Kind() == event.ClientGet:
		r.hasRead(s, o, &m)
	case o.Txn != nil && o.Txn.Unmet != nil:
		m.Kind, m.Value = CompareFailed, Value{Key: string(o.Txn.Unmet.Compare.Key)}
	case o.Way() == event.ByChange && o.State == event.OpFailed:
		m.Kind, m.Who = declined(o)
	case m.Value.IsZero():
	case o.State == event.OpDone:
		m.Kind = WriteAcknowledged
	case o.Err == event.ErrNotOwner:
		m.Kind = Fenced
	case o.State == event.OpFailed:
		m.Kind = RequestRejected
	default:
		m.Kind, m.Disconnected = WriteTimedOut, o.Err == event.ErrReset
	}
	if (m.Kind == WriteTimedOut || m.Kind == ReadTimedOut) && o.By.Outside() {
		m.Err, _, _ = strings.Cut(o.Err, ",")
	}
	if m.Kind != Nothing {
		r.note(e, m)
	}
}

// declined says which change of the members etcd did not make, because it could cost the cluster its majority.
func declined(o *event.Op) (Kind, raft.ID) {
	few := o.Err == event.ErrNotEnough.Error() || o.Err == event.ErrUnhealthy.Error()
	switch b := o.Body.(type) {
	case *event.MemberPromote:
		if o.Err == event.ErrLearnerNotReady.Error() {
			return LearnerNotReady, b.ID
		}
	case *event.MemberAdd:
		if few {
			return AddRejected, b.ID
		}
	case *event.MemberRemove:
		if few {
			return RemoveRejected, b.ID
		}
	}
	return Nothing, raft.None
}

// hasRead says what became of a read.
func (r *Reader) hasRead(s *Instant, o *event.Op, m *Situation) {
	rev := int(o.Does().Range.Options.Rev)
	m.Value = Value{Key: string(o.Key())}
	switch {
	case o.Unanswered():
		m.Kind = ReadTimedOut
	case o.Err == event.ErrCompacted:
		m.Kind, m.N = ReadCompacted, rev
	case o.ReadsPast():
		m.Kind, m.N, m.Value = HistoricalRead, rev, found(o)
	case o.ReadsNewest() && o.State == event.OpDone:
		m.Kind, m.Value = r.fresh(s, o), found(o)
	}
}

// found is what a read of one key brought.
func found(o *event.Op) Value {
	if len(o.KVs) == 0 {
		return Value{Key: string(o.Key()), None: true}
	}
	return Value{Key: string(o.Key()), Value: string(o.KVs[0].Value)}
}

// find is an operation of the view, or nil.
func find(v *event.View, id event.OpID) *event.Op {
	i, ok := slices.BinarySearchFunc(v.Ops, id, func(o *event.Op, id event.OpID) int { return int(o.ID) - int(id) })
	if !ok {
		return nil
	}
	return v.Ops[i]
}

// fresh says whether a read brought what was the newest value when it was asked for.
func (r *Reader) fresh(s *Instant, o *event.Op) Kind {
	w := newer(s.View, o)
	switch {
	case w != nil && w.Precedes(o):
		return StaleRead
	case o.Way() == event.Alone || o.ByLease:
		return LocalRead
	case w != nil:
		return ConcurrentRead
	}
	return FreshRead
}

// unseen says whether a write is later than what a read brought. A restore counts the revisions anew, so those of the
// writes before it say nothing.
func unseen(v *event.View, write, read *event.Op) bool {
	return write.Rev > read.Rev && (write.Ended > v.Restore) == (read.Ended > v.Restore)
}

// newer is the first write of a key that a read did not see although it was done before the read was; nil is none.
func newer(v *event.View, read *event.Op) *event.Op {
	for _, w := range v.Ops {
		done := w.State == event.OpDone && w.Ended < read.Ended && unseen(v, w, read)
		if done && !ValueTo(w, read.Key()).IsZero() {
			return w
		}
	}
	return nil
}

// seen notes that a watching client got a change, or that there is none for it any more.
func (r *Reader) seen(s *Instant, e *event.Event) {
	o := find(s.View, e.Op)
	if o == nil || o.Part != 0 {
		return
	}
	if e.Err == event.ErrCompacted {
		r.note(e, Situation{Kind: WatchCompacted, Client: o.Client(), Value: Value{Key: string(o.Key())}, N: int(o.Compacted)})
		return
	}
	if v, ok := change(o, e.Told().Rev); ok {
		r.note(e, Situation{Kind: WatchEvent, Client: o.Client(), Value: v})
	}
}

// change is the newest change up to a revision that a watch has brought.
func change(o *event.Op, rev int64) (Value, bool) {
	for _, x := range slices.Backward(o.Seen) {
		if x.KV.ModRevision <= rev {
			return Value{Key: string(x.KV.Key), Value: string(x.KV.Value), Gone: x.Delete}, true
		}
	}
	return Value{}, false
}

// intervened notes what a command did to the world.
func (r *Reader) intervened(e *event.Event, x *event.Change) {
	switch x.Kind {
	case event.Killed:
		r.befell(e, x, Crashed)
	case event.PowerLost:
		r.befell(e, x, PowerLost)
	case event.Paused:
		r.befell(e, x, Paused)
	case event.Started:
		r.back(e, x)
	case event.Restored:
		r.note(e, Situation{Kind: Restored, N: int(x.Rev)})
	case event.ClientPaused:
		r.note(e, Situation{Kind: ClientPaused, Client: x.Client})
	case event.ClientResumed:
		r.note(e, Situation{Kind: ClientResumed, Client: x.Client})
	case event.Parted: // whether that is so still is seen when it is told
		r.note(e, Situation{Kind: Partitioned})
	case event.Mended:
		r.note(e, Situation{Kind: Healed})
	}
}

// befell notes what happened to members.
func (r *Reader) befell(e *event.Event, x *event.Change, kind Kind) {
	if len(x.Members) > 0 {
		r.note(e, Situation{Kind: kind, Who: x.Members[0], N: len(x.Members), All: crowd(x.Members)})
	}
}

// back notes the members that started again: one that was added has never run before, and one whose disk is damaged or
// has forgotten its promises does not run.
func (r *Reader) back(e *event.Event, x *event.Change) {
	var again []raft.ID
	for _, id := range x.Members {
		switch o := r.reach.Member(id); {
		case o == nil:
		case o.KeptOut():
			r.note(e, Situation{Kind: fallen(o), Who: id})
			return
		case o.Refuses():
			r.note(e, Situation{Kind: Stopped, Who: id, Uncertain: x.Other}) // its own disk is as it was
			return
		case o.Inc < 2:
		default:
			again = append(again, id)
		}
	}
	switch {
	case e.Note.Code == event.FoundsAnother:
		r.note(e, Situation{Kind: ClusterIDMismatch, Who: e.Note.Member})
	case len(again) > 0:
		r.returned(e, again)
	}
}

// fallen is how a member comes to be down: the others may not have let it in.
func fallen(m *event.MemberView) Kind {
	switch {
	case m.Bootstrapped():
		return AlreadyBootstrapped
	case m.Down == event.ErrNobodyTells.Error():
		return PeersUnreachable
	case m.Down == event.ErrNeverAdded.Error():
		return NotAMember
	}
	return Crashed
}

// returned notes that members run again, and what one of them found on its disk.
func (r *Reader) returned(e *event.Event, again []raft.ID) {
	m := Situation{Kind: Restarted, Who: again[0]}
	switch {
	case len(again) > 1:
		m.N, m.All = len(again), crowd(again)
	case e.Note.Code == event.StartsEmpty:
		m.Kind = RestartedEmpty
	case e.Note.Code == event.TailCut:
		m.Kind = WALRepaired
	default:
		m.N = 1
	}
	r.note(e, m)
}
