package invariant_test

import (
	"fmt"
	"testing"

	"etcdscope/cluster"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/invariant"
	"etcdscope/cluster/opcode"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/scopetest/effort"
)

// watching is a run with watches on past, current and future revisions, slow clients and progress requests. Members
// crash, are partitioned and catch up from snapshots, and history is compacted.
type watching struct {
	seed, step uint64
}

func (w *watching) draw(n uint64) uint64 {
	w.step++
	return clock.Rand(w.seed, 77, 0, 0, w.step) % n
}

func (w *watching) command() control.Command {
	one := []raft.ID{raft.ID(w.draw(3) + 1)}
	key, tag := fmt.Sprintf("k%d", w.draw(4)), fmt.Sprintf("w%d", w.draw(6))
	switch kind := w.draw(24); kind {
	case 0:
		return typed("watch k l --rev %d --tag %s", w.draw(60), tag)
	case 1:
		return typed("watch %s --tag %s --via n%d", key, tag, one[0])
	case 2, 3, 4:
		return typed("%s %s", []string{"slow", "fast", "progress"}[kind-2], tag)
	case 5:
		return typed("compact now")
	case 6:
		return typed("del %s", key)
	case 7:
		return command.MemberCommand(opcode.Crash, one...)
	case 8, 9:
		return command.MemberCommand(opcode.Restart, one...)
	case 10:
		return command.MemberCommand(opcode.Isolate, one...)
	case 11, 12:
		return control.Command{Kind: opcode.Heal, Action: &command.Heal{}}
	case 13:
		return command.MemberCommand(opcode.Pause, one...)
	case 14, 15:
		return command.MemberCommand(opcode.Resume, one...)
	}
	return typed("put %s v", key)
}

// TestWatchesUnderFaults checks that, with all rules enabled, no watch misses or repeats an event.
func TestWatchesUnderFaults(t *testing.T) {
	delivered := 0
	flags := config.Flags{SnapshotCount: 5, SnapshotCatchUpEntries: 3}
	for seed := range effort.Pick[uint64](2, 10, 10) {
		c, err := cluster.New(config.Config{Nodes: 3, Seed: seed, Flags: flags}, t.TempDir())
		if err != nil {
			t.Fatal(err)
		}
		w, checker := watching{seed: seed}, invariant.New(3)
		for n := range 9000 {
			var e event.Event
			if n%15 == 0 && c.Do(w.command(), &e) != nil || n%15 != 0 && !c.Step(&e) {
				continue // the command was rejected
			}
			if e.Kind == event.WatchEvent {
				delivered += e.ClientResult().N
			}
			for _, v := range checker.Check(&e, c) {
				t.Errorf("seed %d, event %d: %s: %s", seed, e.ID, v.Name, i18n.Violation(i18n.English, &v))
			}
		}
		if err := c.Close(); err != nil {
			t.Error(err)
		}
	}
	if delivered < effort.Pick(100, 1000, 1000) {
		t.Errorf("only %d events were delivered", delivered)
	}
}
