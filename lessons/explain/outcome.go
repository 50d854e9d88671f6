package explain

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// Outcome is the progress of one read or write as an observer sees it, which may be more than its client knows.
type Outcome struct {
	Situation // Client sent Value to Member; N voters store the write, and it needs Quorum
	Result    OutcomeKind
}

// OutcomeKind classifies an Outcome. Its value is part of a message catalog key.
type OutcomeKind string

// The outcomes of reads and writes.
const (
	ReadPending         OutcomeKind = "read-waits"
	ReadNoLeader        OutcomeKind = "read-unled"
	ReadFound           OutcomeKind = "read-found"
	ReadNotFound        OutcomeKind = "read-nothing"
	ReadFailed          OutcomeKind = "read-failed"
	WritePending        OutcomeKind = "waits"
	WriteLacksQuorum    OutcomeKind = "short" // the write has too few replicas to commit
	WriteDone           OutcomeKind = "done"
	WriteDropped        OutcomeKind = "dropped"
	WriteRejected       OutcomeKind = "refused"
	AbandonedPending    OutcomeKind = "untold" // the client has timed out, but the write may still commit
	AbandonedUnproposed OutcomeKind = "untold-nowhere"
	AbandonedCommitted  OutcomeKind = "untold-done"
	AbandonedTruncated  OutcomeKind = "untold-dropped"
)

// OutcomeOf returns the outcome of a single-key get or put.
func OutcomeOf(v *state.View, o *api.Op) Outcome {
	out := Outcome{Situation: Situation{Client: o.Client(), Member: o.Via, Value: ValueOf(o)}}
	reach := ConnectivityOf(v)
	if o.IsGet() {
		if out.Result, out.Value = readOutcome(o); out.Result == ReadPending && reach.Leader == nil {
			out.Result = ReadNoLeader
		}
		return out
	}
	copies, committed, dropped := inLogs(v, o)
	out.N, out.Quorum = copies, reach.Quorum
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
	case !committed && copies > 0 && copies < out.Quorum && !reach.HasQuorum(o.Via):
		out.Result = WriteLacksQuorum
	default:
		out.Result = WritePending
	}
	return out
}

func readOutcome(o *api.Op) (OutcomeKind, Value) {
	v := Value{Key: string(o.Key())}
	switch {
	case o.State == api.OpPending:
		return ReadPending, v
	case o.State != api.OpDone:
		return ReadFailed, v
	case len(o.KVs) == 0:
		return ReadNotFound, v
	}
	v.Value = string(o.KVs[0].Value)
	return ReadFound, v
}

// inLogs returns the number of voters that have the entry of a write, and whether it is committed. The write counts as
// dropped once no voter has it and a different entry is committed at its index.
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

// DecidingEvent returns the ID of the event that settled a request: the last truncation of its entry if it was dropped,
// and otherwise the event in which it returned. It returns 0 if there is none.
func DecidingEvent(at *Instant, o *api.Op) uint64 {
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
