package server

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/disk"
	"etcdscope/cluster/event"
	"etcdscope/cluster/membership"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/raft/wal"
	"etcdscope/watch"
)

// Server is one etcd server: Raft, WAL, store and watchers, and what waits between them. What a crash takes
// away is in process; disk and backend survive.
type Server struct {
	host    Host
	config  *config.Config
	dir     string  // for its database
	origin  *Origin // nil: its cluster began empty
	id      raft.ID
	up      bool
	paused  bool
	down    string // why it is down
	inc     uint32
	disk    *disk.Disk
	backend *mvcc.Backend
	torn    bool
	last    raft.View                // while down: the view from before
	stopped *stopped                 // while down: what observers may still see of the process
	stash   []clock.Item[event.Task] // what would have happened while paused
	tickAt  clock.Time               // when its clock ticks next; 0: it stands still
	clock   clock.LocalClock
	snapDBs []snapDB // databases that came from leaders and are not in use yet

	restoring *restoring // the tool that makes the data directory; nil: it does not run
	ran       bool       // the member has run on its files
	forced    bool       // the next start makes a cluster of one
	joins     bool       // an empty log stays so until a leader fills it: --initial-cluster-state existing
	byLease   bool       // as leader it trusts its lease, and answers reads without asking a majority
	process

	view  *state.MemberView
	dirty bool // view is of before: Do, Deliver and every other method that changes the server say so
}

// process is what kill -9 takes away.
type process struct {
	node  *raft.Node
	wal   *wal.WAL
	store *mvcc.Store
	hub   *watch.Hub
	inbox []arrival

	ready   pending // what Raft wants saved
	syncing bool
	storing clock.Time // when the fsync is done for which Raft waits
	mark    disk.SyncPoint
	late    bool // a tick fell due meanwhile

	cutTail   bool   // its log ended in half a write when it started
	lastWords string // etcd's panic, which ends the process after the event

	receiving  []*transport.Message // snapshots whose database is being written
	checking   bool                 // it compares its keys with the others' before it takes part
	installing bool                 // a received database is about to replace the member's own

	membership membership.Cluster
	leaving    bool // removed: it stops soon
	entrance   entrance
	lead       raft.ID // the leader that heed has learnt

	publishNext clock.Time // the earliest time to propose its name again

	offered raft.Index // index of the newest snapshot that was offered to Raft
	saved   raft.Index // newest snapshot file
	saving  raft.SnapshotMeta

	backups  []*api.Request // databases on their way to clients
	purgeDue bool           // a round that removes files is scheduled

	committed []raft.Entry // to apply
	confAfter uint64       // the Ready that brought the newest configuration change of them
	knownBy   uint64       // the event that learnt of the newest of them
	applying  bool
	applied   raft.Index
	batch     bool // a backend commit is running
	batchDue  bool // one is scheduled
	syncDue   bool // a watch round is scheduled

	waiting  []waiter // client writes that wait for their entry
	unled    []waiter // client requests that wait for a leader
	reads    []read   // linearizable reads on their way
	round    readRound
	streams  []stream // watches of clients
	requests uint64   // counter of request IDs

	began      clock.Time
	elected    clock.Time // when it became leader last
	leaderless int        // ticks since a leader was known

	reset uint64 // the event that last started the election timer
	beats int    // heartbeats sent to each follower in this leadership

	recovery *state.Recovery  // for observers
	lastRead state.ServedRead // for observers

	upkeep
}

// arrival is a message in the inbox with the event that brought it.
type arrival struct {
	Msg *transport.Message
	By  uint64
}

// New returns a server that never ran. Its database will be in dir. o is nil unless its cluster begins with a snapshot.
func New(id raft.ID, h Host, cfg *config.Config, dir string, o *Origin) *Server {
	return &Server{
		id:     id,
		host:   h,
		config: cfg,
		dir:    dir,
		origin: o,
		disk:   disk.New(),
		clock:  clock.NominalClock(),
		down:   state.DownNotStarted,
	}
}

// Pause stops the process as SIGSTOP does: what falls due waits, and ticks are missed.
func (m *Server) Pause() { m.paused, m.dirty = true, true }

// Resume lets the process go on: what fell due meanwhile happens at once, and its clock ticks again.
func (m *Server) Resume(e *event.Event) {
	m.paused, m.dirty = false, true
	m.wake()
	if !m.checking {
		m.scheduleTick()
	}
	m.pushWatches(e) // a client may have become fast meanwhile
}

// wake schedules the work that was put aside.
func (m *Server) wake() {
	for _, it := range m.stash {
		m.host.Schedule(max(m.host.Now(), it.At), it.What)
	}
	m.stash = nil
}

// Serve takes a client's request in. The host gets the answer for the client, now or later.
func (m *Server) Serve(r *api.Request, e *event.Event) bool {
	return m.Do(&event.Task{Kind: event.ClientRequest, Op: r.ID, Request: r}, e)
}

// Do does what is due and notes in e what came of it; it is false when nothing did. A paused server does it later.
func (m *Server) Do(w *event.Task, e *event.Event) bool {
	if m.defers(w) {
		m.stash = append(m.stash, clock.Item[event.Task]{At: m.host.Now(), What: *w})
		return false
	}
	done := m.work(w, e)
	m.dirty = true
	return m.StopOnFatalError(e) || done
}

// work is Do for a server that is not paused.
func (m *Server) work(w *event.Task, e *event.Event) bool {
	switch w.Kind {
	case event.ClientRequest:
		m.limit(w, e)
		m.serve(w.Request, e)
		return true
	case event.RequestTimeout:
		return m.requestTimeout(w, e)
	case event.Tick:
		return m.tick(w, e)
	case event.Handle:
		return m.handle(e)
	case event.WALWrite:
		return m.write(e)
	case event.FsyncStart:
		return m.fsyncStart(e)
	case event.FsyncDone:
		return m.fsyncDone(e)
	case event.Apply:
		return m.apply(e)
	case event.BatchStart:
		return m.batchStart(e)
	case event.BatchDone:
		return m.batchDone(e)
	case event.WatchSync:
		return m.watchSync(e)
	case event.SnapshotReceived:
		return m.snapshotReceived(w, e)
	case event.SnapshotInstall:
		return m.install(e)
	case event.PeerReport:
		return m.peerReport(w, e)
	case event.MemberStop:
		return m.stop(e)
	case event.SnapshotSave:
		return m.snapshotSave(e)
	case event.FilePurge:
		return m.purge(e)
	case event.ProgressRequest:
		return m.progress(w, e)
	case event.SnapshotDone:
		return m.snapshotDone(e)
	case event.RestoreStep:
		return m.restoreStep(e)
	case event.DeferredCommand:
		m.Campaign(e)
		return true
	}
	return m.doUpkeep(w, e)
}

// after plans work for a while from now.
func (m *Server) after(d clock.Time, w event.Task) { m.host.Schedule(m.host.Now()+d, w) }

// Clone copies the server for another host. It is copy-on-write, like the store, the log and the watchers in it.
func (m *Server) Clone(h Host) (*Server, error) {
	n := *m
	n.host = h
	n.disk = m.disk.Clone()
	if m.backend != nil {
		backend, err := m.backend.Clone()
		if err != nil {
			return nil, err
		}
		n.backend = backend
		n.mount()
	}
	n.restoring = m.restoring.clone(n.disk)
	n.stash = slices.Clone(m.stash)
	n.view, n.dirty = nil, true
	if m.up {
		n.node = m.node.Clone()
		n.wal = m.wal.Clone(n.disk)
		n.store = m.store.Clone(n.backend)
		n.hub = m.hub.Clone(n.store)
	}
	n.inbox, n.receiving = slices.Clone(m.inbox), slices.Clone(m.receiving)
	n.committed = slices.Clone(m.committed)
	n.waiting, n.unled = slices.Clone(m.waiting), slices.Clone(m.unled)
	n.reads, n.streams = slices.Clone(m.reads), slices.Clone(m.streams)
	n.upkeep = m.upkeep.clone()
	return &n, nil
}
