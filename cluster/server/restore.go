package server

import (
	"fmt"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/hashing"
	"etcdscope/cluster/membership"
	"etcdscope/cluster/state"
	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/raft/snap"
	"etcdscope/raft/wal"
)

// restoring is etcdutl snapshot restore at work on a member's data directory, a process before the member's own. If it
// is stopped, the member would start on what it leaves.
type restoring struct {
	by   uint64   // the event that began it
	step int      // of restoreSteps: what comes next
	log  *wal.WAL // nil until it is made
}

func (r *restoring) clone(d wal.Disk) *restoring {
	if r == nil {
		return nil
	}
	n := *r
	if r.log != nil {
		n.log = r.log.Clone(d)
	}
	return &n
}

// restoreSteps are what etcdutl does, in its order. One transaction makes the database that of the new cluster: etcdutl
// needs four, the last of them behind the WAL.
var restoreSteps = [event.RestoreSteps]struct {
	file string // whose fsync the step waits for
	do   func(*Server) error
}{
	{mvcc.DeviceFile, (*Server).restoreCopy},
	{mvcc.DeviceFile, (*Server).restoreRows},
	{"wal", (*Server).restoreLog},
	{"wal", (*Server).restoreEntries},
	{"wal", (*Server).restoreSync},
	{snapFiles, (*Server).restoreFile},
	{snapFiles, (*Server).restoreRecord},
}

// NeedsRestore says whether the member's data directory comes from the snapshot: it is a founder that never ran.
func (m *Server) NeedsRestore() bool {
	return m.restored() && int(m.id) <= m.config.Nodes && !m.ran
}

// beginRestore starts the tool in an empty directory. Which members there will be is known already.
func (m *Server) beginRestore(by uint64) {
	m.restoring, m.down = &restoring{by: by}, state.DownRestoring
	m.last, m.stopped = raft.View{ID: m.id, Conf: m.founders()}, nil
	m.nextRestoreStep(by)
}

func (m *Server) nextRestoreStep(by uint64) {
	after := m.config.Timing.Apply // to start the member
	if at := m.restoring.step; at < len(restoreSteps) {
		after = m.fsyncTime(restoreSteps[at].file)
	}
	m.after(after, event.Task{Kind: event.RestoreStep, Generation: m.restoring.by, Cause: by})
}

// restoreStep does what is next; when nothing is left the member starts.
func (m *Server) restoreStep(e *event.Event) bool {
	r := m.restoring
	e.Payload = event.Count(r.step)
	if r.step == len(restoreSteps) {
		m.restoring = nil
		m.boot(e.ID)
		e.Incarnation, e.Err = m.inc, m.down
		return true
	}
	if err := restoreSteps[r.step].do(m); err != nil {
		m.fail("restore: ", err, e)
		return true
	}
	r.step++
	m.nextRestoreStep(e.ID)
	return true
}

// stopRestore ends the tool. A copy that was under way is short, and so is one that the power cut met before its fsync.
func (m *Server) stopRestore(why string, by uint64) {
	copied := m.restoring.step
	m.restoring = nil
	if copied > 1 || copied == 1 && why != state.DownPowerOff {
		return
	}
	whole := m.origin.SnapshotFor(m.id)
	draw := clock.Rand(m.config.Seed, clock.ForTear, uint64(m.id), uint64(m.inc), by)
	short, err := mvcc.AsFound(m.dir, whole[:draw%uint64(len(whole))])
	if err == nil && m.backend != nil {
		err = m.backend.Close()
	}
	if m.backend = short; err != nil {
		m.down = err.Error()
	}
}

// unfinished returns why a member does not start on what a stopped restore left.
func unfinished(id raft.ID, found string) string {
	return fmt.Sprintf("the restore did not end (%s): wipe %s and restart it", found, api.MemberName(id))
}

func (m *Server) restoreCopy() (err error) {
	m.backend, err = mvcc.OpenBytes(m.dir, m.origin.SnapshotFor(m.id))
	if err == nil {
		m.backend.On(m.disk)
	}
	return err
}

func (m *Server) restoreRows() error {
	return m.backend.RestoreSnapshot(m.origin.Options(m.config.Nodes))
}

func (m *Server) restoreLog() (err error) {
	m.restoring.log, err = wal.Create(m.disk, m.metadata(), m.walOptions())
	return err
}

func (m *Server) restoreEntries() error { return m.writeFounders(m.restoring.log) }

func (m *Server) restoreSync() error { return m.restoring.log.Sync() }

func (m *Server) restoreFile() error {
	_, err := snap.Write(m.disk, m.restoredSnapshot())
	return err
}

func (m *Server) restoreRecord() error {
	meta := m.restoredSnapshot().Meta
	if err := snap.Sync(m.disk, snap.Name(meta)); err != nil {
		return err
	}
	return m.restoring.log.SaveSnapshot(meta)
}

// Origin is what a cluster began with: a snapshot, a scene, or the token and the founders of a start beside the main
// cluster. It never changes.
type Origin struct {
	*control.Restore
	Scene          *control.InitialState
	EventID        uint64    // the event that asked for it
	Token          string    // --initial-cluster-token of a cluster beside the main one
	InitialMembers []raft.ID // of that cluster, by --initial-cluster: the same addresses
}

// restored says whether the cluster comes from a snapshot.
func (m *Server) restored() bool { return m.origin != nil && m.origin.Restore != nil }

// Replace puts a new server on the machine of an old one, whose cluster is over. It gets the clock and the wiped disk,
// and begins to restore the snapshot that its own cluster comes from.
func (m *Server) Replace(old *Server, e *event.Event) {
	m.inc, m.disk, m.clock, m.dirty = old.inc, old.disk, old.clock, true
	m.disk.Wipe()
	if err := old.Close(); err != nil {
		e.Err = err.Error()
	}
	if m.NeedsRestore() {
		m.beginRestore(e.ID)
	}
}

// ClusterID tells clusters apart. A restored one is another cluster: no member of the first may talk to it.
func (o *Origin) ClusterID(seed uint64) uint64 {
	if o == nil {
		return seed
	}
	h := hashing.Hasher(seed)
	h.Uint(o.EventID)
	if o.Token != "" {
		h.Text(o.Token)
		for _, id := range o.InitialMembers {
			h.Uint(uint64(id))
		}
	}
	return uint64(h)
}

// ClusterID is the number of the cluster to which the server belongs; every message carries it.
func (m *Server) ClusterID() uint64 { return m.origin.ClusterID(m.config.Seed) }

// Header is what every answer begins with; a member that is down has no term.
func (m *Server) Header() api.ResponseHeader {
	h := api.ResponseHeader{ClusterID: m.ClusterID()}
	if m.node != nil {
		h.Term = m.node.View().Term
	}
	return h
}

// restoredSnapshot is the snapshot that the log of a restored cluster begins with: its founders, at the last of their
// entries.
func (m *Server) restoredSnapshot() *raft.Snapshot {
	var s membership.Cluster
	conf := m.founders()
	for _, id := range conf.Voters {
		s.Put(api.InitialMember(id))
	}
	meta := raft.SnapshotMeta{Index: raft.Index(len(conf.Voters)), Term: 1, Conf: conf}
	return &raft.Snapshot{Meta: meta, Data: s.Encode()}
}
