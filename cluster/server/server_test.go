package server

import (
	"strings"
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// testCluster runs three Servers on a network without faults.
type testCluster struct {
	t       *testing.T
	now     clock.Time
	events  uint64
	lastOp  api.OpID
	queue   clock.Queue[func(*event.Event)]
	servers map[raft.ID]*Server
	clients *fakeHost // collects the responses
}

// clusterHost is the Host of one member of a testCluster.
type clusterHost struct {
	*fakeHost
	c  *testCluster
	id raft.ID
}

func (h clusterHost) Now() clock.Time { return h.c.now }

func (h clusterHost) Schedule(at clock.Time, task event.Task) { h.c.schedule(at, h.id, task) }

func (h clusterHost) SendToPeer(to raft.ID, task event.Task) bool {
	task.From = h.id
	h.c.schedule(h.c.now+clock.Millisecond, to, task)
	return h.c.servers[to].Up()
}

func (h clusterHost) Send(msg *transport.Message, _ *event.Event) {
	h.c.queue.Push(h.c.now+clock.Millisecond, func(e *event.Event) {
		to := h.c.servers[msg.To]
		arrived := to.Up() && to.Deliver(msg, e)
		if msg.Type == raft.MsgSnap {
			h.c.schedule(h.c.now, h.id, event.Task{Kind: event.PeerReport, Msg: msg, Delivered: arrived})
		}
	})
}

func newTestCluster(t *testing.T, cfg config.Config) *testCluster {
	t.Helper()
	cfg.Nodes = 3
	cfg, err := cfg.Complete()
	must(t, err)
	c := &testCluster{t: t, servers: map[raft.ID]*Server{}, clients: newFakeHost()}
	for id := raft.ID(1); id <= 3; id++ {
		s := New(id, clusterHost{c.clients, c, id}, &cfg, t.TempDir(), nil)
		c.servers[id] = s
		s.Start(0)
		t.Cleanup(func() { must(t, s.Close()) })
	}
	c.servers[1].Campaign(c.nextEvent())
	c.runUntil("n1 is the leader", func() bool { return c.servers[1].Serving() && c.servers[1].raft.isLeader() })
	return c
}

func (c *testCluster) nextEvent() *event.Event {
	c.events++
	return &event.Event{ID: c.events}
}

func (c *testCluster) schedule(at clock.Time, id raft.ID, task event.Task) {
	s := c.servers[id]
	incarnation := s.Incarnation()
	c.queue.Push(at, func(e *event.Event) {
		if s.IsTaskValid(&task, incarnation) {
			s.Do(&task, e)
		}
	})
}

// runUntil runs events until done returns true. It fails the test after a minute of simulation time.
func (c *testCluster) runUntil(what string, done func() bool) {
	c.t.Helper()
	for deadline := c.now + 60*clock.Second; !done(); {
		next, ok := c.queue.Pop()
		if !ok || next.At > deadline {
			c.t.Fatalf("timed out waiting until %s", what)
		}
		c.now = next.At
		next.Value(c.nextEvent())
	}
}

// send sends a request without waiting for the response.
func (c *testCluster) send(id raft.ID, body api.Body) api.OpID {
	c.lastOp++
	c.servers[id].Serve(request(c.lastOp, body), c.nextEvent())
	return c.lastOp
}

func (c *testCluster) await(op api.OpID) *api.Response {
	c.t.Helper()
	c.runUntil("the response arrives", func() bool { return len(c.clients.responses[op]) > 0 })
	return c.clients.responses[op][0]
}

func (c *testCluster) put(key, value string) {
	c.t.Helper()
	equal(c.t, "error of the put", c.await(c.send(1, putBody(key, value))).Err, "")
}

// get returns the value that a linearizable read finds at a member.
func (c *testCluster) get(id raft.ID, key string) string {
	c.t.Helper()
	resp := c.await(c.send(id, getBody(key)))
	equal(c.t, "number of keys found", len(resp.KVs), 1)
	return string(resp.KVs[0].Value)
}

func TestAcknowledgedWriteSurvivesPowerLoss(t *testing.T) {
	c := newTestCluster(t, config.Config{})
	c.put("k", "v")
	for id := raft.ID(1); id <= 3; id++ {
		c.servers[id].Poweroff(c.nextEvent())
	}
	for id := raft.ID(1); id <= 3; id++ {
		c.servers[id].Start(0)
	}
	equal(t, "value", c.get(2, "k"), "v")
	equal(t, "incarnation", c.servers[2].Incarnation(), 2)
}

func TestCrashResetsConnections(t *testing.T) {
	c := newTestCluster(t, config.Config{})
	write, read := c.send(1, putBody("k", "v")), c.send(1, getBody("k"))
	c.servers[1].Crash(0)
	equal(t, "response to the write", c.await(write), &api.Response{Err: apierr.ErrConnReset, OutcomeUnknown: true})
	equal(t, "response to the read", c.await(read), &api.Response{Err: apierr.ErrConnReset})
	equal(t, "pending requests", c.servers[1].pendingRequests(), 0)
}

func TestPausedServerDefersRequests(t *testing.T) {
	c := newTestCluster(t, config.Config{})
	c.put("k", "v")
	c.servers[2].Pause()
	op, end := c.send(2, getBody("k")), c.now+clock.Second
	c.runUntil("a second has passed", func() bool { return c.now >= end })
	equal(t, "responses while paused", len(c.clients.responses[op]), 0)
	c.servers[2].Resume(c.nextEvent())
	equal(t, "keys found", len(c.await(op).KVs), 1)
}

func TestFsyncErrorStopsTheMember(t *testing.T) {
	c := newTestCluster(t, config.Config{})
	s := c.servers[2]
	s.InjectDiskFault(fault.DiskSpec{Verb: fault.DiskFsyncError, File: "wal"}, c.nextEvent())
	c.put("k", "v")
	c.runUntil("n2 stops", func() bool { return !s.Up() })
	if !strings.HasPrefix(s.DownReason(), "WAL: ") {
		t.Errorf("DownReason() = %q, want a WAL error", s.DownReason())
	}
}

func TestForceNewClusterRemovesTheOtherMembers(t *testing.T) {
	c := newTestCluster(t, config.Config{})
	c.put("k", "v")
	c.put("other", "v") // persists a commit index that covers k
	for id := raft.ID(1); id <= 3; id++ {
		c.servers[id].Crash(0)
	}
	s := c.servers[1]
	s.SetForceNewCluster(true)
	s.Start(0)
	equal(t, "value", c.get(1, "k"), "v")
	equal(t, "removed members", s.View().Removed, []uint64{2, 3})
}
