package server

import (
	"bytes"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/raft"
	"etcdscope/watch"
)

// createWatch starts a watcher for a client. The client's rights are checked now, and not again.
func (m *Server) createWatch(o *api.Request, e *event.Event) {
	if _, away := m.turnedAway(o, e); away {
		return
	}
	w, refusal := o.Body.(*api.Watch), &api.Response{Rev: m.store.Revision()}
	switch {
	case m.lead == raft.None && m.wantsLeader(o):
		e.Err, refusal.Rev = apierr.ErrNoLeader, 0 // the stream ends, and that has no header
	case o.NextRev < 0:
		e.Err = apierr.ErrCompacted
	case o.Caller.External() && len(w.End) > 0 && bytes.Compare(w.Key, w.End) >= 0: // a simulated client waits for nothing
		e.Err = "mvcc: watcher range is empty"
	}
	if refusal.Err = e.Err; e.Err != "" {
		m.host.Respond(o.ID, refusal, e.ID)
		return
	}
	id := m.hub.Open(watch.Options{
		Key: w.Key, End: w.End, StartRev: o.NextRev, PrevKV: w.PrevKV, NoPut: w.NoPut, NoDelete: w.NoDelete,
		AtOnce: o.Caller.External(), Request: uint64(o.ID),
	})
	m.streams = append(m.streams, stream{Request: o, id: id})
	m.host.Respond(o.ID, &api.Response{Created: id, Rev: m.store.Revision()}, e.ID)
	m.pushWatches(e)
	if w.ProgressNotify {
		m.notifyLater(o.ID, e.ID)
	}
}

// byItself marks the progress that nobody asks for.
const byItself = 1

func (m *Server) notifyLater(op api.OpID, by uint64) {
	m.after(m.config.Flags.ProgressEvery(), event.Task{Kind: event.ProgressRequest, Op: op, Generation: byItself, Cause: by})
}

// hangUp breaks all connections of a member that dies: its clients cannot know what became of their writes.
func (m *Server) hangUp(by uint64) {
	broken := func(r *api.Request, unknown bool) {
		m.host.Respond(r.ID, &api.Response{Err: apierr.ErrConnReset, OutcomeUnknown: unknown}, by)
	}
	for _, w := range slices.Concat(m.waiting, m.unled) {
		broken(w.Request, true)
	}
	for _, r := range m.reads {
		broken(r.Request, false)
	}
	if m.defrag != nil {
		for _, r := range append(slices.Clip(m.defrag.stalled), m.defrag.Request) {
			broken(r, false)
		}
	}
	for _, r := range m.backups {
		broken(r, false)
	}
	for _, r := range m.earlier {
		broken(r, true)
	}
	for _, s := range m.streams {
		broken(s.Request, false)
	}
}

// noLeaderMost is for how many election timeouts a member may know no leader before it cancels the watches that ask
// for one (etcd maxNoLeaderCnt).
const noLeaderMost = 3

// wantsLeader says whether a watch is not to be served by a member that knows no leader.
func (m *Server) wantsLeader(r *api.Request) bool {
	return (r.Body.(*api.Watch).RequireLeader || r.Caller.RequireLeader) && m.config.On(config.RuleWatchRequiresLeader)
}

// monitorLeader counts the ticks without a leader, and cancels the watches that ask for one when there are too many: a
// member that is cut off would never have anything to say.
func (m *Server) monitorLeader(e *event.Event) {
	if m.lead != raft.None {
		m.leaderless = 0
		return
	}
	if m.leaderless++; m.leaderless < noLeaderMost*m.config.Timing.ElectionMin {
		return
	}
	keep := m.streams[:0:0]
	for _, s := range m.streams {
		if !m.wantsLeader(s.Request) {
			keep = append(keep, s)
			continue
		}
		m.hub.Cancel(s.id)
		m.host.Respond(s.ID, &api.Response{Err: apierr.ErrNoLeader}, e.ID)
	}
	m.streams = keep
}

// progress answers how far a watch is, or not at all: an answer ahead of events would make the client go on behind
// them. A real program asks for all watches of its stream at once. The member itself tells a watch now and then, if it
// had nothing else to tell.
func (m *Server) progress(w *event.Task, e *event.Event) bool {
	i := slices.IndexFunc(m.streams, func(s stream) bool { return s.ID == w.Op })
	if i < 0 {
		return false
	}
	s := &m.streams[i]
	about, ids := s.id, []watch.ID{s.id}
	switch {
	case w.Generation == byItself:
		m.notifyLater(w.Op, e.ID)
		if s.busy {
			s.busy = false
			return false
		}
	case s.Caller.External():
		about, ids = 0, m.together(s.Caller.RPC)
	}
	rev, ok := m.hub.RequestProgressAll(ids)
	if !ok {
		e.Note.Code = event.WatcherUnsynced
		return true
	}
	e.Payload = &event.Revision{Rev: rev}
	batch := watch.Response{Watcher: about, Revision: rev}
	m.host.Respond(s.ID, &api.Response{Batches: []watch.Response{batch}}, e.ID)
	return true
}

// together are the watchers of the stream to which a watch belongs.
func (m *Server) together(one api.RPC) (ids []watch.ID) {
	for i := range m.streams {
		if m.streams[i].Caller.RPC.ID == one.ID {
			ids = append(ids, m.streams[i].id)
		}
	}
	return ids
}

// watchSync is one round for watchers that are behind.
func (m *Server) watchSync(e *event.Event) bool {
	m.syncDue = false
	if !m.hub.NeedsSync() || m.defrag != nil {
		return false
	}
	m.hub.Sync()
	m.pushWatches(e)
	return true
}

// FlushWatches sends what the server holds back for clients that have begun to read again.
func (m *Server) FlushWatches(e *event.Event) {
	if m.up && !m.paused {
		m.pushWatches(e)
		m.dirty = true
	}
}

// pushWatches sends what watchers have waiting to their clients and schedules the next round if one is needed.
func (m *Server) pushWatches(e *event.Event) {
	for _, id := range m.hub.Waiting() {
		s := m.stream(id)
		if s == nil || !m.host.ClientReady(s.ID) {
			continue
		}
		for batches := m.hub.Take(id); batches != nil; batches = m.hub.Take(id) {
			if last := len(batches) - 1; last > 0 && batches[last].CompactRevision != 0 { // the end is an answer of its own
				m.host.Respond(s.ID, &api.Response{Batches: batches[:last]}, e.ID)
				batches = batches[last:]
			}
			m.host.Respond(s.ID, &api.Response{Batches: batches}, e.ID)
			s.busy = true
		}
	}
	if !m.syncDue && m.hub.NeedsSync() {
		m.syncDue = true
		m.after(m.config.Timing.WatchSync, event.Task{Kind: event.WatchSync, Cause: e.ID})
	}
}

// stream is a client's watch on this member.
type stream struct {
	*api.Request
	id   watch.ID
	busy bool // it was told something since it was told how far it is
}

func (m *Server) stream(id watch.ID) *stream {
	for i := range m.streams {
		if m.streams[i].id == id {
			return &m.streams[i]
		}
	}
	return nil
}
