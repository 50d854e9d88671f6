package wal

import (
	"errors"
	"strings"
	"testing"

	"etcdscope/cluster/disk"
	"etcdscope/raft"
	"etcdscope/raft/raftpb"
)

// TestImpossibleRecords checks that records with a valid checksum but invalid content or position are rejected. The
// checksum does not cover the record type, so a single bit flip can produce some of them.
func TestImpossibleRecords(t *testing.T) {
	state := func(term raft.Term, vote raft.ID, commit raft.Index) []byte {
		return raftpb.AppendHardState(nil, raft.HardState{Term: term, Vote: vote, Commit: commit})
	}
	for _, tc := range []struct {
		want string
		kind RecordType
		data []byte
	}{
		{"hard state has no term", StateType, state(0, 1, 0)[2:]},
		{"hard state has no term", StateType, raftpb.AppendEntryHeader(nil, &raft.Entry{Term: 3, Index: 2})},
		{"configuration change without data", EntryType, state(1, 3, 2)},
		{"configuration change without data", EntryType, state(0, 3, 2)[2:4]},
		{"type is not known", 6, nil},
		{"exactly one metadata record", MetadataType, appendMetadata(nil, Metadata{1, 2})},
		{"exactly one crc record", CRCType, nil},
		{"field that etcd does not write", StateType, []byte{8, 9, 32, 1}},
		{"not valid protobuf", StateType, []byte{8}},
		{"field that etcd does not write there", EntryType, []byte{13, 0, 0, 0, 0}},
		{"not valid protobuf", SnapshotType, []byte{26, 2, 10, 1}},
		{"field that etcd does not write there", SnapshotType, []byte{26, 2, 48, 1}},
		{"entries are missing before this one", EntryType, []byte{16, 3, 24, 7}},
		{"commit index is beyond the last entry", StateType, state(3, 1, 2)},
		{"different terms", SnapshotType, []byte{8, 1, 16, 9, 26, 2, 8, 1}},
		{"entries are missing before this one", EntryType, []byte{8, 0, 16, 3, 24, 7}},
	} {
		d := disk.New()
		w, err := Create(d, Metadata{NodeID: 1, ClusterID: 2}, Options{})
		check(t, err)
		_, err = w.Save(&raft.HardState{Term: 3, Vote: 1, Commit: 1}, []raft.Entry{{Term: 3, Index: 1}})
		check(t, err)
		check(t, w.SaveSnapshot(raft.SnapshotMeta{Index: 1, Term: 3, Conf: raft.ConfState{Voters: []raft.ID{1}}}))
		_, at := w.Tail()
		w.buf = w.buf[:0]
		w.appendRecord(RecordInfo{Type: tc.kind}, tc.data, nil)
		check(t, errors.Join(w.flush(), w.Sync()))
		_, damage := open(t, d)
		if damage == nil || damage.Offset != at || !strings.Contains(damage.Reason, tc.want) {
			t.Errorf("%v %x: %v, want %q at %d", tc.kind, tc.data, damage, tc.want, at)
		}
	}
}

// TestPackedConf checks that the lists of a ConfState may be packed or unpacked.
func TestPackedConf(t *testing.T) {
	c, err := raftpb.DecodeConfState([]byte{10, 2, 1, 2, 8, 3, 16, 4, 24, 5, 32, 6, 40, 1})
	if err != nil || len(c.Voters) != 3 || c.Voters[2] != 3 || c.Learners[0] != 4 || c.VotersOutgoing[0] != 5 ||
		c.LearnersNext[0] != 6 || !c.AutoLeave {
		t.Errorf("%+v, %v", c, err)
	}
	if _, err := raftpb.DecodeConfState([]byte{10, 1, 0x80}); !errors.Is(err, raftpb.ErrMalformed) {
		t.Error(err)
	}
}

// TestOtherMember checks that a segment with another member's metadata is rejected even if it continues the chain.
func TestOtherMember(t *testing.T) {
	d := disk.New()
	w, err := Create(d, Metadata{NodeID: 1, ClusterID: 2}, Options{})
	check(t, err)
	w.meta.NodeID = 5
	check(t, w.cut())
	if _, damage := open(t, d); damage == nil || !strings.Contains(damage.Reason, "another member's") {
		t.Error(damage)
	}
}

// TestHeaderIsNotTorn checks that a segment with an incomplete header is rejected, because a segment is renamed into
// place only after its header is durable.
func TestHeaderIsNotTorn(t *testing.T) {
	d := disk.New()
	w := writeGolden(t, d)
	name, _ := w.Tail()
	for n := range int64(40) {
		c := d.Clone()
		check(t, c.Truncate(name, n))
		check(t, c.SyncFile(name))
		if _, damage := open(t, c); damage == nil || damage.File != name {
			t.Errorf("cut at %d: %v", n, damage)
		}
	}
}

// TestOpenSyncsDirectory checks that Open makes the segment names durable before the member acts on their content.
func TestOpenSyncsDirectory(t *testing.T) {
	d := disk.New()
	w, err := Create(d, Metadata{NodeID: 1, ClusterID: 2}, Options{})
	check(t, err)
	name, _ := w.Tail()
	check(t, errors.Join(d.Rename(name, "1.tmp"), d.SyncDir(), d.Rename("1.tmp", name)))
	d.Crash()
	_, _, err = Open(d, Options{})
	check(t, err)
	d.Poweroff(nil)
	if !Exist(d) {
		t.Error("the segment did not survive the power loss")
	}
}

// TestWhereToCut checks when segments are cut and how they are named. etcd counts only flushed bytes, so unsynced
// commit indexes do not fill a segment. A new segment is named after the index that follows the last entry or snapshot.
func TestWhereToCut(t *testing.T) {
	d := disk.New()
	w, err := Create(d, Metadata{NodeID: 1, ClusterID: 2}, Options{SegmentSize: 120})
	check(t, err)
	tail := func(want string) {
		t.Helper()
		if name, size := w.Tail(); name != want {
			t.Errorf("tail %s with %d bytes, want %s", name, size, want)
		}
	}
	first := segmentName(0, 0)
	for i := range raft.Index(4) {
		_, err = w.Save(&raft.HardState{Term: 1, Commit: i}, nil)
		check(t, err)
	}
	_, err = w.Save(nil, []raft.Entry{{Term: 1, Index: 1}, {Term: 1, Index: 2}, {Term: 1, Index: 3}})
	check(t, err)
	tail(first)
	conf := raft.ConfState{Voters: []raft.ID{1}}
	check(t, w.SaveSnapshot(raft.SnapshotMeta{Index: 8, Term: 1, Conf: conf}))
	tail(first)
	_, err = w.Save(&raft.HardState{Term: 1, Commit: 8}, nil)
	check(t, err)
	tail(segmentName(1, 9))
}

// TestFirstEntryAsState checks that the first entry is rejected if a bit flip changes its type to a state record,
// because it then has no term.
func TestFirstEntryAsState(t *testing.T) {
	d := disk.New()
	w, err := Create(d, Metadata{NodeID: 1, ClusterID: 2}, Options{})
	check(t, err)
	w.buf = w.buf[:0]
	w.appendRecord(RecordInfo{Type: StateType}, raftpb.AppendEntryHeader(nil, &raft.Entry{Term: 1, Index: 1}), nil)
	check(t, errors.Join(w.flush(), w.Sync()))
	if _, damage := open(t, d); damage == nil || !strings.Contains(damage.Reason, "the hard state has no term") {
		t.Error(damage)
	}
	w.buf = w.buf[:0]
	w.appendRecord(RecordInfo{Type: EntryType}, raftpb.AppendEntryHeader(nil, &raft.Entry{Term: 1, Index: 1}), nil)
	check(t, errors.Join(w.flush(), w.Sync()))
	if n, err := Verify(d); n != 3 || err == nil {
		t.Errorf("%d records, %v", n, err)
	}
}

// TestSnapshotWithoutConf checks a snapshot record as written by etcd 3.4. It is not damage, but Open cannot start from
// it.
func TestSnapshotWithoutConf(t *testing.T) {
	d := disk.New()
	w, err := Create(d, Metadata{NodeID: 1, ClusterID: 2}, Options{})
	check(t, err)
	_, err = w.Save(&raft.HardState{Term: 3, Vote: 1, Commit: 1}, []raft.Entry{{Term: 3, Index: 1}})
	check(t, err)
	w.buf = w.buf[:0]
	w.appendRecord(RecordInfo{Type: SnapshotType}, []byte{8, 1, 16, 3}, nil)
	check(t, errors.Join(w.flush(), w.Sync()))
	if _, err := Verify(d); err != nil {
		t.Errorf("the log is called damaged: %v", err)
	}
	if _, _, err := Open(d, Options{}); !errors.Is(err, ErrMissingConf) {
		t.Errorf("Open: %v", err)
	}
}
