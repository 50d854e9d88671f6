package member

import (
	"slices"

	"etcdscope/cluster/state"
	"etcdscope/raft"
	"etcdscope/raft/wal"
	"etcdscope/tui/view"
)

// verifiedBytes is the size of the largest WAL record that is checked for damage while its member is running. The check
// is repeated on every state change.
const verifiedBytes = 4 << 10

// record is a WAL record and its durability state.
type record struct {
	*wal.RecordInfo
	synced bool
	lost   bool // whether a power loss destroyed this or an earlier record, making it unreadable
	state  wal.FrameState
}

// damaged reports whether the record would be unreadable after a restart.
func (r *record) damaged() bool { return r.lost || r.state != wal.Intact }

func isLost(r *record) bool { return r.lost }

// recordSet is the result of replaying a sequence of WAL records.
type recordSet struct {
	entries   []*record // ascending; an entry replaces those at and after its index, as in a replay
	hardState *record
	snapshot  *record
}

func (s *recordSet) add(r *record) {
	switch r.Type {
	case wal.EntryType:
		for len(s.entries) > 0 && s.entries[len(s.entries)-1].Index >= r.Index {
			s.entries = s.entries[:len(s.entries)-1]
		}
		s.entries = append(s.entries, r)
	case wal.StateType:
		s.hardState = r
	case wal.SnapshotType:
		s.snapshot = r
	}
}

func (s *recordSet) entry(i raft.Index) (*record, bool) {
	for _, r := range s.entries {
		if r.Index == i {
			return r, true
		}
	}
	return nil, false
}

// last returns the index of the last entry, or 0.
func (s *recordSet) last() raft.Index {
	if len(s.entries) == 0 {
		return 0
	}
	return s.entries[len(s.entries)-1].Index
}

// walState classifies a member's latest WAL records as synced to the file or only in the page cache.
type walState struct {
	member  *state.MemberView
	records []record  // in the order in which they were written
	stored  recordSet // on stable storage
	cached  recordSet // only in the page cache, or lost in a power loss
}

// update classifies the records of m, unless the result is already cached.
func (w *walState) update(m *state.MemberView) {
	if w.member == m {
		return
	}
	*w = walState{member: m, records: slices.Grow(w.records[:0], len(m.Disk.Records))}
	lost := false
	for i := range m.Disk.Records {
		r := record{RecordInfo: &m.Disk.Records[i]}
		for j := range m.Disk.Files {
			f := &m.Disk.Files[j]
			if f.Name != r.File {
				continue
			}
			if !m.Up || r.Length <= verifiedBytes {
				r.state = wal.Inspect(r.RecordInfo, f.Read(r.Offset, r.Length)).State
			}
			lost = lost || !m.Up && (r.state == wal.Missing || r.state == wal.Torn)
			r.lost, r.synced = lost, r.Offset+r.Length <= f.Synced && !lost
			w.records = append(w.records, r)
		}
	}
	for i := range w.records {
		if r := &w.records[i]; r.synced {
			w.stored.add(r)
		} else {
			w.cached.add(r)
		}
	}
}

// find returns the position in records of the selected record, or -1.
func (w *walState) find(s *view.Selection) int {
	return slices.IndexFunc(w.records, func(r record) bool { return r.File == s.File && r.Offset == s.Offset })
}

// entryIndex returns the index of the entry that r holds, or 0 if it holds something else.
func (r *record) entryIndex() raft.Index {
	if r.Type != wal.EntryType {
		return 0
	}
	return r.Index
}

func (r *record) selection() view.Selection {
	return view.Selection{Kind: view.WALRecord, File: r.File, Offset: r.Offset}
}
