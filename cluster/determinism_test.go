package cluster

import (
	"fmt"
	"testing"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
	"etcdscope/scopetest/effort"
)

// chaos drives a cluster with a writing client and one random fault every 150 events.
type chaos struct {
	writer
	steps uint64
	seed  uint64
}

// funcAction is an Action for these tests, which cannot import package command.
type funcAction struct {
	err error
	do  func(*event.Event)
}

func (d *funcAction) Args() []string                { return nil }
func (d *funcAction) Check(*Cluster) error          { return d.err }
func (d *funcAction) Do(_ *Cluster, e *event.Event) { d.do(e) }

func (x *chaos) step(t testing.TB, e *event.Event) {
	x.steps++
	if cmd := x.storeCommand(); x.steps%50 == 25 && x.c.Do(cmd, e) == nil {
		return
	}
	if x.steps%150 != 0 {
		x.writer.step(t, e)
		return
	}
	random := clock.Rand(x.seed, 99, 0, 0, x.steps)
	n := uint64(len(x.c.members))
	a, b := raft.ID(random>>8%n+1), raft.ID(random>>16%n+1)
	var cmd control.Command
	switch random % 12 {
	case 8:
		cmd = Line([]string{"member add --learner", "member add"}[random>>24%2])
	case 9:
		cmd = Line(fmt.Sprintf("member remove n%d", a))
	case 10:
		cmd = Line(fmt.Sprintf("member promote n%d", n))
	case 11:
		cmd = ToMembers(opcode.Restart, raft.ID(n))
	case 0:
		cmd = ToMembers(opcode.Crash, a)
	case 1:
		cmd = ToMembers(opcode.Poweroff, a)
	case 2, 3:
		cmd = ToMembers(opcode.Restart, allMembers(x.c)[:n-1]...)
	case 4:
		groups := [][]raft.ID{{a, b}}
		cmd.Kind = opcode.Partition
		cmd.Action = &funcAction{x.c.CheckGroups(groups), func(e *event.Event) { x.c.Partition(groups, e) }}
	case 5:
		cmd.Kind, cmd.Action = opcode.Heal, &funcAction{do: func(e *event.Event) { x.c.Heal(transport.LinkSelector{}, e) }}
	case 6:
		sel := transport.MessageSelector{LinkSelector: transport.LinkSelector{From: a, To: b}}
		cmd.Kind, cmd.Action = opcode.Hold, &funcAction{do: func(e *event.Event) { x.c.Hold(sel, e) }}
	case 7:
		sel := transport.MessageSelector{LinkSelector: transport.LinkSelector{From: a}}
		cmd.Kind, cmd.Action = opcode.Duplicate, &funcAction{do: func(e *event.Event) { x.c.Duplicate(sel, e) }}
	}
	if x.c.Do(cmd, e) != nil {
		x.writer.step(t, e)
	}
}

// storeCommand returns a random command for leases, compaction, watches, files, clocks or flags. It may be invalid.
func (x *chaos) storeCommand() control.Command {
	random := clock.Rand(x.seed, 98, 0, 0, x.steps)
	a := raft.ID(random>>8%uint64(len(x.c.members)) + 1)
	key, other := fmt.Sprintf("k%d", random>>16%100), random>>32%2
	switch random % 16 {
	case 0, 1:
		return Line("lease grant 1 --tag l")
	case 2, 3:
		return Line("put " + key + " v --lease l")
	case 4:
		return Line([]string{"lease keep-alive l --tag k --once", "lease keep-alive l --tag k"}[other])
	case 5:
		return Line("lease revoke l")
	case 6:
		return Line([]string{"compact now --physical", "compact now"}[other])
	case 7:
		return Line(fmt.Sprintf("defrag n%d", a))
	case 8:
		return Line(fmt.Sprintf("clock n%d %g", a, float64(random>>32%3*750+500)/clock.NominalRate))
	case 9:
		return Line("alarm disarm")
	case 10:
		flags := []string{
			"quota-backend-bytes 30000", "corrupt-check-time 1s", "auto-compaction-retention 1s",
			"quota-backend-bytes 0", "compact-hash-check-time 1s",
		}
		return Line("flag " + flags[random>>32%uint64(len(flags))])
	case 12:
		return Line("watch k l --rev 1 --tag w")
	case 13:
		return Line([]string{"slow w", "fast w"}[other])
	case 14:
		return Line("progress w")
	case 15:
		if !x.c.config.On(config.RuleRejectWipedMember) {
			return ToMembers(opcode.Wipe, a)
		}
	}
	return Line("txn then put " + key + " t")
}

// frequentSnapshots makes snapshots and WAL rotation happen after a few entries instead of thousands.
var frequentSnapshots = config.Flags{SnapshotCount: 5, SnapshotCatchUpEntries: 3, WALSegmentBytes: 2000}

// TestSameSeedSameHistory runs the same scenario twice and compares the event and state hashes.
func TestSameSeedSameHistory(t *testing.T) {
	var hashes [2][2]uint64
	for i := range hashes {
		c := start(t, config.Config{Seed: 5, Flags: frequentSnapshots})
		x := chaos{writer: writer{c: c}, seed: 5}
		var e event.Event
		for range 10_000 {
			x.step(t, &e)
		}
		hashes[i] = [2]uint64{c.EventHash(), c.StateHash()}
	}
	if hashes[0] != hashes[1] {
		t.Fatalf("two runs of one seed differ: %x and %x", hashes[0], hashes[1])
	}
}

// TestCloneIsIndependent checks that a clone with the same inputs has the same history as the original, and that a
// clone with different inputs affects neither.
func TestCloneIsIndependent(t *testing.T) {
	c := start(t, config.Config{Seed: 3, Flags: frequentSnapshots})
	x := chaos{writer: writer{c: c}, seed: 3}
	var e event.Event
	for range effort.Pick(8, 30, 30) {
		for range 170 {
			x.step(t, &e)
		}
		d, err := c.Clone()
		if err != nil {
			t.Fatal(err)
		}
		y := x
		y.c = d
		disturbed, err := c.Clone()
		if err != nil {
			t.Fatal(err)
		}
		z := chaos{writer: writer{c: disturbed, n: 5000}, seed: 77, steps: x.steps}
		for range 300 {
			z.step(t, &e)
			y.step(t, &e)
		}
		for range 300 {
			x.step(t, &e)
		}
		if c.EventHash() != d.EventHash() || c.StateHash() != d.StateHash() {
			t.Fatalf("at event %d the clone's hashes differ from the original's", c.Events())
		}
		closeCluster(t, d)
		closeCluster(t, disturbed)
	}
}
