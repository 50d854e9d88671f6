package cluster

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// savedFile returns a snapshot of a cluster with a few keys, some written twice, and a listing of those keys.
func savedFile(t *testing.T) (file []byte, keys string) {
	t.Helper()
	c := start(t, config.Config{Seed: 3, Nodes: 3})
	runUntil(t, c, 10*clock.Second, func() bool { return c.leader() != raft.None })
	for _, key := range []string{"a", "b", "a", "c", "b"} {
		var e event.Event
		if err := c.Do(Line(fmt.Sprintf("put %s 'of %[1]s'", key)), &e); err != nil {
			t.Fatal(err)
		}
		runUntil(t, c, 10*clock.Second, func() bool { return c.clients.Client(1).Pending == 0 })
	}
	lead := c.member(c.leader())
	db, err := lead.Store().Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	if _, err := (&api.Backup{File: db}).WriteTo(&out); err != nil {
		t.Fatal(err)
	}
	if keys, err = keysAt(lead.Store(), 0); err != nil || keys == "" {
		t.Fatal(keys, err)
	}
	return out.Bytes(), keys
}

// restored returns a cluster in which a restore has just started.
func restored(t *testing.T, cfg config.Config, opts *control.Restore) *Cluster {
	t.Helper()
	c := start(t, cfg)
	var e event.Event
	if err := c.Do(restoreCommand(c, opts), &e); err != nil {
		t.Fatal(err)
	}
	return c
}

func restoreCommand(c *Cluster, opts *control.Restore) control.Command {
	return control.Command{
		Kind:   opcode.SnapshotRestore,
		Action: &funcAction{c.CheckRestore(opts), func(e *event.Event) { c.Restore(opts, e) }},
	}
}

// TestRestoreInterrupted interrupts a restore at each event, with kill -9 and with a power loss. Each member must then
// either start, or report an incomplete restore and start after being wiped. In the end, every member must have exactly
// the snapshot's keys.
func TestRestoreInterrupted(t *testing.T) {
	file, keys := savedFile(t)
	rejected := map[string]int{}
	for _, x := range []struct {
		config.Config
		control.Restore
	}{
		{config.Config{Seed: 1, Nodes: 1}, control.Restore{}},
		{config.Config{Seed: 2, Nodes: 3}, control.Restore{BumpRevision: 1000, MarkCompacted: true}},
		{config.Config{Seed: 3, Nodes: 2, Profile: config.ProfileEtcd}, control.Restore{Nodes: 3}},
	} {
		cfg, opts := x.Config, x.Restore
		opts.Snapshot = file
		c := restored(t, cfg, &opts)
		steps := 0
		for ; !settled(c); steps++ {
			for _, kind := range []opcode.Code{opcode.Crash, opcode.Poweroff} {
				reasons, err := interruptRestore(t, c, kind, keys)
				if err != nil {
					t.Fatal(err)
				}
				for why, n := range reasons {
					rejected[why] += n
				}
			}
			var e event.Event
			c.Step(&e)
		}
		if steps < 8*c.config.Nodes {
			t.Errorf("%d members were restored and settled in %d events, which is implausibly few", c.config.Nodes, steps)
		}
	}
	for _, why := range []string{"there is no WAL", "raft: "} {
		known := func(s string) bool { return strings.HasPrefix(s, "the restore did not finish ("+why) }
		if !slices.ContainsFunc(slices.Collect(maps.Keys(rejected)), known) {
			t.Errorf("no member was ever down with %q, only %v", why, rejected)
		}
	}
}

// interruptRestore crashes a clone of c, recovers it as an operator would, and checks the keys. It returns the number
// of members that failed to start, by reason.
func interruptRestore(t *testing.T, c *Cluster, kind opcode.Code, keys string) (rejected map[string]int, err error) {
	t.Helper()
	d, err := c.Clone()
	if err != nil {
		t.Fatal(err)
	}
	defer closeCluster(t, d)
	members := allMembers(d)[:d.config.Nodes] // the old cluster may have been larger
	mustDo(t, d, kind, members)
	mustDo(t, d, opcode.Restart, members)
	rejected = map[string]int{}
	for _, id := range members {
		m := d.member(id)
		if m.Up() {
			continue
		}
		if rejected[m.DownReason()]++; m.DownReason() != state.DownRestoring {
			mustDo(t, d, opcode.Wipe, []raft.ID{id})
			mustDo(t, d, opcode.Restart, []raft.ID{id})
		}
	}
	runUntil(t, d, 30*clock.Second, func() bool { return settled(d) })
	for _, id := range members {
		m := d.member(id)
		got, err := keysAt(m.Store(), 0)
		if err != nil || got != keys {
			return rejected, fmt.Errorf("%v at event %d: n%d has %s, %v; want %s", kind, c.events, m.ID(), got, err, keys)
		}
	}
	return rejected, nil
}

// TestRestoreOnAFullDisk checks that a restore fails with ENOSPC on a full disk, and succeeds after the disk is
// repaired.
func TestRestoreOnAFullDisk(t *testing.T) {
	file, _ := savedFile(t)
	c := restored(t, config.Config{Seed: 1, Nodes: 1}, &control.Restore{Snapshot: file})
	var e event.Event
	full := Line("disk fill n1 300")
	if err := c.Do(full, &e); err != nil {
		t.Fatal(err)
	}
	for c.member(1).DownReason() == state.DownRestoring {
		c.Step(&e)
	}
	if m := c.member(1); m.Up() || !strings.Contains(m.DownReason(), "no space left on device") || !e.DiskFailed {
		t.Fatalf("n1 is up: %v, down: %q", m.Up(), m.DownReason())
	}
	repair := Line("disk repair n1")
	if err := c.Do(repair, &e); err != nil {
		t.Fatal(err)
	}
	mustDo(t, c, opcode.Wipe, []raft.ID{1})
	mustDo(t, c, opcode.Restart, []raft.ID{1})
	runUntil(t, c, 30*clock.Second, func() bool { return settled(c) })
}

// TestCommandsRejectedDuringRestore checks that a member cannot be paused, made to campaign or wiped while it is being
// restored.
func TestCommandsRejectedDuringRestore(t *testing.T) {
	file, _ := savedFile(t)
	c := restored(t, config.Config{Seed: 1, Nodes: 1}, &control.Restore{Snapshot: file})
	for _, kind := range []opcode.Code{opcode.Pause, opcode.Campaign, opcode.Wipe} {
		var e event.Event
		if err := c.Do(ToMembers(kind, 1), &e); err == nil {
			t.Errorf("%v was accepted for a member that is being restored", kind)
		}
	}
	if why := c.View().Member(1).DownReason; why != state.DownRestoring {
		t.Errorf("DownReason = %q, want DownRestoring", why)
	}
}

// These hooks give the tests access to package command, which imports this package. They are set in scenarios_test.go.
var (
	ToMembers func(opcode.Code, ...raft.ID) control.Command
	Line      func(string) control.Command // parses a command line
)

// mustDo executes a command on the members and fails the test if it is rejected.
func mustDo(t *testing.T, c *Cluster, kind opcode.Code, members []raft.ID) {
	t.Helper()
	var e event.Event
	if err := c.Do(ToMembers(kind, members...), &e); err != nil {
		t.Fatal(err)
	}
}
