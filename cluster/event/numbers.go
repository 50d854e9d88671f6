package event

import (
	"etcdscope/raft"
)

// Numbers is the numeric content of any Payload in one uniform shape, for hashing, JSON output, predicates and
// messages. Fields that a payload does not have are 0.
type Numbers struct {
	Term            raft.Term
	Index, Snapshot raft.Index
	Peer            raft.ID
	Rev             int64
	N               int
	Hash, Auth      uint64
}

// Numbers returns the numeric content of e's payload.
func (e *Event) Numbers() (n Numbers) {
	if p, ok := e.Payload.(interface{ numbers() Numbers }); ok {
		n = p.numbers()
	}
	for i := range e.Changes { // only a restore has a revision
		n.Rev += e.Changes[i].Rev
	}
	return n
}

func (s *WALSave) numbers() Numbers {
	return Numbers{Term: s.Term, Index: s.Last, Snapshot: s.Snapshot, N: int(s.Last - s.PrevIndex)}
}

func (i SyncedIndex) numbers() Numbers { return Numbers{Index: raft.Index(i)} }

func (a *Applied) numbers() Numbers {
	return Numbers{Term: a.Term, Index: a.Index, N: a.N, Rev: a.Rev, Hash: a.Hash, Auth: a.AuthHash}
}

func (s *Snapshot) numbers() Numbers     { return Numbers{Term: s.Term, Index: s.Index, Rev: s.Rev} }
func (t *ClientResult) numbers() Numbers { return Numbers{Rev: t.Rev, N: t.N} }
func (r *PeerStatus) numbers() Numbers   { return Numbers{Peer: r.Peer, Index: r.Snapshot} }
func (r *Revision) numbers() Numbers     { return Numbers{Rev: r.Rev, Hash: r.Hash, N: r.N} }
func (n Count) numbers() Numbers         { return Numbers{N: int(n)} }
