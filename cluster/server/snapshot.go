package server

import (
	"fmt"
	"slices"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/membership"
	"etcdscope/cluster/transport"
	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/raft/snap"
)

// memorySnapshots is after how many entries etcd offers a new snapshot to followers that are behind. It costs nothing:
// the database is copied when the snapshot is sent.
const memorySnapshots = 100

// snapDB is a database that came from a leader and has not replaced the member's own yet (etcd's NNN.snap.db).
type snapDB struct {
	index raft.Index
	file  *mvcc.Backend
}

func (d *snapDB) name() string { return snap.DBName(d.index) }

// offer lets Raft send a snapshot of what is applied, and discards old entries. It keeps the newest ones, so that a
// follower that is not far behind can still get them one by one. While a follower receives a snapshot it discards
// nothing, or the follower would need the next snapshot as soon as it has this one.
func (m *Server) offer() {
	every := min(memorySnapshots, m.config.Flags.EntriesPerSnapshot())
	if int(m.applied-m.offered) <= every {
		return
	}
	m.node.OfferSnapshot(m.snapshotNow())
	m.offered = m.applied
	sending := func(p raft.Progress) bool {
		return p.State == raft.SnapshotSend && m.config.On(config.RuleKeepWhileSending)
	}
	keep := raft.Index(m.config.Flags.CatchUp())
	if !m.config.On(config.RuleKeepCatchUp) {
		keep = 0
	}
	if m.applied > keep && !slices.ContainsFunc(m.node.View().Progress, sending) {
		m.node.Compact(m.applied - keep)
	}
}

// attach puts the state machine into a snapshot message: not as of the index that Raft offered, but as of now (etcd
// createMergedSnapshotMessage).
func (m *Server) attach(msg *transport.Message) error {
	if m.defrag != nil {
		return mvcc.ErrDefragmenting // Raft tries again
	}
	file, err := m.store.Snapshot()
	if err != nil {
		return err
	}
	meta := msg.Snapshot.Meta
	if m.config.On(config.RuleSnapshotOfNow) {
		meta = m.snapshotNow()
	}
	msg.Snapshot = &raft.Snapshot{Meta: meta, Data: m.membership.Encode()}
	msg.Database, msg.Size = file, file.Size()
	return nil
}

// Deliver brings a message of Raft. It is false when the server ignores the sender, because that member was removed.
func (m *Server) Deliver(msg *transport.Message, e *event.Event) bool {
	switch {
	case m.shutsOut(msg.From):
		return false
	case msg.Type == raft.MsgSnap:
		m.receive(msg, e)
	default:
		m.arrives(msg, e)
	}
	m.dirty = true
	return true
}

// arrives puts a message into the inbox.
func (m *Server) arrives(msg *transport.Message, e *event.Event) {
	m.inbox = append(m.inbox, arrival{msg, e.ID})
	m.after(m.config.Timing.Handle, event.Task{Kind: event.Handle, Cause: e.ID})
}

// receive takes in a snapshot: its database goes to a file of its own first.
func (m *Server) receive(msg *transport.Message, e *event.Event) {
	m.receiving = append(m.receiving, msg)
	m.after(m.fsyncTime(snapFiles), event.Task{Kind: event.SnapshotReceived, Msg: msg, Cause: e.ID})
}

// snapshotReceived is the moment at which that file is durable: only now Raft gets the message.
func (m *Server) snapshotReceived(w *event.Task, e *event.Event) bool {
	msg := w.Msg
	m.receiving = slices.DeleteFunc(m.receiving, func(x *transport.Message) bool { return x == msg })
	db := snapDB{msg.Snapshot.Meta.Index, msg.Database}
	at := slices.IndexFunc(m.snapDBs, func(d snapDB) bool { return d.index == db.index })
	if at >= 0 {
		m.snapDBs = slices.Clone(m.snapDBs)
		m.snapDBs[at] = db
	} else {
		m.snapDBs = append(slices.Clip(m.snapDBs), db)
	}
	e.Payload, e.Note = &event.Snapshot{Index: db.index}, event.Note{Code: event.FilesChanged, Text: db.name()}
	m.arrives(msg, e)
	return true
}

// peerReport tells Raft what became of a message that the server sent.
func (m *Server) peerReport(w *event.Task, e *event.Event) bool {
	report := &event.PeerStatus{Peer: w.Msg.To}
	e.Payload = report
	if w.Msg.Type == raft.MsgSnap {
		report.Snapshot = w.Msg.Snapshot.Meta.Index
		m.node.ReportSnapshot(w.Msg.To, w.Arrived)
		e.Note.Code = event.SnapshotArrived
		if !w.Arrived {
			e.Note.Code = event.SnapshotStreamFailed
		}
	} else {
		m.node.ReportUnreachable(w.Msg.To)
		e.Note.Code = event.Unreachable
	}
	m.drain(e)
	return true
}

// wantInstall schedules the replacement of the member's database by the received one. The WAL must say so durably
// before, commit index included: a member does not start on a database that is newer than its log. A running backend
// commit ends first.
func (m *Server) wantInstall(by uint64) {
	if m.installing || m.batch || m.defrag != nil || m.ready.snapshot == nil || !m.ready.durable {
		return
	}
	m.installing = true
	m.after(m.config.Timing.Apply, event.Task{Kind: event.SnapshotInstall, Cause: by})
}

// install replaces the state machine (etcd applySnapshot): the file is renamed, index, watchers and membership are read
// anew. Whatever was committed before and not applied is in it.
func (m *Server) install(e *event.Event) bool {
	m.installing = false
	if m.batch || m.defrag != nil || m.ready.snapshot == nil {
		return false
	}
	meta, removed := m.ready.snapshot.Meta, m.membership.Removed
	snapshot := &event.Snapshot{Term: meta.Term, Index: meta.Index}
	e.Payload = snapshot
	if err := m.takeDB(meta.Index); err != nil {
		m.fail("backend: ", err, e)
		return true
	}
	m.hub.Restore(m.store)
	m.wantCompact(e.ID)
	m.committed = slices.DeleteFunc(slices.Clone(m.committed), func(x raft.Entry) bool { return x.Index <= meta.Index })
	m.applied, m.offered, m.batchDue = meta.Index, meta.Index, false
	snapshot.Rev = m.store.Revision()
	if m.releaseFiles(meta.Index, e); !m.up {
		return true
	}
	m.finish(e)
	m.drain(e)
	m.afterConf(removed, e)
	m.serveReads(e)
	m.serveEarly(e)
	m.pushWatches(e)
	m.wantApply()
	return true
}

// takeDB makes a received database the member's own.
func (m *Server) takeDB(index raft.Index) error {
	at := slices.IndexFunc(m.snapDBs, func(d snapDB) bool { return d.index == index })
	if at < 0 {
		missing := snapDB{index: index}
		return fmt.Errorf(
			"the db file is older than the snapshot at index %d, and %s is missing",
			index,
			missing.name(),
		)
	}
	file, err := m.snapDBs[at].file.Clone() // the message may be delivered again
	if err != nil {
		return err
	}
	if err := m.backend.Close(); err != nil {
		return err
	}
	m.backend = file
	if err := m.openStore(); err != nil {
		return err
	}
	m.snapDBs = slices.DeleteFunc(slices.Clone(m.snapDBs), func(d snapDB) bool { return d.index <= index })
	return nil
}

// openStore reads what the database file holds.
func (m *Server) openStore() (err error) {
	m.mount()
	if m.store, err = mvcc.OpenWith(m.backend, m.config.RuleSet().Mvcc); err != nil {
		return err
	}
	if m.membership, err = membership.Load(m.store); err != nil {
		return err
	}
	return m.openUpkeep()
}
