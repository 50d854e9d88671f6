package explain

import (
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// noteResponse records a client's response or timeout.
func (r *Reader) noteResponse(s *Instant, e *event.Event) {
	o := find(s.View, e.Op)
	// Skip internal operations, and responses after which the client retried.
	if o == nil || o.Parent != 0 || o.State == api.OpPending || o.ReturnTime != e.At {
		return
	}
	m := Situation{Op: o.ID, Client: o.Client(), Member: o.Via, Value: ValueOf(o), Index: o.Index, Term: o.Term}
	switch {
	case o.Kind() == opcode.ClientGet:
		r.describeRead(s, o, &m)
	case o.Txn != nil && o.Txn.FailedCompare != nil:
		m.Kind, m.Value = CompareFailed, Value{Key: string(o.Txn.FailedCompare.Compare.Key)}
	case o.Mode() == api.ConfChange && o.State == api.OpFailed:
		m.Kind, m.Member = rejectedConfChange(o)
	case m.Value.IsZero():
	case o.State == api.OpDone:
		m.Kind = WriteAcknowledged
	case o.Err == apierr.ErrNotOwner:
		m.Kind = Fenced
	case o.State == api.OpFailed:
		m.Kind = RequestRejected
	default:
		m.Kind, m.Disconnected = WriteTimedOut, o.Err == apierr.ErrConnReset
	}
	if (m.Kind == WriteTimedOut || m.Kind == ReadTimedOut) && o.Caller.External() {
		m.Err, _, _ = strings.Cut(o.Err, ",")
	}
	if m.Kind != Nothing {
		r.note(e, m)
	}
}

// rejectedConfChange returns the kind and target of a membership change that was rejected because it would endanger the
// quorum. It returns Nothing for other errors.
func rejectedConfChange(o *api.Op) (Kind, raft.ID) {
	few := o.Err == apierr.ErrNotEnoughStartedMembers.Error() || o.Err == apierr.ErrUnhealthy.Error()
	switch b := o.Body.(type) {
	case *api.MemberPromote:
		if o.Err == apierr.ErrLearnerNotReady.Error() {
			return LearnerNotReady, b.ID
		}
	case *api.MemberAdd:
		if few {
			return AddRejected, b.ID
		}
	case *api.MemberRemove:
		if few {
			return RemoveRejected, b.ID
		}
	}
	return Nothing, raft.None
}

// describeRead fills in m with the result of the read o.
func (r *Reader) describeRead(s *Instant, o *api.Op, m *Situation) {
	rev := int(o.KVOp().Range.Options.Rev)
	m.Value = Value{Key: string(o.Key())}
	switch {
	case o.NoResponse():
		m.Kind = ReadTimedOut
	case o.Err == apierr.ErrCompacted:
		m.Kind, m.N = ReadCompacted, rev
	case o.ReadsHistorical():
		m.Kind, m.N, m.Value = HistoricalRead, rev, found(o)
	case o.ReadsLatest() && o.State == api.OpDone:
		m.Kind, m.Value = r.classifyRead(s, o), found(o)
	}
}

// found returns the result of a single-key read.
func found(o *api.Op) Value {
	if len(o.KVs) == 0 {
		return Value{Key: string(o.Key()), NotFound: true}
	}
	return Value{Key: string(o.Key()), Value: string(o.KVs[0].Value)}
}

// find returns the operation with the given ID, or nil if the view does not have it.
func find(v *state.View, id api.OpID) *api.Op {
	i, ok := slices.BinarySearchFunc(v.Ops, id, func(o *api.Op, id api.OpID) int { return int(o.ID) - int(id) })
	if !ok {
		return nil
	}
	return v.Ops[i]
}

// classifyRead returns the Kind that describes how up to date the result of a read was.
func (r *Reader) classifyRead(s *Instant, o *api.Op) Kind {
	w := newer(s.View, o)
	switch {
	case w != nil && w.Precedes(o):
		return StaleRead
	case o.Mode() == api.Local || o.LeaseRead:
		return LocalRead
	case w != nil:
		return ConcurrentRead
	}
	return FreshRead
}

// unseen reports whether write has a later revision than read returned. Revisions from before and after a snapshot
// restore are not comparable.
func unseen(v *state.View, write, read *api.Op) bool {
	return write.Rev > read.Rev && (write.ReturnEvent > v.RestoreEvent) == (read.ReturnEvent > v.RestoreEvent)
}

// newer returns the first write to the key that completed before the read returned but that the read did not observe,
// or nil.
func newer(v *state.View, read *api.Op) *api.Op {
	for _, w := range v.Ops {
		done := w.State == api.OpDone && w.ReturnEvent < read.ReturnEvent && unseen(v, w, read)
		if done && !ValueForKey(w, read.Key()).IsZero() {
			return w
		}
	}
	return nil
}

// noteWatch records that a watcher received an event or that its revision was compacted.
func (r *Reader) noteWatch(s *Instant, e *event.Event) {
	o := find(s.View, e.Op)
	if o == nil || o.Parent != 0 {
		return
	}
	if e.Err == apierr.ErrCompacted {
		key := Value{Key: string(o.Key())}
		r.note(e, Situation{Kind: WatchCompacted, Client: o.Client(), Value: key, N: int(o.Compacted)})
		return
	}
	if v, ok := change(o, e.ClientResult().Rev); ok {
		r.note(e, Situation{Kind: WatchEvent, Client: o.Client(), Value: v})
	}
}

// change returns the latest event at or below rev that the watch o has received.
func change(o *api.Op, rev int64) (Value, bool) {
	for _, x := range slices.Backward(o.Received) {
		if x.KV.ModRevision <= rev {
			return Value{Key: string(x.KV.Key), Value: string(x.KV.Value), Deleted: x.Delete}, true
		}
	}
	return Value{}, false
}

// noteChange records the effect of a command on the simulation.
func (r *Reader) noteChange(e *event.Event, x *fault.Change) {
	switch x.Kind {
	case fault.Killed:
		r.noteFault(e, x, Crashed)
	case fault.PowerLost:
		r.noteFault(e, x, PowerLost)
	case fault.Paused:
		r.noteFault(e, x, Paused)
	case fault.Started:
		r.noteStart(e, x)
	case fault.Restored:
		r.note(e, Situation{Kind: Restored, N: int(x.Rev)})
	case fault.ClientPaused:
		r.note(e, Situation{Kind: ClientPaused, Client: x.Client})
	case fault.ClientResumed:
		r.note(e, Situation{Kind: ClientResumed, Client: x.Client})
	case fault.Partitioned: // Reader.holds checks later whether the partition still exists
		r.note(e, Situation{Kind: Partitioned})
	case fault.Healed:
		r.note(e, Situation{Kind: Healed})
	case fault.Injected, fault.Cleared:
		r.note(e, Situation{Kind: UserCommand, Value: Value{Key: e.CommandLine()}})
	}
}

// noteFault records a fault that affected the members of x.
func (r *Reader) noteFault(e *event.Event, x *fault.Change, kind Kind) {
	if len(x.Members) > 0 {
		r.note(e, Situation{Kind: kind, Member: x.Members[0], N: len(x.Members), Affected: setOfSeveral(x.Members)})
	}
}

// noteStart records members that were started. A first start is not a restart, and a member with a damaged or wiped
// disk may have failed to start.
func (r *Reader) noteStart(e *event.Event, x *fault.Change) {
	var again []raft.ID
	for _, id := range x.Members {
		switch o := r.conn.Member(id); {
		case o == nil:
		case o.JoinRejected():
			r.note(e, Situation{Kind: downKind(o), Member: id})
			return
		case o.DownWithError():
			// with replaced data, the member's own disk is not at fault
			r.note(e, Situation{Kind: Stopped, Member: id, Uncertain: x.ReplacedData})
			return
		case o.Incarnation < 2:
		default:
			again = append(again, id)
		}
	}
	switch {
	case e.Note.Code == event.NewClusterBootstrapped:
		r.note(e, Situation{Kind: ClusterIDMismatch, Member: e.Note.Member})
	case len(again) > 0:
		r.noteRestart(e, again)
	}
}

// downKind returns the Kind that describes why m is down, distinguishing rejected joins from crashes.
func downKind(m *state.MemberView) Kind {
	switch {
	case m.DownReason == state.DownStopped:
		return ShutDown
	case m.AlreadyBootstrapped():
		return AlreadyBootstrapped
	case m.DownReason == apierr.ErrNoClusterInfo.Error():
		return PeersUnreachable
	case m.DownReason == apierr.ErrMemberCountUnequal.Error():
		return NotAMember
	}
	return Crashed
}

// noteRestart records restarted members and, for a single member, the state in which it found its disk.
func (r *Reader) noteRestart(e *event.Event, again []raft.ID) {
	m := Situation{Kind: Restarted, Member: again[0]}
	switch {
	case len(again) > 1:
		m.N, m.Affected = len(again), setOfSeveral(again)
	case e.Note.Code == event.StartedEmpty:
		m.Kind = RestartedEmpty
	case e.Note.Code == event.WALTailRepaired:
		m.Kind = WALRepaired
	default:
		m.N = 1
	}
	r.note(e, m)
}
