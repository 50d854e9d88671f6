package cluster

import (
	"fmt"
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/raft"
	"etcdscope/scopetest/effort"
)

// TestNothingAcknowledgedIsLost crashes all members at every event of a run, once with kill -9 and once with a power
// loss. After a restart, every acknowledged write must be present.
func TestNothingAcknowledgedIsLost(t *testing.T) {
	for _, kind := range []opcode.Code{opcode.Crash, opcode.Poweroff} {
		for _, nodes := range []int{1, 3, 5} {
			t.Run(fmt.Sprintf("%v/nodes=%d", kind, nodes), func(t *testing.T) {
				t.Parallel()
				crashAtEveryEvent(t, config.Config{Seed: 11, Nodes: nodes, Flags: frequentSnapshots}, kind)
			})
		}
	}
}

func crashAtEveryEvent(t *testing.T, cfg config.Config, kind opcode.Code) {
	c := start(t, cfg)
	w := writer{c: c}
	var e event.Event
	acked := map[string]string{}
	for c.leader() == raft.None {
		w.step(t, &e)
	}
	for i := range 220 * cfg.Nodes {
		w.step(t, &e)
		recordAck(acked, c, &e)
		if i%effort.Pick(23, 1, 1) == 0 {
			crashAndCheck(t, c, kind, acked)
		}
	}
	if len(acked) < 5 {
		t.Fatalf("only %d writes were acknowledged; the test needs at least 5", len(acked))
	}
}

// recordAck adds the put that e acknowledges, if any, to acked.
func recordAck(acked map[string]string, c *Cluster, e *event.Event) {
	o, _ := c.clients.Op(e.Op)
	if e.Kind != event.ClientResponse || o == nil || o.State != api.OpDone {
		return
	}
	if put := o.KVOp().Put; put != nil {
		acked[string(put.Key)] = string(put.Value)
	}
}

// crashAndCheck crashes and restarts a clone of c, then checks that every member has every acknowledged write.
func crashAndCheck(t *testing.T, c *Cluster, kind opcode.Code, acked map[string]string) {
	t.Helper()
	d, err := c.Clone()
	if err != nil {
		t.Fatal(err)
	}
	defer closeCluster(t, d)
	var e event.Event
	for _, k := range []opcode.Code{kind, opcode.Restart} {
		if err := d.Do(ToMembers(k, allMembers(d)...), &e); err != nil {
			t.Fatal(err)
		}
	}
	for _, m := range d.members {
		if !m.Up() {
			t.Fatalf("event %d: n%d failed to start: %s", c.events, m.ID(), m.DownReason())
		}
	}
	runUntil(t, d, 10*clock.Second, func() bool { return converged(d) })
	for _, m := range d.View().Members {
		for k, v := range acked {
			if kv, ok := m.Store.Get(
				k,
				0,
			); !ok || len(kv.Value) < len(v) ||
				len(kv.Value) == len(v) && string(kv.Value) < v {
				t.Fatalf(
					"event %d, %v: n%d has %s=%q, acknowledged value is %q",
					c.events,
					kind,
					m.ID,
					k,
					kv.Value,
					v,
				)
			}
		}
	}
}

// converged reports whether there is a leader and all members have applied its whole log.
func converged(c *Cluster) bool {
	lead := c.leader()
	if lead == raft.None {
		return false
	}
	last := c.member(lead).Raft().Last
	for _, m := range c.members {
		if m.Raft().Applied != last {
			return false
		}
	}
	return last > 0
}

func allMembers(c *Cluster) []raft.ID {
	var ids []raft.ID
	for _, m := range c.members {
		ids = append(ids, m.ID())
	}
	return ids
}

func start(t *testing.T, cfg config.Config) *Cluster {
	t.Helper()
	c, err := New(cfg, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { closeCluster(t, c) })
	return c
}

func closeCluster(t *testing.T, c *Cluster) {
	if err := c.Close(); err != nil {
		t.Error(err)
	}
}

// runUntil steps c until ok returns true. It fails the test if that takes longer than limit in virtual time.
func runUntil(t *testing.T, c *Cluster, limit clock.Time, ok func() bool) {
	t.Helper()
	var e event.Event
	for end := c.now + limit; !ok(); {
		if !c.Step(&e) || c.now > end {
			t.Fatalf("not reached by %v: %v", c.now, e.Kind)
		}
	}
}
