package inspector

import (
	"fmt"
	"slices"

	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/raft/wal"
	"etcdscope/tui/frame"
)

// Sizes in bytes, from etcd's server/storage/wal.
const (
	lengthField = 8
	sectorSize  = 512
)

// record shows a WAL record as currently stored on disk.
func (s *sheet) record(m *state.MemberView, file string, offset int64) bool {
	in := s.in
	i := slices.IndexFunc(m.Disk.Records, func(r wal.RecordInfo) bool { return r.File == file && r.Offset == offset })
	if i < 0 {
		return false
	}
	r := &m.Disk.Records[i]
	fr, ok := m.Disk.Frame(r)
	if !ok {
		return false
	}
	s.title, s.hue = in.T("inspector.record.title", "who", memberName(m.ID)), s.c.WAL
	s.recordState(m, r, &fr)
	s.field(in.T("inspector.record.file"), r.File, "")
	s.field(in.T("inspector.record.offset"), r.Offset, fmt.Sprintf("%d B", r.Length))
	s.field("type", r.Type, "")
	switch {
	case fr.State == wal.Intact:
		s.field("crc", fmt.Sprintf("%08x", fr.CRC), in.T("inspector.record.crc"))
	case fr.CRC != fr.WantCRC:
		s.styled("crc", s.c.Fault.Text, fmt.Sprintf("%08x", fr.CRC),
			in.T("inspector.record.bad-crc", "want", fmt.Sprintf("%08x", fr.WantCRC)))
	}
	s.recordBytes(r, &fr)
	s.recordData(&fr)
	return true
}

func (s *sheet) recordState(m *state.MemberView, r *wal.RecordInfo, fr *wal.Frame) {
	in, synced := s.in, true
	for _, file := range m.Disk.Files {
		if file.Name == r.File {
			synced = r.Offset+r.Length <= file.Synced
		}
	}
	switch {
	case fr.State == wal.Missing:
		s.text(s.c.Fault.Text, in.T("inspector.record.missing"))
	case fr.State == wal.Torn:
		s.text(s.c.Fault.Text, in.T("inspector.record.torn", "offset", i18n.Number(fr.ZeroSectors[0])))
	case fr.State == wal.Corrupt:
		s.text(s.c.Fault.Text, in.T("inspector.record.corrupt"))
	case synced:
		s.text(s.c.Committed.Text, in.T("inspector.record.synced"))
	default:
		s.text(s.c.Candidate.Text, in.T("inspector.record.cached"))
	}
}

// recordBytes adds a hex dump of the WAL frame and a legend of its parts.
func (s *sheet) recordBytes(r *wal.RecordInfo, fr *wal.Frame) {
	in, end := s.in, len(fr.Bytes)-fr.Padding
	type part struct {
		end   int
		style frame.Style
		name  string
	}
	parts := []part{{min(lengthField, end), s.c.Follower.Soft, in.T("inspector.record.length")}}
	if len(fr.Data) > 0 {
		parts = append(parts, part{fr.DataOffset, s.c.Leader.Soft, "type, crc"}, part{end, s.c.WAL.Soft, "data"})
	} else {
		parts = append(parts, part{end, s.c.Leader.Soft, "walpb.Record"})
	}
	parts = append(parts, part{len(fr.Bytes), s.c.Dim, in.T("inspector.record.padding")})
	s.heading(in.T("inspector.bytes"))
	public := len(fr.Bytes)
	if mayHoldSecret(in.View, fr) {
		public = max(lengthField, fr.DataOffset)
		s.text(s.c.Dim, in.T("inspector.record.masked"))
	}
	s.dump(fr.Bytes, public, r.Offset, func(i int) frame.Style {
		if fr.State == wal.Missing || slices.Contains(fr.ZeroSectors, (r.Offset+int64(i))/sectorSize*sectorSize) {
			return s.c.Fault.Solid
		}
		return parts[slices.IndexFunc(parts, func(p part) bool { return i < p.end })].style
	})
	start := 0
	for _, p := range parts {
		if p.end > start && fr.State != wal.Missing {
			s.styled(fmt.Sprintf("%06x +%d", r.Offset+int64(start), p.end-start), p.style, p.name, "")
		}
		start = p.end
	}
}

func (s *sheet) recordData(fr *wal.Frame) {
	switch {
	case fr.Entry != nil:
		s.heading("data: raftpb.Entry")
		s.field("Index", fr.Entry.Index, "")
		s.field("Term", fr.Entry.Term, "")
		s.entryData(fr.Entry)
	case fr.HardState != nil:
		s.heading("data: raftpb.HardState")
		s.field("Term", fr.HardState.Term, "currentTerm")
		s.field("Vote", memberName(fr.HardState.Vote), "votedFor")
		s.field("Commit", fr.HardState.Commit, "commitIndex")
	case fr.Snapshot != nil:
		s.heading("data: walpb.Snapshot")
		s.field("Index", fr.Snapshot.Index, "")
		s.field("Term", fr.Snapshot.Term, "")
	case fr.Metadata != nil:
		s.heading("data: etcdserverpb.Metadata")
		s.field("NodeID", fmt.Sprintf("%x", fr.Metadata.NodeID), "")
		s.field("ClusterID", fmt.Sprintf("%x", fr.Metadata.ClusterID), "")
	}
}
