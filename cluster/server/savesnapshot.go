package server

import (
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/raft"
	"etcdscope/raft/snap"
)

// wantSnapshot begins a snapshot when enough entries were applied since the last (etcd --snapshot-count).
func (m *Server) wantSnapshot(e *event.Event) {
	if m.saving.Index > 0 || int(m.applied-m.saved) <= m.config.Flags.EntriesPerSnapshot() {
		return
	}
	m.saving.Index = m.applied
	m.after(0, event.Task{Kind: event.SnapshotSave, Cause: e.ID})
}

// snapshotSave commits the backend, so that the database is at least as new as the snapshot, and writes the snapshot
// file.
func (m *Server) snapshotSave(e *event.Event) bool {
	if m.batch || m.installing || m.defrag != nil { // they come first
		m.after(m.config.Timing.Fsync, event.Task{Kind: event.SnapshotSave, Cause: e.Causes[0]})
		return false
	}
	if err := m.store.Commit(); err != nil {
		return true
	}
	m.saving = m.snapshotNow()
	e.Payload = &event.Snapshot{Term: m.saving.Term, Index: m.saving.Index}
	if !m.writeSnapshot(&raft.Snapshot{Meta: m.saving, Data: m.membership.Encode()}, e) {
		return true
	}
	if !m.config.On(config.RuleSnapshotFileFirst) {
		if err := m.wal.SaveSnapshot(m.saving); err != nil {
			m.fail("WAL: ", err, e)
			return true
		}
		if m.releaseFiles(m.saving.Index, e); !m.up {
			return true
		}
	}
	m.after(m.fsyncTime(snapFiles), event.Task{Kind: event.SnapshotDone, Cause: e.ID})
	return true
}

// snapshotNow describes what is applied. With Rules.ConfigOnAppend, later configurations of the log may be in force.
func (m *Server) snapshotNow() raft.SnapshotMeta {
	v := m.node.View()
	return raft.SnapshotMeta{
		Index: m.applied, Term: raft.Term(m.store.ConsistentTerm()), Conf: v.ConfAt(m.applied),
	}
}

// writeSnapshot puts a snapshot file into the page cache; false means that the disk refused and the member is down.
func (m *Server) writeSnapshot(s *raft.Snapshot, e *event.Event) bool {
	if _, err := snap.Write(m.disk, s); err != nil {
		m.fail("snapshot: ", err, e)
		return false
	}
	return true
}

// snapshotDone is the moment at which the file is durable. Then, and not before, the WAL names it: a record without its
// file would leave a member that cannot start. It releases the files that no restart needs any more.
func (m *Server) snapshotDone(e *event.Event) bool {
	meta := m.saving
	m.saving = raft.SnapshotMeta{}
	e.Payload = &event.Snapshot{Term: meta.Term, Index: meta.Index}
	if meta.Index <= m.saved { // a leader's was newer
		return true
	}
	if err := m.nameSnapshot(meta); err != nil {
		m.fail("WAL: ", err, e)
		return true
	}
	m.releaseFiles(meta.Index, e)
	return true
}

// nameSnapshot makes the file of a snapshot durable and writes its record.
func (m *Server) nameSnapshot(meta raft.SnapshotMeta) error {
	if err := snap.Sync(m.disk, snap.Name(meta)); err != nil {
		return err
	}
	if err := m.wal.SaveSnapshot(meta); err != nil {
		return err
	}
	m.saved = meta.Index
	return nil
}

// fileSnapshot writes the file of a leader's snapshot; the WAL is written when that is durable.
func (m *Server) fileSnapshot(e *event.Event) bool {
	s := m.ready.snapshot
	e.Kind, e.Payload = event.SnapshotSave, &event.Snapshot{Term: s.Meta.Term, Index: s.Meta.Index}
	if m.writeSnapshot(s, e) {
		m.ready.filed = true
		m.afterSync(snapFiles, event.Task{Kind: event.WALWrite, Cause: e.ID})
	}
	return true
}

// purgeEvery is how often etcd looks for files to remove (purgeFileInterval).
const purgeEvery = 30 * clock.Second

// releaseFiles releases segments and databases before index, and plans to remove those beyond the number that is kept.
func (m *Server) releaseFiles(index raft.Index, e *event.Event) {
	m.wal.Release(index)
	if _, err := snap.ReleaseDBs(m.disk, index); err != nil {
		m.fail("snapshot: ", err, e)
		return
	}
	m.wantPurge(e.ID)
}

// wantPurge plans the next round when there are more files of a kind than etcd keeps (--max-wals, --max-snapshots).
func (m *Server) wantPurge(by uint64) {
	segments, snapshots := 0, len(snap.List(m.disk))
	for _, name := range m.disk.Names() {
		if strings.HasSuffix(name, ".wal") {
			segments++
		}
	}
	if m.purgeDue || max(segments, snapshots) <= snap.MaxFiles {
		return
	}
	m.purgeDue = true
	m.host.Schedule((m.host.Now()/purgeEvery+1)*purgeEvery, event.Task{Kind: event.FilePurge, Cause: by})
}

// purge removes old files.
func (m *Server) purge(e *event.Event) bool {
	m.purgeDue = false
	segments, err := m.wal.Purge(snap.MaxFiles)
	if err != nil {
		m.fail("WAL: ", err, e)
		return true
	}
	files, err := snap.Purge(m.disk, snap.MaxFiles)
	if err != nil {
		m.fail("snapshot: ", err, e)
		return true
	}
	gone := append(segments, files...)
	e.Payload = event.Count(len(gone))
	e.Note = event.Note{Code: event.FilesChanged, Text: strings.Join(gone, ", ")}
	return len(gone) > 0
}
