package server

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/disk"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// Server is one etcd member (etcd: EtcdServer). It owns the components, routes tasks and requests to them, and starts
// and stops the process. A Server is not safe for concurrent use.
type Server struct {
	env
	dir     DataDir
	restore restorer
	process

	up              bool
	paused          bool
	downReason      string                   // empty while the member is up
	lastRaft        raft.View                // Raft state at the time the process ended
	deferred        []clock.Item[event.Task] // tasks that came due while paused or during the initial corruption check
	forceNewCluster bool                     // whether the next start uses --force-new-cluster
	leaseReads      bool                     // whether Raft was started with ReadOnlyLeaseBased

	view  *state.MemberView // cached result of View
	dirty bool              // whether view is stale; set by every exported method that changes the server
}

// process holds the components whose state is in memory, and therefore lost in a crash.
type process struct {
	startedAt clock.Time
	recovery  *state.Recovery // for observers; nil unless this process is a restart
	shutdown  shutdown

	transport raftTransport
	raft      raftNode
	storage   storage
	proposer  proposer
	applyLoop applyLoop
	applier   applierV3
	state     stateMachine
	lock      backendLock
	batch     batchTx
	reads     readLoop
	readiness readiness
	snapshots snapshotter

	watches     watchServer
	leases      leaseServer
	expirer     leaseExpirer
	auth        authServer
	members     clusterServer
	maintenance maintenanceServer

	compactor   compactor
	autoCompact autoCompactor
	defrag      defragmenter
	checker     corruptionChecker
}

// New returns a server that has not been started. It keeps its backend database in the directory dir. origin is nil
// for a cluster that starts empty.
func New(id raft.ID, host Host, cfg *config.Config, dir string, origin *Origin) *Server {
	s := &Server{
		env:        env{id: id, host: host, config: cfg, clock: clock.NominalClock()},
		dir:        DataDir{path: dir, origin: origin, disk: disk.New()},
		downReason: state.DownNotStarted,
	}
	s.connect()
	return s
}

// connect sets the dependencies of all components. It must be called whenever the components are copied or reset.
func (s *Server) connect() {
	v, dir, r, sm, lock, prop := &s.env, &s.dir, &s.raft, &s.state, &s.lock, &s.proposer

	s.dir.env = v
	s.restore.inject(v, dir)
	s.storage.inject(v, dir)
	s.state.inject(v, dir)

	s.transport.inject(v, &s.snapshots)
	s.raft.inject(v, &s.transport, &s.storage, s)
	s.proposer.inject(v, r, sm, s)
	s.applyLoop.inject(v, r, sm, lock, prop, s)
	s.applier.inject(v, sm, prop, &s.leases, &s.auth, &s.compactor)
	s.batch.inject(v, sm, dir, lock)
	s.reads.inject(v, r, sm, lock, &s.auth)
	s.readiness.inject(v, r, sm, s)
	s.snapshots.inject(v, r, &s.storage, dir, sm, lock, s)

	s.watches.inject(v, r, sm, lock)
	s.expirer.inject(v, r, sm, prop, &s.transport, s)
	s.leases.inject(v, r, sm, prop, &s.expirer, &s.applyLoop)
	s.auth.inject(v, r, sm, prop, &s.batch)
	s.members.inject(v, r, sm, prop)
	s.maintenance.inject(v, r, sm, dir, prop)

	s.compactor.inject(v, sm, lock, prop)
	s.autoCompact.inject(v, r, sm, prop)
	s.defrag.inject(v, sm, dir, lock, s)
	s.checker.inject(v, r, sm, lock, prop)
}

// resetProcess discards all in-memory state.
func (s *Server) resetProcess() {
	s.process, s.requestSeq, s.metrics = process{}, 0, metrics{}
	s.connect()
}

// Serve handles a client request. The response goes to Host.Respond, immediately or in a later event. Like Do, Serve
// reports whether anything happened.
func (s *Server) Serve(req *api.Request, e *event.Event) bool {
	return s.Do(&event.Task{Kind: event.ClientRequest, Op: req.ID, Request: req}, e)
}

// Deliver accepts a Raft message from a peer (etcd: Process). It returns false if the sender has been removed from the
// cluster, in which case the message is ignored.
func (s *Server) Deliver(msg *transport.Message, e *event.Event) bool {
	switch {
	case s.members.rejectsPeer(msg.From):
		return false
	case msg.Type == raft.MsgSnap:
		s.snapshots.receive(msg, e)
	default:
		s.transport.enqueue(msg, e)
	}
	s.dirty = true
	return true
}

// Do runs a task that is due and records the outcome in e. It reports whether anything happened. A paused server
// defers the task until it is resumed.
func (s *Server) Do(task *event.Task, e *event.Event) bool {
	if s.mustDefer(task) {
		s.deferred = append(s.deferred, clock.Item[event.Task]{At: s.now(), Value: *task})
		return false
	}
	happened, err := s.run(task, e)
	if err != nil {
		s.fatal(err, e)
		happened = true
	}
	s.dirty = true
	return s.StopOnFatalError(e) || happened
}

// run passes a task to the component that handles it. An error is fatal to the process.
func (s *Server) run(task *event.Task, e *event.Event) (happened bool, err error) {
	switch task.Kind {
	case event.ClientRequest:
		s.startRequestTimer(task, e)
		s.serve(task.Request, e)
	case event.RequestTimeout:
		return s.requestTimeout(task.Request, e), nil
	case event.Tick:
		return s.tick(task, e), nil
	case event.Handle:
		return s.raft.step(e), nil
	case event.PeerReport:
		s.raft.reportDelivery(task.Msg, task.Delivered, e)
	case event.DeferredCommand:
		s.Campaign(e)
	case event.WALWrite:
		err = s.raft.save(e)
	case event.FsyncStart:
		s.raft.startFsync(e)
	case event.FsyncDone:
		err = s.raft.finishFsync(e)
	case event.Apply:
		return s.applyLoop.applyNext(e), nil
	case event.BatchStart:
		return s.batch.startCommit(e), nil
	case event.BatchDone:
		if s.batch.finishCommit(e) {
			s.backendUnlocked(e)
		}
	case event.WatchSync:
		return s.watches.sync(e), nil
	case event.ProgressRequest:
		return s.watches.progress(task, e), nil
	default:
		return s.runBackground(task, e)
	}
	return true, err
}

// runBackground dispatches the background tasks, those that are not part of serving a read or write, to their
// components.
func (s *Server) runBackground(task *event.Task, e *event.Event) (happened bool, err error) {
	switch task.Kind {
	case event.SnapshotSave:
		return s.snapshots.save(e)
	case event.SnapshotDone:
		return true, s.snapshots.finishSave(e)
	case event.SnapshotReceived:
		s.snapshots.finishReceive(task.Msg, e)
		s.transport.enqueue(task.Msg, e)
		return true, nil
	case event.SnapshotInstall:
		return s.snapshots.install(e)
	case event.FilePurge:
		return s.storage.purge(e)
	case event.RestoreStep:
		return true, s.restoreStep(e)
	case event.MemberStop:
		e.Err = apierr.ErrMemberRemoved.Error()
		s.kill(state.DownRemoved, e.ID)
		return true, nil
	case event.Shutdown:
		return s.continueShutdown(task.Cause, e), nil
	case event.LeaseCheck:
		return s.expirer.check(e), nil
	case event.LeaseExpire:
		return s.expirer.revokeExpired(e), nil
	case event.CompactBatch:
		return s.compactor.step(e), nil
	case event.AutoCompact:
		return s.autoCompact.run(e), nil
	case event.DefragStep:
		return s.defrag.step(e), nil
	case event.CorruptCheck:
		return s.checker.onTimer(task, e), nil
	case event.InitialCheck:
		return s.finishInitialCheck(e), nil
	case event.PeerRequest, event.PeerResponse:
		return s.servePeer(task, e), nil
	}
	return false, nil
}

// servePeer handles a peer message that bypasses Raft; etcd sends these over HTTP. A message that carries a client
// request is about a lease, and any other belongs to a corruption check.
func (s *Server) servePeer(task *event.Task, e *event.Event) bool {
	switch isLease := task.Request != nil; {
	case task.Kind == event.PeerRequest && isLease:
		s.leases.serveQuery(&leaseQuery{Request: task.Request, from: task.From}, e)
	case task.Kind == event.PeerRequest:
		s.checker.serveHash(task, e)
	case isLease:
		s.leases.relayResponse(task, e)
	default:
		return s.checker.receiveHash(task, e)
	}
	return true
}

// tick advances Raft's logical clock and runs the retries that are driven by it. A paused member misses its ticks.
func (s *Server) tick(task *event.Task, e *event.Event) bool {
	if !task.Late {
		if s.paused || !s.raft.tickDue() {
			return false // scheduled before a pause or a change of the clock rate
		}
		s.raft.scheduleTick()
		if s.raft.postponeTick() {
			e.Note.Code = event.WaitingForDisk
			return true
		}
	}
	s.raft.tick(e)
	s.reads.retry()
	s.readiness.publish(e)
	s.raft.processReady(e)
	s.watches.monitorLeader(e)
	return true
}

// Pause suspends the process as SIGSTOP does: tasks are deferred, and ticks are missed.
func (s *Server) Pause() { s.paused, s.dirty = true, true }

// Resume continues a paused process. Deferred tasks run immediately, and ticks start again.
func (s *Server) Resume(e *event.Event) {
	s.paused, s.dirty = false, true
	s.rescheduleDeferred()
	if !s.checker.initial {
		s.raft.scheduleTick()
	}
	s.watches.flush(e) // a slow client may have started reading again
}

// mustDefer reports whether task has to wait because the member is paused or is running its initial corruption check.
func (s *Server) mustDefer(task *event.Task) bool {
	return s.paused && (task.Kind != event.Tick || task.Late) ||
		s.checker.initial && task.Kind != event.PeerResponse && task.Kind != event.InitialCheck
}

// rescheduleDeferred hands the deferred tasks back to the Host.
func (s *Server) rescheduleDeferred() {
	for _, item := range s.deferred {
		s.host.Schedule(max(s.now(), item.At), item.Value)
	}
	s.deferred = nil
}

// IsTaskValid reports whether a task that was scheduled by the given incarnation should still be passed to Do.
func (s *Server) IsTaskValid(task *event.Task, incarnation uint32) bool {
	if task.Kind == event.RestoreStep {
		return s.restore.running && s.restore.startedBy == task.Generation
	}
	return s.up && s.incarnation == incarnation
}

// ShouldDefer reports whether Do would currently make no progress on task, because the server is paused or is running
// its initial corruption check.
func (s *Server) ShouldDefer(task *event.Task) bool { return s.paused || s.mustDefer(task) }
