package raft

import "slices"

// Ready is a batch of work for the driver, which controls the order of the steps and may crash between any two. Several
// Readys may be outstanding at once. Seq numbers them consecutively from 1.
type Ready struct {
	Seq       uint64
	HardState *HardState // nil if unchanged
	Snapshot  *Snapshot  // to be saved before Entries; replaces the log and the state machine
	Entries   []Entry    // to be appended to the WAL, replacing any entries from Entries[0].Index on
	MustSync  bool       // whether term, vote, entries or snapshot changed, which requires an fsync
	Msgs      []Message  // a leader may send these at once; other roles wait for Durable(Seq) if MustSync
	AfterSync []Message  // votes and acknowledgements, to be sent only after Durable(Seq)
	Committed []Entry    // to be applied in order, followed by a call to Applied
	Reads     []ReadState
}

// ReadState is the result of a ReadIndex request. The read may be served once Index has been applied.
type ReadState struct {
	Index   Index
	Context uint64
}

// outstanding describes a Ready that is not durable yet.
type outstanding struct {
	seq      uint64
	last     Index // last index that the Ready makes durable; lowered by truncation
	snapshot Index // index of its snapshot, or 0
	vote     ownVote
	mustSync bool
}

// Ready returns the work accumulated since the last call, or false if there is none. Nothing is returned twice: each
// entry is persisted once and applied once, no matter how many Readys are outstanding.
//
// As in etcd with asynchronous storage writes, Committed is limited to locally persisted entries, so a crash cannot
// lose an applied entry. Readys become durable in Seq order, including those with nothing to persist.
func (n *Node) Ready() (Ready, bool) {
	if !n.hasReady() {
		return Ready{}, false
	}
	n.seq++
	r := Ready{
		Seq: n.seq, Entries: n.log.slice(n.log.persisting+1, n.log.lastIndex()),
		Msgs: n.msgs.take(), AfterSync: n.afterSync.take(), Reads: n.readStates,
		Committed: n.takeCommitted(),
	}
	if n.log.snapshotUnsent {
		r.Snapshot, n.log.snapshotUnsent = n.log.snapshot, false
	}
	r.MustSync = len(r.Entries) > 0 || r.Snapshot != nil
	if hs := n.hardState(); hs != n.saved {
		r.MustSync = r.MustSync || hs.Term != n.saved.Term || hs.Vote != n.saved.Vote
		n.saved = hs
		r.HardState = &HardState{Term: hs.Term, Vote: hs.Vote, Commit: hs.Commit} // a copy, so that hs does not escape
	}
	n.log.persisting = n.log.lastIndex()
	n.outstanding = append(n.outstanding, outstanding{
		seq: n.seq, last: n.log.persisting, snapshot: r.Snapshot.index(), vote: n.ownVote, mustSync: r.MustSync,
	})
	n.readStates = nil
	n.ownVote, n.reads.open = ownVote{}, false
	return r, true
}

func (n *Node) hasReady() bool {
	return !n.msgs.empty() || !n.afterSync.empty() || len(n.readStates) > 0 ||
		n.log.persisting < n.log.lastIndex() || n.hasCommitted() || n.log.snapshotUnsent ||
		n.ownVote != ownVote{} || n.hardState() != n.saved
}

func (n *Node) hardState() HardState {
	hs := HardState{Term: n.term, Vote: n.vote, Commit: n.log.committed}
	if n.cfg.Rules.ForgetTerm {
		hs.Term, hs.Vote = n.saved.Term, n.saved.Vote
	}
	if n.cfg.Rules.ForgetVote {
		hs.Vote = None
	}
	return hs
}

// Durable notifies the node that Ready seq and all earlier ones are on stable storage. The driver may now send their
// AfterSync messages, and the node counts its own vote and its own replica. If one of them contains a snapshot, the
// driver must also have restored the state machine from it. Repeating an old seq has no effect.
func (n *Node) Durable(seq uint64) {
	if seq > n.seq {
		n.violate(TraceEvent{Rule: ruleDurableRange, Term: n.term, N: int(seq), Total: int(n.seq)})
		return
	}
	done, synced := 0, false
	for done < len(n.outstanding) && n.outstanding[done].seq <= seq {
		n.log.durable = max(n.log.durable, n.outstanding[done].last)
		synced = synced || n.outstanding[done].mustSync
		if at := n.outstanding[done].snapshot; at > 0 {
			n.snapshotInstalled(at)
		}
		done++
	}
	if synced {
		n.record(TraceEvent{Kind: TraceDurable, Rule: ruleDurable, Term: n.term, Index: n.log.durable})
	}
	for i := range done {
		n.countOwnVote(n.outstanding[i].vote)
	}
	n.outstanding = slices.Delete(n.outstanding, 0, done)
	n.countOwnReplica()
}
