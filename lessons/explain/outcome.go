package explain

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// Outcome is how far one read or write has come, whatever else the moment is about. We see more than its client.
type Outcome struct {
	Situation // Client asked Who for Value; N members have the write, and it needs Need
	Result    OutcomeKind
}

// OutcomeKind is the kind of an Outcome; the book has a sentence of that name.
type OutcomeKind string

// The fates.
const (
	ReadWaits           OutcomeKind = "read-waits"
	ReadNoLeader        OutcomeKind = "read-unled"
	ReadFound           OutcomeKind = "read-found"
	ReadNothing         OutcomeKind = "read-nothing"
	ReadFailed          OutcomeKind = "read-failed"
	WriteWaits          OutcomeKind = "waits"
	WriteLacksQuorum    OutcomeKind = "short" // of copies
	WriteDone           OutcomeKind = "done"
	WriteDropped        OutcomeKind = "dropped"
	WriteRejected       OutcomeKind = "refused"
	AbandonedPending    OutcomeKind = "untold" // its client has given up
	AbandonedUnproposed OutcomeKind = "untold-nowhere"
	AbandonedCommitted  OutcomeKind = "untold-done"
	AbandonedTruncated  OutcomeKind = "untold-dropped"
)

// OutcomeOf follows a get or a put of one key.
func OutcomeOf(v *state.View, o *api.Op) Outcome {
	out := Outcome{Situation: Situation{Client: o.Client(), Who: o.Via, Value: ValueOf(o)}}
	reach := Survey(v)
	if o.IsGet() {
		if out.Result, out.Value = readFate(o); out.Result == ReadWaits && reach.Lead == nil {
			out.Result = ReadNoLeader
		}
		return out
	}
	copies, committed, dropped := inLogs(v, o)
	out.N, out.Quorum = copies, reach.Need
	switch gaveUp := o.NoResponse(); {
	case o.State == api.OpDone:
		out.Result = WriteDone
	case gaveUp && committed:
		out.Result = AbandonedCommitted
	case gaveUp && dropped:
		out.Result = AbandonedTruncated
	case gaveUp && o.Index == 0:
		out.Result = AbandonedUnproposed
	case gaveUp:
		out.Result = AbandonedPending
	case o.State == api.OpFailed:
		out.Result = WriteRejected
	case dropped:
		out.Result = WriteDropped
	case !committed && copies > 0 && copies < out.Quorum && !reach.Reaches(o.Via):
		out.Result = WriteLacksQuorum
	default:
		out.Result = WriteWaits
	}
	return out
}

func readFate(o *api.Op) (OutcomeKind, Value) {
	v := Value{Key: string(o.Key())}
	switch {
	case o.State == api.OpPending:
		return ReadWaits, v
	case o.State != api.OpDone:
		return ReadFailed, v
	case len(o.KVs) == 0:
		return ReadNothing, v
	}
	v.Value = string(o.KVs[0].Value)
	return ReadFound, v
}

// inLogs says how many voters have the entry of a write. It is dropped for good once nobody has it, and another
// one is committed in its place.
func inLogs(v *state.View, o *api.Op) (copies int, committed, dropped bool) {
	if o.Index == 0 {
		return 0, false, false
	}
	for _, id := range v.Voters() {
		switch e, ok := v.Members[id-1].Raft.Entry(o.Index); {
		case ok && e.Term == o.Term:
			copies++
		case ok && v.Committed(&e):
			dropped = true
		}
	}
	return copies, v.Committed(&raft.Entry{Index: o.Index, Term: o.Term}), dropped && copies == 0
}

// Decided is the event that settled a request: where its write was dropped last, or else where it ended. 0 is none.
func Decided(at *Instant, o *api.Op) uint64 {
	own := func(e raft.Entry) bool { return e.Index == o.Index && e.Term == o.Term }
	if _, _, dropped := inLogs(at.View, o); dropped {
		for id := at.Pos; id > o.CallEvent && id+lookBack > at.Pos; id-- {
			if e := at.Event(id); e != nil && slices.ContainsFunc(e.DroppedEntries, own) {
				return id
			}
		}
	}
	return o.ReturnEvent
}
