package server

import (
	"bytes"
	"cmp"
	"slices"
	"sort"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/raft"
	"etcdscope/watch"
)

// watchServer connects clients' watch streams to the watchers of the state machine.
type watchServer struct {
	*env
	raft  raftInterface
	state *stateMachine
	lock  *backendLock

	streams       []watchStream // in order of creation, and therefore sorted by watcher
	syncScheduled bool          // whether a WatchSync task is pending
	noLeaderTicks int           // consecutive ticks without a known leader
}

// watchStream is one watch of a client.
type watchStream struct {
	*api.Request
	watcher    watch.ID
	sentEvents bool // whether anything was sent since the last periodic progress notification
}

const (
	// maxNoLeaderCnt is the number of election timeouts without a leader after which etcd cancels the streams that
	// require one.
	maxNoLeaderCnt = 3

	// periodicProgress marks a ProgressRequest task that comes from the progress timer rather than from a client.
	periodicProgress = 1
)

func (w *watchServer) inject(v *env, r raftInterface, sm *stateMachine, lock *backendLock) {
	w.env, w.raft, w.state, w.lock = v, r, sm, lock
}

func (w *watchServer) unshare() { w.streams = slices.Clone(w.streams) }

// create starts a watch. Permissions are checked only here, not for each event.
func (w *watchServer) create(req *api.Request, e *event.Event) {
	if _, ok := w.state.authorizeOrReject(req, e); !ok {
		return
	}
	body, resp := req.Body.(*api.Watch), w.state.newResponse()
	switch {
	case w.raft.leader() == raft.None && w.requiresLeader(req):
		e.Err, resp.Rev = apierr.ErrNoLeader, 0 // a stream error has no response header
	case req.NextRev < 0:
		e.Err = apierr.ErrCompacted
	case req.Caller.External() && len(body.End) > 0 && bytes.Compare(body.Key, body.End) >= 0:
		e.Err = "mvcc: watcher range is empty" // a simulated client gets a watch that never fires instead
	}
	if resp.Err = e.Err; e.Err != "" {
		w.respond(req, resp, e)
		return
	}
	resp.Created = w.state.watchers.Open(watch.Options{
		Key: body.Key, End: body.End, StartRev: req.NextRev, PrevKV: body.PrevKV, NoPut: body.NoPut,
		NoDelete: body.NoDelete, EarlyProgress: req.Caller.External(), Request: uint64(req.ID),
	})
	w.streams = append(w.streams, watchStream{Request: req, watcher: resp.Created})
	w.respond(req, resp, e)
	w.flush(e)
	if body.ProgressNotify {
		w.scheduleProgress(req.ID, e.ID)
	}
}

// flush sends queued watch responses to the clients that are reading, and schedules a sync if a watcher is unsynced.
func (w *watchServer) flush(e *event.Event) {
	hub := w.state.watchers
	for _, id := range hub.Waiting() {
		s := w.streamOf(id)
		if s == nil || !w.host.ClientReady(s.ID) {
			continue
		}
		for batches := hub.Take(id); batches != nil; batches = hub.Take(id) {
			// If the last batch cancels the watch because of a compaction, it is sent as a separate response.
			if last := len(batches) - 1; last > 0 && batches[last].CompactRevision != 0 {
				w.respond(s.Request, &api.Response{Batches: batches[:last]}, e)
				batches = batches[last:]
			}
			w.respond(s.Request, &api.Response{Batches: batches}, e)
			s.sentEvents = true
		}
	}
	if !w.syncScheduled && hub.NeedsSync() {
		w.syncScheduled = true
		w.after(w.config.Timing.WatchSync, event.Task{Kind: event.WatchSync, Cause: e.ID})
	}
}

// sync runs one round of catching up unsynced watchers (etcd: syncWatchersLoop).
func (w *watchServer) sync(e *event.Event) bool {
	w.syncScheduled = false
	if !w.state.watchers.NeedsSync() || w.lock.defragmenting {
		return false
	}
	w.state.watchers.Sync()
	w.flush(e)
	return true
}

func (w *watchServer) scheduleProgress(op api.OpID, cause uint64) {
	task := event.Task{Kind: event.ProgressRequest, Op: op, Generation: periodicProgress, Cause: cause}
	w.after(w.config.Flags.ProgressInterval(), task)
}

// progress sends a progress notification. It sends none while the watcher has undelivered events, because a client that
// resumed from the reported revision would miss them. A request from an external client covers all watches on its gRPC
// stream. A periodic notification is skipped if events were sent in the last interval.
func (w *watchServer) progress(task *event.Task, e *event.Event) bool {
	i := w.indexOf(task.Op)
	if i < 0 {
		return false
	}
	s := &w.streams[i]
	reported, watchers := s.watcher, []watch.ID{s.watcher}
	switch {
	case task.Generation == periodicProgress:
		w.scheduleProgress(task.Op, e.ID)
		if s.sentEvents {
			s.sentEvents = false
			return false
		}
	case s.Caller.External():
		reported, watchers = 0, w.watchersOn(s.Caller.RPC)
	}
	rev, ok := w.state.watchers.RequestProgressAll(watchers)
	if !ok {
		e.Note.Code = event.WatcherUnsynced
		return true
	}
	e.Payload = &event.Revision{Rev: rev}
	w.respond(s.Request, &api.Response{Batches: []watch.Response{{Watcher: reported, Revision: rev}}}, e)
	return true
}

// watchersOn returns the watchers that share the gRPC stream rpc.
func (w *watchServer) watchersOn(rpc api.RPC) (ids []watch.ID) {
	for _, s := range w.streams {
		if s.Caller.RPC.ID == rpc.ID {
			ids = append(ids, s.watcher)
		}
	}
	return ids
}

// requiresLeader reports whether a watch must not be served by a member that has no leader.
func (w *watchServer) requiresLeader(req *api.Request) bool {
	return (req.Body.(*api.Watch).RequireLeader || req.Caller.RequireLeader) && w.ruleOn(config.RuleWatchRequiresLeader)
}

// monitorLeader runs on every tick. If there has been no leader for too long, it cancels the watches that require a
// leader. On a partitioned member, those watches would otherwise stay open forever without receiving events.
func (w *watchServer) monitorLeader(e *event.Event) {
	if w.raft.leader() != raft.None {
		w.noLeaderTicks = 0
		return
	}
	if w.noLeaderTicks++; w.noLeaderTicks < maxNoLeaderCnt*w.config.Timing.ElectionMin {
		return
	}
	var remaining []watchStream
	for _, s := range w.streams {
		if !w.requiresLeader(s.Request) {
			remaining = append(remaining, s)
			continue
		}
		w.state.watchers.Cancel(s.watcher)
		w.respond(s.Request, &api.Response{Err: apierr.ErrNoLeader}, e)
	}
	w.streams = remaining
}

func (w *watchServer) indexOf(op api.OpID) int {
	return slices.IndexFunc(w.streams, func(s watchStream) bool { return s.ID == op })
}

func (w *watchServer) streamOf(id watch.ID) *watchStream {
	i, ok := sort.Find(len(w.streams), func(i int) int { return cmp.Compare(id, w.streams[i].watcher) })
	if !ok {
		return nil
	}
	return &w.streams[i]
}

// cancel ends the watch op and reports whether the watch existed. It modifies a copy of the list of streams, because
// resetConnections may be iterating over the original.
func (w *watchServer) cancel(op api.OpID) bool {
	i := w.indexOf(op)
	if i < 0 {
		return false
	}
	w.state.watchers.Cancel(w.streams[i].watcher)
	w.streams = slices.Delete(slices.Clone(w.streams), i, i+1)
	return true
}

func (w *watchServer) resetConnections(cause uint64) {
	for _, s := range w.streams {
		w.resetConnection(s.Request, false, cause)
	}
}
