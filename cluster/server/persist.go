package server

import (
	"errors"

	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/raft"
	"etcdscope/raft/snap"
	"etcdscope/raft/wal"
)

// pending is the Ready that a member saves. It saves one at a time, as etcd's server does: until that one is over, Raft
// handles messages, but sends none, and its clock stands still. So a slow disk costs a leader its leadership.
type pending struct {
	seq       uint64         // 0: nothing is being saved
	snapshot  *raft.Snapshot // to install once the WAL holds it
	hard      *raft.HardState
	entries   []raft.Entry
	afterSync []raft.Message
	by        uint64 // the event that made it, then the one that wrote it
	op        api.OpID
	filed     bool // the file of the snapshot is durable
	durable   bool // and so is the rest; the snapshot is still to be installed
}

// records says whether a Ready has something for the WAL.
func (p *pending) records() bool { return p.hard != nil || len(p.entries) > 0 || p.snapshot != nil }

// lastIndex returns the index of the newest entry in it, or 0.
func (p *pending) lastIndex() raft.Index {
	if n := len(p.entries); n > 0 {
		return p.entries[n-1].Index
	}
	return 0
}

// saved describes what of it goes to the WAL.
func (p *pending) saved() *event.WALSave {
	var s event.WALSave
	if p.hard != nil {
		s.Term = p.hard.Term
	}
	if n := len(p.entries); n > 0 {
		s.Term, s.PrevIndex, s.Last = p.entries[n-1].Term, p.entries[0].Index-1, p.entries[n-1].Index
	}
	if p.snapshot != nil {
		s.Snapshot = p.snapshot.Meta.Index
	}
	return &s
}

// busy says whether Raft must wait before it hands out more: for the disk, or for the tick that fell due meanwhile.
func (m *Server) busy() bool { return m.ready.seq != 0 || m.late }

// write puts the records of the Ready into the page cache. That is enough if no promise depends on them; else an fsync
// follows.
func (m *Server) write(e *event.Event) bool {
	p := &m.ready
	if p.snapshot != nil && !p.filed {
		return m.fileSnapshot(e)
	}
	saved := p.saved()
	e.Causes[0], e.Payload = p.by, saved
	if saved.Last > 0 {
		e.Op = m.host.RequestOf(saved.Term, saved.Last)
	}
	mustSync, err := m.save(p)
	if err != nil {
		m.fail("WAL: ", err, e)
		return true
	}
	p.by, p.op = e.ID, e.Op
	if mustSync && m.config.On(config.RuleFsync) {
		m.syncing = true
		m.after(0, event.Task{Kind: event.FsyncStart, Cause: e.ID, Op: e.Op})
	} else {
		m.stored(e)
	}
	return true
}

// save writes what the WAL must hold of a Ready: a snapshot first, for the log begins behind it.
func (m *Server) save(p *pending) (mustSync bool, err error) {
	if p.snapshot != nil {
		if err := m.nameSnapshot(p.snapshot.Meta); err != nil {
			return false, err
		}
	}
	mustSync, err = m.wal.Save(p.hard, p.entries)
	return mustSync || p.snapshot != nil, err
}

// fsyncStart fixes what this fsync will make durable: everything written until now.
func (m *Server) fsyncStart(e *event.Event) bool {
	e.Payload = event.SyncedIndex(m.ready.lastIndex())
	m.mark = m.disk.Begin()
	m.afterSync(m.tail(), event.Task{Kind: event.FsyncDone, Cause: e.ID, Op: e.Op})
	return true
}

// afterSync plans work that follows the fsync of a file, and for which Raft waits.
func (m *Server) afterSync(file string, w event.Task) {
	takes := m.fsyncTime(file)
	m.storing = m.host.Now() + takes
	m.after(takes, w)
}

// fsyncDone makes durable what fsyncStart has fixed.
func (m *Server) fsyncDone(e *event.Event) bool {
	if err := m.disk.Complete(m.mark); err != nil {
		return m.fsyncFailed(e, err)
	}
	m.syncing = false
	e.Payload = event.SyncedIndex(m.ready.lastIndex())
	m.stored(e)
	return true
}

// stored goes on when the disk holds the Ready: one with a snapshot is over when that is installed.
func (m *Server) stored(e *event.Event) {
	m.ready.durable = true
	if m.ready.snapshot != nil {
		m.wantInstall(e.ID)
		return
	}
	m.finish(e)
	m.drain(e)
	m.wantApply()
}

// finish ends a Ready: the node counts its own copy, and its answers leave. Of the ticks that fell due
// meanwhile one is left, as in Go's time.Ticker, and comes before the next Ready.
func (m *Server) finish(e *event.Event) {
	p := m.ready
	m.ready = pending{}
	m.node.Durable(p.seq)
	m.send(p.afterSync, p.records(), e)
	if m.late {
		m.after(0, event.Task{Kind: event.Tick, Late: true, Cause: e.ID})
	}
}

// openLog opens the WAL where etcd does: behind the newest snapshot that it names and whose file can be read.
func (m *Server) openLog() (*wal.WAL, wal.Recovered, error) {
	log, found, err := wal.Open(m.disk, m.walOptions())
	if err != nil || found.Snapshot.Index == 0 {
		return log, found, err
	}
	if _, err := snap.Read(m.disk, snap.Name(found.Snapshot)); err == nil {
		return log, found, nil
	}
	records, err := wal.ValidSnapshotEntries(m.disk, m.walOptions())
	if err != nil {
		return nil, found, err
	}
	newest, _, err := snap.LoadNewestAvailable(m.disk, records)
	if err != nil && !errors.Is(err, snap.ErrNoSnapshot) {
		return nil, found, err
	}
	return wal.OpenAt(m.disk, newest.Meta, m.walOptions())
}

// walOptions are the settings of the member's log.
func (m *Server) walOptions() wal.Options {
	return wal.Options{SegmentSize: m.config.Flags.WALSegmentBytes, Rules: m.config.RuleSet().Wal}
}
