package pane

import (
	"etcdscope/cluster/disk"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/raft/wal"
	"etcdscope/tui/block"
	"etcdscope/tui/frame"
)

// value says what an entry does, in a few cells.
func (s *Input) value(e *raft.Entry) string { return payload(e, 16, string(s.Theme.Glyph.Ellipsis)) }

// fillRecords fills the table of the log's newest records, the newest first: what is not on the disk yet stands on top,
// and above it what is not even written.
func (p *Disk) fillRecords(s *Input, m *state.MemberView) {
	t, all := s.Theme, &p.records
	all.Begin(t, s.Focused,
		block.Column{Head: s.say("record.head")},
		block.Column{},
		block.Column{Head: s.say("record.holds"), Grow: true},
		block.Column{Head: s.say("record.term"), Rank: 1, Right: true},
		block.Column{Head: s.say("record.at"), Rank: 2, Right: true},
		block.Column{Head: s.say("record.bytes"), Rank: 3, Right: true},
	)
	add := func(name string, st frame.Style, where []byte, holds string, term raft.Term) {
		all.Row(all.Len())
		all.Text(t.Text, name)
		all.Bytes(st, where)
		all.Text(t.Text, holds)
		all.Text(hue(t, term), some(term))
	}
	written := m.Disk.Durable // the newest entry that has a record
	for i := range m.Disk.Records {
		if r := &m.Disk.Records[i]; r.Type == wal.EntryType {
			written = r.Index
		}
	}
	for i := m.Raft.Last; m.Up && i > written; i-- {
		e, _ := m.Raft.Entry(i)
		name, where := s.say("record.entry", "n", i18n.Number(i)), p.buf[:0].text(s.say("record.coming"))
		add(name, t.Warn, where, s.value(&e), e.Term)
		all.Text(t.Faint, "")
		all.Text(t.Faint, "")
	}
	for i := len(m.Disk.Records) - 1; i >= 0; i-- {
		r := &m.Disk.Records[i]
		if i+1 < len(m.Disk.Records) && replaced(&m.Disk, r, &m.Disk.Records[i+1]) {
			continue
		}
		st, sign, where := t.Cached, t.Glyph.Cached, i18n.Text("record.cached")
		if stored(&m.Disk, r) {
			st, sign, where = t.Synced, t.Glyph.Synced, i18n.Text("record.stored")
		} else if r.Type == wal.EntryType {
			st = t.Warn
		}
		name, holds := record(s, m, r)
		add(name, st, p.buf[:0].glyph(sign).text(" ").text(s.tell(where)), holds, r.Term)
		all.Bytes(t.Faint, p.buf[:0].int(r.Offset))
		all.Bytes(t.Faint, p.buf[:0].int(r.Length))
	}
}

// stored says whether a record would survive a power cut. The file of an old one may be gone.
func stored(d *state.DiskView, r *wal.RecordInfo) bool {
	for i := range d.Files {
		if d.Files[i].Name == r.File {
			return r.Offset+r.Length <= d.Files[i].Synced
		}
	}
	return true
}

// replaced says whether a record only tells of an older commit than the next one.
func replaced(d *state.DiskView, r, next *wal.RecordInfo) bool {
	return r.Type == wal.StateType && next.Type == wal.StateType && r.Term == next.Term && r.Vote == next.Vote &&
		stored(d, r) == stored(d, next)
}

// record is the name of a record, and what it holds.
func record(s *Input, m *state.MemberView, r *wal.RecordInfo) (name, holds string) {
	n := i18n.Number(r.Index)
	switch r.Type {
	case wal.EntryType:
		holds = s.say("record.gone")
		if e, ok := m.Raft.Entry(r.Index); ok && e.Term == r.Term {
			holds = s.value(&e)
		}
		return s.say("record.entry", "n", n), holds
	case wal.StateType:
		if r.Vote == raft.None {
			return s.say("record.state"), s.say("record.free", "n", n)
		}
		return s.say("record.state"), s.say("record.voted", "who", i18n.Member(r.Vote), "n", n)
	case wal.SnapshotType:
		return s.say("record.snapshot", "n", n), s.say("record.begins")
	case wal.MetadataType:
		return s.say("record.metadata"), s.say("record.whose")
	}
	return s.say("record.sum"), s.say("record.continues")
}

// fillFiles fills the table of the files, the database at its end. Where it is short it shows the file that is written.
func (p *Disk) fillFiles(s *Input, m *state.MemberView) {
	t, all := s.Theme, &p.files
	all.Begin(t, false,
		block.Column{Head: s.say("file.head")}, block.Column{Head: s.say("file.size"), Right: true},
		block.Column{Grow: true},
	)
	add := func(name string, size int64, what string) {
		all.Row(all.Len())
		all.Text(t.Text, disk.ShortName(name))
		all.Bytes(t.Text, p.buf[:0].size(size))
		all.Text(t.Text, what)
	}
	for i := range m.Disk.Files {
		f := &m.Disk.Files[i]
		if f.Name == m.Disk.Tail {
			all.At = i
		}
		says := i18n.Text("file.whole")
		if f.Synced < f.Written {
			says = i18n.Text("file.part")
		}
		written, synced := string(line(nil).size(f.Written)), string(line(nil).size(f.Synced))
		add(f.Name, f.Size, s.tell(says, "n", written, "synced", synced))
	}
	if v := m.Store; v != nil {
		says := i18n.Text("file.data")
		if v.Pending > 0 {
			says = i18n.Text("file.waits")
		}
		add("db", v.Size, s.tell(says, "n", i18n.Number(v.CommittedRevision), "more", i18n.Number(v.Pending)))
	}
}
