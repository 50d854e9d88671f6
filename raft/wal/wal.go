package wal

import (
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"

	"etcdscope/raft"
	"etcdscope/raft/raftpb"
)

// SegmentSizeBytes is the size at which etcd starts a new segment (64 MB, not 64 MiB).
const SegmentSizeBytes = 64_000_000

// Disk is the directory that contains a WAL. It is implemented by package cluster/disk and by Dir. All names are base
// names. Writes go to the page cache; only SyncFile and SyncDir reach stable storage.
type Disk interface {
	Create(name string) error                       // creates an empty file; fails if it exists
	WriteAt(name string, off int64, p []byte) error // extends the file if necessary
	Truncate(name string, size int64) error         // shrinks the file or extends it with zeros
	ReadFile(name string) ([]byte, error)           // includes unsynced data; may omit trailing zeros
	Size(name string) (int64, error)                // includes trailing zeros
	Rename(old, name string) error
	Remove(name string) error
	Names() []string // sorted
	SyncFile(name string) error
	SyncDir() error
}

// Metadata is the etcdserverpb.Metadata in the header of every segment.
type Metadata struct{ NodeID, ClusterID uint64 }

// Options configures a WAL. The zero value selects etcd's defaults.
type Options struct {
	SegmentSize int64 // bytes; 0 means SegmentSizeBytes
	CutSize     int64 // if not 0, a segment is cut after this many bytes even if SegmentSize is larger
	Rules       Rules // rules to disable for teaching
}

// WAL is a write-ahead log that is open for appending. It must not be used after a disk error, because the content of
// the file is then unknown.
type WAL struct {
	d    Disk
	o    Options
	meta Metadata

	name     string // name of the tail segment
	file     string // current file name of the tail segment; temporary until its header is durable
	seq      uint64 // sequence number of the tail segment
	retained uint64 // sequence number of the first segment that a restart may need
	size     int64  // offset after the last record of the tail segment
	pages    pageWriter
	crc      uint32 // running checksum of all record data, across segments
	last     raft.Index
	state    raft.HardState

	buf     []byte // frames of the Save in progress
	scratch [64]byte
	recent  [recentRecords]RecordInfo // ring buffer
	count   int                       // number of records written or read; the next goes to recent[count%recentRecords]
}

// recentRecords is the maximum number of records returned by Records.
const recentRecords = 64

// ErrMissingConf is returned for a snapshot record without a ConfState. etcd has written one since 3.5. Older versions
// store it only in the snapshot file, which Open does not read.
var ErrMissingConf = errors.New("a snapshot record above index 0 needs a configuration with a voter")

// Create creates and syncs a new WAL, whose first segment contains the metadata and an empty snapshot record. If the
// directory already contains a WAL, the error wraps fs.ErrExist.
func Create(d Disk, m Metadata, o Options) (*WAL, error) {
	if s := segments(d); len(s) > 0 {
		return nil, fmt.Errorf("create WAL: %s: %w", s[0].name, fs.ErrExist)
	}
	w := &WAL{d: d, o: o, meta: m}
	err := w.newSegment(0, 0, func() {
		w.appendMetadata()
		w.appendSnapshot(raft.SnapshotMeta{})
	})
	if err != nil {
		return nil, fmt.Errorf("create WAL: %w", err)
	}
	return w, nil
}

func (w *WAL) segmentBytes() int64 {
	if w.o.SegmentSize > 0 {
		return w.o.SegmentSize
	}
	return SegmentSizeBytes
}

// Save writes entries and the HardState to the page cache. st is skipped if it is nil, empty or unchanged. Save reports
// whether etcd would fsync now, that is, whether there are entries or the term or vote changed (raft.MustSync).
//
// If the segment is full, Save starts a new one, which also makes everything durable. A segment is full when the bytes
// that etcd's PageWriter would have written to it reach the segment size.
func (w *WAL) Save(st *raft.HardState, entries []raft.Entry) (mustSync bool, err error) {
	changed := st != nil && *st != w.state && *st != (raft.HardState{})
	if !changed && len(entries) == 0 {
		return false, nil
	}
	mustSync = len(entries) > 0 && !w.o.Rules.NoEntrySync ||
		changed && (st.Term != w.state.Term || st.Vote != w.state.Vote) && !w.o.Rules.NoVoteSync
	w.buf = w.buf[:0]
	for i := range entries {
		if changed && entries[i].Type != raft.EntryNormal && !w.o.Rules.LateCommit {
			w.appendCommitBefore(&entries[i], *st)
		}
		w.appendEntry(&entries[i])
	}
	if changed && *st != w.state {
		w.state = *st
		w.appendState(*st)
	}
	full := w.pages.written >= w.segmentBytes() || w.o.CutSize > 0 && w.pages.written >= w.o.CutSize
	if err := w.flush(); err != nil {
		return mustSync, err
	}
	if full {
		return mustSync, w.cut()
	}
	if mustSync {
		w.pages.flush(0)
	}
	return mustSync, nil
}

// SaveSnapshot calls WriteSnapshot and then Sync.
func (w *WAL) SaveSnapshot(s raft.SnapshotMeta) error {
	if err := w.WriteSnapshot(s); err != nil {
		return err
	}
	return w.Sync()
}

// WriteSnapshot writes a snapshot record to the page cache. The snapshot file must already be durable, because a
// restart starts from the latest record and the earlier segments may have been purged.
func (w *WAL) WriteSnapshot(s raft.SnapshotMeta) error {
	if s.Index > 0 && len(s.Conf.Voters) == 0 {
		return fmt.Errorf("snapshot record at index %d: %w", s.Index, ErrMissingConf)
	}
	w.buf = w.buf[:0]
	w.appendSnapshot(s)
	if err := w.flush(); err != nil {
		return err
	}
	w.last = max(w.last, s.Index)
	return nil
}

// Sync makes all saved records durable by syncing the tail segment.
func (w *WAL) Sync() error {
	w.pages.flush(0)
	if w.o.Rules.NoSync {
		return nil
	}
	return w.d.SyncFile(w.file)
}

// SetRules changes which rules are disabled.
func (w *WAL) SetRules(r Rules) { w.o.Rules = r }

// Tail returns the name of the tail segment and the offset after its last record.
func (w *WAL) Tail() (name string, size int64) { return w.name, w.size }

// Clone returns a copy of w that writes to d, which must have the same content as w's disk.
func (w *WAL) Clone(d Disk) *WAL {
	c := *w
	c.d, c.buf = d, nil
	return &c
}

func (w *WAL) appendEntry(e *raft.Entry) {
	w.last = e.Index
	info := RecordInfo{Type: EntryType, Term: e.Term, Index: e.Index}
	w.appendRecord(info, raftpb.AppendEntryHeader(w.scratch[:0], e), e.Data)
}

// appendCommitBefore writes a state record with the commit index ahead of a configuration change entry. A leader
// proposes a change only after the previous change is committed, so a member that persists the new entry must also
// persist that commit index. Otherwise the member could restart two configurations behind, and be elected by a quorum
// that does not overlap the current one.
func (w *WAL) appendCommitBefore(change *raft.Entry, st raft.HardState) {
	st.Commit = min(st.Commit, change.Index-1)
	if st.Commit > w.state.Commit {
		w.state = st
		w.appendState(st)
	}
}

func (w *WAL) appendMetadata() {
	w.appendRecord(RecordInfo{Type: MetadataType}, appendMetadata(w.scratch[:0], w.meta), nil)
}

func (w *WAL) appendState(s raft.HardState) {
	info := RecordInfo{Type: StateType, Term: s.Term, Index: s.Commit, Vote: s.Vote}
	w.appendRecord(info, raftpb.AppendHardState(w.scratch[:0], s), nil)
}

func (w *WAL) appendSnapshot(s raft.SnapshotMeta) {
	info := RecordInfo{Type: SnapshotType, Term: s.Term, Index: s.Index}
	w.appendRecord(info, appendSnapshot(w.scratch[:0], &s), nil)
}

// appendRecord appends a frame to buf and updates the running checksum. The record's data is head followed by tail.
func (w *WAL) appendRecord(info RecordInfo, head, tail []byte) {
	info.PrevCRC = w.crc
	w.crc = crc32.Update(crc32.Update(w.crc, castagnoli, head), castagnoli, tail)
	info.File, info.Offset = w.name, w.size+int64(len(w.buf))
	w.buf = appendFrame(w.buf, info.Type, w.crc, head, tail)
	info.Length = w.size + int64(len(w.buf)) - info.Offset
	w.pages.frame(info.Length)
	w.note(info)
}

// flush writes buf to the end of the tail segment.
func (w *WAL) flush() error {
	if err := w.d.WriteAt(w.file, w.size, w.buf); err != nil {
		return err
	}
	w.size += int64(len(w.buf))
	if cap(w.buf) > maxBuffer {
		w.buf = nil
	}
	return nil
}

// maxBuffer is the size in bytes up to which the buffer of one Save is reused for the next.
const maxBuffer = 2 << 20

// RecordInfo summarizes a record and its location, for display.
type RecordInfo struct {
	Type   RecordType
	File   string
	Offset int64 // file offset of the frame
	Length int64 // length of the frame, including padding
	Term   raft.Term
	Index  raft.Index // index of the entry or snapshot, or the commit index of a state record
	Vote   raft.ID

	PrevCRC uint32 // checksum of the previous record, which this record's checksum continues
}

func (w *WAL) note(info RecordInfo) {
	w.recent[w.count%recentRecords] = info
	w.count++
}

// Records returns the last n records, oldest first. It returns at most 64.
func (w *WAL) Records(n int) []RecordInfo {
	n = max(0, min(n, w.count, recentRecords))
	out := make([]RecordInfo, n)
	for i := range out {
		out[i] = w.recent[(w.count-n+i)%recentRecords]
	}
	return out
}
