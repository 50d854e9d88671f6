package server

import (
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/disk"
	"etcdscope/cluster/event"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// readyRecorder is a raftReadyHandler that records what it is told.
type readyRecorder struct {
	committed     []raft.Entry
	leaderChanges int
}

func (r *readyRecorder) updateLeadership(raft.ID, *event.Event)          { r.leaderChanges++ }
func (r *readyRecorder) readIndexConfirmed(raft.ReadState, *event.Event) {}
func (r *readyRecorder) readyProcessed(*event.Event)                     {}
func (r *readyRecorder) entriesPersisted()                               {}
func (r *readyRecorder) snapshotPersisted(*event.Event)                  {}

func (r *readyRecorder) entriesCommitted(entries []raft.Entry, _ uint64, _ *event.Event) {
	r.committed = append(r.committed, entries...)
}

// newFollower returns a raftNode that has accepted, but not yet persisted, one committed entry from the leader n2.
func newFollower(f *fixture) (*raftNode, *readyRecorder) {
	r, t, handler := &raftNode{}, &raftTransport{}, &readyRecorder{}
	t.inject(f.env, nil)
	r.inject(f.env, t, openStorage(f), handler)
	conf := f.dir.initialConfState()
	node, err := raft.New(f.env.raftConfig(), raft.Persisted{Snapshot: raft.SnapshotMeta{Conf: conf}})
	must(f.t, err)
	r.node = node
	deliver(r, raft.Message{Type: raft.MsgApp, Entries: []raft.Entry{{Term: 1, Index: 1}}, Commit: 1})
	return r, handler
}

// deliver steps a message from n2 at term 1.
func deliver(r *raftNode, m raft.Message) {
	m.From, m.To, m.Term = 2, 1, 1
	r.transport.enqueue(&transport.Message{Message: m}, newEvent())
	r.step(newEvent())
}

func sentTypes(f *fixture) (types []raft.MessageType) {
	for _, msg := range f.host.sent {
		types = append(types, msg.Type)
	}
	return types
}

// startPersisting runs the WAL write and starts the fsync.
func startPersisting(f *fixture, r *raftNode) {
	f.takeTask(event.WALWrite)
	must(f.t, r.save(newEvent()))
	f.takeTask(event.FsyncStart)
	r.startFsync(newEvent())
	f.takeTask(event.FsyncDone)
}

func TestRaftNodeRespondsOnlyAfterFsync(t *testing.T) {
	f := newFixture(t, config.Config{})
	r, handler := newFollower(f)
	equal(t, "leader", r.leader(), 2)
	equal(t, "leader changes", handler.leaderChanges, 1)
	startPersisting(f, r)
	deliver(r, raft.Message{Type: raft.MsgHeartbeat})
	equal(t, "messages during the fsync", sentTypes(f), nil)

	must(t, r.finishFsync(newEvent()))
	equal(t, "messages", sentTypes(f), []raft.MessageType{raft.MsgAppResp, raft.MsgHeartbeatResp})
	equal(t, "committed entries", len(handler.committed), 1)
}

func TestRaftNodeKeepsOneTickWhileBlocked(t *testing.T) {
	f := newFixture(t, config.Config{})
	r, _ := newFollower(f)
	startPersisting(f, r)
	equal(t, "first tick postponed", r.postponeTick(), true)
	equal(t, "second tick postponed", r.postponeTick(), true)
	must(t, r.finishFsync(newEvent()))
	equal(t, "tick is late", f.takeTask(event.Tick).Late, true)
	equal(t, "second tick scheduled", f.hasTask(event.Tick), false)
	equal(t, "blocked before the tick", r.blocked(), true)
	r.tick(newEvent())
	equal(t, "blocked after the tick", r.blocked(), false)
}

func TestRaftNodeDoesNotAcknowledgeAFailedFsync(t *testing.T) {
	f := newFixture(t, config.Config{})
	r, _ := newFollower(f)
	f.dir.disk.Inject(disk.Fault{Kind: disk.SyncError})
	startPersisting(f, r)
	if err := r.finishFsync(newEvent()); err == nil {
		t.Error("finishFsync succeeded")
	}
	equal(t, "messages", sentTypes(f), nil)
}
