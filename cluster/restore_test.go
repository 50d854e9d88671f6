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

// savedFile is what snapshot save leaves of a cluster with a few keys, some of them written twice.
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

// restored is a cluster at the moment at which a restore begins.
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

// TestRestoreStopped: a restore is stopped at each of its events, for all members at once, by kill -9 and by cutting
// the power. Each of them then either starts, or says what its files are and runs after it was wiped and started
// again. In the end all have the keys of the snapshot, and nobody anything else.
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
			t.Errorf("%d members were restored and settled in %d events: too few to be true", c.config.Nodes, steps)
		}
	}
	for _, why := range []string{"there is no WAL", "raft: "} {
		known := func(s string) bool { return strings.HasPrefix(s, "the restore did not finish ("+why) }
		if !slices.ContainsFunc(slices.Collect(maps.Keys(rejected)), known) {
			t.Errorf("no member was ever down with %q, only %v", why, rejected)
		}
	}
}

// interruptRestore stops a copy of the world, mends it as an operator would, and looks at the keys. It returns how many
// members refused to start on what they found, by reason.
func interruptRestore(t *testing.T, c *Cluster, kind opcode.Code, keys string) (rejected map[string]int, err error) {
	t.Helper()
	d, err := c.Clone()
	if err != nil {
		t.Fatal(err)
	}
	defer closeCluster(t, d)
	members := allMembers(d)[:d.config.Nodes] // a machine of the cluster before may be left over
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

// TestRestoreOnAFullDisk: the tool stops when the disk is full, and says so; with room again another try succeeds.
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

// TestRestoringIsNoMember: what only a process can do is refused until there is one.
func TestCommandsRejectedDuringRestore(t *testing.T) {
	file, _ := savedFile(t)
	c := restored(t, config.Config{Seed: 1, Nodes: 1}, &control.Restore{Snapshot: file})
	for _, kind := range []opcode.Code{opcode.Pause, opcode.Campaign, opcode.Wipe} {
		var e event.Event
		if err := c.Do(ToMembers(kind, 1), &e); err == nil {
			t.Errorf("%v of a member that is being restored is carried out", kind)
		}
	}
	if why := c.View().Member(1).DownReason; why != state.DownRestoring {
		t.Errorf("it is down because it is %q", why)
	}
}

// What package command has for these tests, which cannot import it: it uses this one.
var (
	ToMembers func(opcode.Code, ...raft.ID) control.Command
	Line      func(string) control.Command // what a line gives
)

// mustDo gives members a command that must be carried out.
func mustDo(t *testing.T, c *Cluster, kind opcode.Code, members []raft.ID) {
	t.Helper()
	var e event.Event
	if err := c.Do(ToMembers(kind, members...), &e); err != nil {
		t.Fatal(err)
	}
}
