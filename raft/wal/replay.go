package wal

import (
	"errors"
	"fmt"

	"etcdscope/raft"
	"etcdscope/raft/raftpb"
)

// Recovered is the state read by Open, from which the caller builds a raft.Persisted.
type Recovered struct {
	Metadata  Metadata
	HardState raft.HardState
	Snapshot  raft.SnapshotMeta
	Entries   []raft.Entry
	Repaired  *Damage // the torn tail that was truncated, or nil
	Records   int     // number of records read
}

// history accumulates the decoded records of a WAL, in order.
type history struct {
	meta     Metadata
	hasMeta  bool
	state    raft.HardState
	stateAt  frame // the record that state was read from
	steps    []step
	infos    []RecordInfo // the most recent records, for Records
	lastSeen raft.Index   // index of the last entry or of a later snapshot; used to name the next segment
}

// step is an entry record or a snapshot record.
type step struct {
	entry raft.Entry
	snap  *raft.SnapshotMeta
	file  string
	at    int64
}

// add adds a record to the history.
func (h *history) add(f frame) *Damage {
	info := RecordInfo{Type: f.kind, File: f.file, Offset: f.offset, Length: f.length, PrevCRC: f.prevCRC}
	reason := h.take(f, &info)
	if reason != "" {
		return &Damage{File: f.file, Offset: f.offset, Reason: reason}
	}
	h.infos = append(h.infos, info)
	if len(h.infos) == 2*recentRecords {
		h.infos = append(h.infos[:0], h.infos[recentRecords:]...)
	}
	return nil
}

// take decodes and stores a record. It returns the reason why the record is invalid, or "".
func (h *history) take(f frame, info *RecordInfo) string {
	switch f.kind {
	case CRCType:
		return ""
	case MetadataType:
		return h.takeMetadata(f)
	case EntryType:
		e, err := raftpb.DecodeEntry(f.data)
		if err != nil {
			return err.Error()
		}
		info.Term, info.Index = e.Term, e.Index
		h.steps = append(h.steps, step{entry: e, file: f.file, at: f.offset})
		h.lastSeen = e.Index
		return ""
	case StateType:
		return h.takeState(f, info)
	case SnapshotType:
		s, err := decodeSnapshot(f.data)
		if err != nil {
			return err.Error()
		}
		info.Term, info.Index = s.Term, s.Index
		h.steps = append(h.steps, step{snap: &s, file: f.file, at: f.offset})
		h.lastSeen = max(h.lastSeen, s.Index)
		return ""
	}
	return errType.Error()
}

// entriesAfter returns an upper bound on the number of log entries after index.
func (h *history) entriesAfter(index raft.Index) (n int) {
	for i := range h.steps {
		if h.steps[i].entry.Index > index {
			n++
		}
	}
	return n
}

func (h *history) takeMetadata(f frame) string {
	m, err := decodeMetadata(f.data)
	if err != nil {
		return err.Error()
	}
	if h.hasMeta && m != h.meta {
		return "the metadata is another member's"
	}
	h.meta, h.hasMeta = m, true
	return ""
}

// takeState replaces the HardState without validating it. Keeping terms monotonic is Raft's responsibility.
func (h *history) takeState(f frame, info *RecordInfo) string {
	s, err := raftpb.DecodeHardState(f.data)
	if err != nil {
		return err.Error()
	}
	info.Term, info.Index, info.Vote = s.Term, s.Commit, s.Vote
	h.state, h.stateAt = s, f
	return ""
}

// Errors returned by OpenAt. The messages are etcd's.
var (
	ErrSnapshotNotFound = errors.New("wal: snapshot not found")
	ErrSnapshotMismatch = errors.New("wal: snapshot mismatch")
)

// latest returns the index in steps of the latest snapshot record at or below the commit index.
func (h *history) latest() (int, error) {
	best := -1
	for i, s := range h.steps {
		if s.snap == nil || s.snap.Index > h.state.Commit {
			continue
		}
		if best >= 0 && s.snap.Index == h.steps[best].snap.Index && s.snap.Term != h.steps[best].snap.Term {
			return 0, s.damage("two snapshot records at one index have different terms")
		}
		if best < 0 || s.snap.Index >= h.steps[best].snap.Index {
			best = i
		}
	}
	if best < 0 {
		return 0, &Damage{Reason: "no snapshot record at or below the commit index"}
	}
	return best, nil
}

// find returns the index in steps of the last record of the given snapshot.
func (h *history) find(want raft.SnapshotMeta) (int, error) {
	at := -1
	for i, s := range h.steps {
		if s.snap == nil || s.snap.Index != want.Index {
			continue
		}
		if s.snap.Term != want.Term {
			return 0, fmt.Errorf("%w: index %d has term %d, not %d", ErrSnapshotMismatch, want.Index, s.snap.Term, want.Term)
		}
		at = i
	}
	if at < 0 {
		return 0, fmt.Errorf("%w: index %d, term %d", ErrSnapshotNotFound, want.Index, want.Term)
	}
	return at, nil
}

func (s *step) damage(reason string) *Damage {
	return &Damage{File: s.file, Offset: s.at, Reason: reason}
}

// replay returns the entries after the snapshot record steps[at]. The WAL has no truncation record: an entry replaces
// the one at its index and all later ones.
//
// This also applies to an entry at or below the snapshot index. Likewise, a snapshot record whose last entry is not in
// the log clears the log, as Raft does when it restores a snapshot. etcd ignores both cases, which can resurrect
// entries that Raft had discarded. Otherwise the results are the same.
func (h *history) replay(at int) ([]raft.Entry, *Damage) {
	start := h.steps[at].snap
	log := make([]raft.Entry, 0, h.entriesAfter(start.Index))
	held := start.Index == 0 // whether the log contains the snapshot's last entry
	for i := range h.steps {
		s := &h.steps[i]
		switch {
		case i == at && !held:
			log = log[:0]
		case s.snap != nil:
		case s.entry.Index <= start.Index:
			log = log[:0]
			held = s.entry.Index == start.Index && s.entry.Term == start.Term
		default:
			k := s.entry.Index - start.Index - 1
			if k > raft.Index(len(log)) {
				if i < at && !held {
					continue // the snapshot covers the gap
				}
				return nil, s.damage("entries are missing before this one")
			}
			log = append(log[:k], s.entry)
		}
	}
	if last := start.Index + raft.Index(len(log)); h.state.Commit > last {
		f := h.stateAt
		return nil, &Damage{File: f.file, Offset: f.offset, Reason: "the commit index is beyond the last entry"}
	}
	return log, nil
}
