package session

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/lessons/i18n"
	"etcdscope/scopetest/effort"
)

// register is the sequential model of one key: a get returns the value of the latest put.
var register = porcupine.Model{
	Init: func() any { return "" },
	Step: func(state, input, output any) (bool, any) {
		in, out := input.(*api.Op), output.(answer)
		if out.put {
			return true, string(in.KVOp().Put.Value)
		}
		return out.value == state, state
	},
	DescribeOperation: func(input, output any) string {
		in, out := input.(*api.Op), output.(answer)
		if out.put {
			return fmt.Sprintf("put %s %s", in.Key(), in.KVOp().Put.Value)
		}
		return fmt.Sprintf("get %s: %q", in.Key(), out.value)
	},
}

type answer struct {
	put   bool
	value string
}

// TestLinearizable verifies client histories with an independent checker that ignores revisions. Three clients write
// and read two keys while members crash, lose power, pause and are partitioned.
func TestLinearizable(t *testing.T) {
	met, judged := map[string]int{}, 0
	for seed := range seeds(40) {
		s := begin(t, config.Config{Seed: seed, Flags: flagsFor(seed)}, Options{})
		for key, history := range runWithFaults(t, s, seed) {
			judged += len(history)
			switch porcupine.CheckOperationsTimeout(register, history, 20*time.Second) {
			case porcupine.Illegal:
				t.Errorf("seed %d: the history of %s is not linearizable", seed, key)
			case porcupine.Unknown:
				t.Errorf("seed %d: the history of %s has too many unknown outcomes to be checked", seed, key)
			}
		}
		for _, v := range s.Violations() {
			t.Errorf("seed %d: %s at event %d: %s", seed, v.Name, v.Event, i18n.Violation(i18n.English, &v))
		}
		sometimes(s, met)
	}
	complete := seeds(40) == 40
	if judged < 1000 && complete {
		t.Errorf("only %d operations were checked: insufficient coverage", judged)
	}
	for _, name := range []string{
		"snapshot_install", "snapshot_done", "conf_changed", "member_stop", "elected", "truncate", "peer_report",
	} {
		if met[name] == 0 && complete {
			t.Errorf("no run has met %s: insufficient coverage", name)
		}
	}
}

// seeds returns the number of runs for a test, reduced in short mode.
func seeds(n uint64) uint64 {
	if testing.Short() || effort.Quick() {
		return (n + 3) / 4
	}
	return n
}

// sometimes counts a run's events by name.
func sometimes(s *Session, met map[string]int) {
	for id := range s.End() {
		for _, name := range s.Event(id + 1).Names(nil) {
			met[name]++
		}
	}
}

// flagsFor makes every other run snapshot frequently, so that restarted members catch up from snapshots.
func flagsFor(seed uint64) (f config.Flags) {
	if seed%2 == 1 {
		f = config.Flags{SnapshotCount: 4, SnapshotCatchUpEntries: 2, WALSegmentBytes: 2000}
	}
	return f
}

// TestLinearizableCanFail checks that the checker finds a deposed leader's stale read when the read rules are disabled,
// and none when they are enabled.
func TestLinearizableCanFail(t *testing.T) {
	for _, c := range []struct {
		off  []string
		want porcupine.CheckResult
	}{{nil, porcupine.Ok}, {[]string{"checkquorum", "read-index"}, porcupine.Illegal}} {
		s := begin(t, config.Config{Nodes: 3, Seed: 1, Off: c.off}, Options{NoCheck: true})
		histories := map[string][]porcupine.Operation{}
		do := func(line string) {
			if _, err := s.Exec(line); err != nil {
				t.Fatalf("%s: %v", line, err)
			}
		}
		do("run until size(leaders()) == 1 max 5s")
		old := s.View().Leader().ID
		do("put x 1")
		do("run 200ms")
		do(fmt.Sprintf("isolate n%d", old))
		do("run 800ms")
		do(fmt.Sprintf("put x 2 --via n%d", old%3+1))
		do("run 300ms")
		do(fmt.Sprintf("get x --via n%d", old))
		do("run 3s")
		collect(s, map[api.OpID]bool{}, histories)
		if got := porcupine.CheckOperationsTimeout(register, histories["x"], 20*time.Second); got != c.want {
			t.Errorf("without %v the history is %s, want %s", c.off, got, c.want)
		}
	}
}

// runWithFaults runs clients under faults and returns their histories by key.
func runWithFaults(t *testing.T, s *Session, seed uint64) map[string][]porcupine.Operation {
	t.Helper()
	histories := map[string][]porcupine.Operation{}
	seen := map[api.OpID]bool{}
	for round := range uint64(60) {
		draw := clock.Rand(seed, 500, 0, 0, round)
		for _, line := range oneRound(draw, round) {
			_, err := s.Exec(line)
			_ = err // inapplicable faults are skipped
		}
		if _, err := s.Exec(fmt.Sprintf("run %dms", 20+draw>>40%120)); err != nil {
			t.Fatal(err)
		}
		collect(s, seen, histories)
	}
	for _, line := range []string{"heal", "restart all", "run 5s"} {
		if _, err := s.Exec(line); err != nil {
			t.Fatal(err)
		}
	}
	collect(s, seen, histories)
	resolve(s, histories)
	return histories
}

// resolve sets the return time of puts without a response to when the first member applied them. Puts that no member
// has applied by the end never took effect.
func resolve(s *Session, histories map[string][]porcupine.Operation) {
	applied := appliedAt(s)
	for key, history := range histories {
		kept := history[:0]
		for _, op := range history {
			if op.Return == math.MaxInt64 {
				at, ok := applied[op.ClientId]
				if !ok {
					continue
				}
				op.Return = at
			}
			kept = append(kept, op)
		}
		histories[key] = kept
	}
}

// appliedAt returns the time at which each operation was first applied.
func appliedAt(s *Session) map[int]int64 {
	applied := map[int]int64{}
	for id := range s.End() {
		e := s.Event(id + 1)
		if _, known := applied[int(e.Op)]; e.Kind == event.Apply && e.Op != 0 && !known {
			applied[int(e.Op)] = int64(e.At)
		}
	}
	return applied
}

// oneRound returns the commands of one round: two requests, some external, and often a fault.
func oneRound(draw, round uint64) []string {
	key := string('x' + rune(draw%2))
	lines := []string{
		fmt.Sprintf("put %s %d --by c%d --via n%d", key, round, draw>>2%3+1, draw>>4%5+1),
		fmt.Sprintf("get %s --by c%d --via n%d", key, draw>>8%3+1, draw>>10%5+1),
	}
	for i := range lines {
		if draw>>(50+i)%2 == 0 {
			lines[i] += fmt.Sprintf(" --outside %d", 2*round+uint64(i)+1)
		}
	}
	a, b := draw>>14%5+1, draw>>18%5+1
	faults := []string{
		"crash n%d",
		"poweroff n%d",
		"pause n%d",
		"isolate n%d",
		"resume n%d",
		"restart n%d",
		"restart n%d",
		"restart n%d",
	}
	switch fault := draw >> 22 % 12; {
	case fault < uint64(len(faults)):
		lines = append(lines, fmt.Sprintf(faults[fault], a))
	case fault == 8 && a != b:
		lines = append(lines, fmt.Sprintf("cut n%d->n%d", a, b))
	case fault < 11:
		lines = append(lines, "heal")
	}
	return append(lines, oneChange(draw>>27, a)...)
}

// oneChange occasionally changes the membership.
func oneChange(draw, a uint64) []string {
	changes := []string{
		"member add", "member add --learner", "start n%d", "member promote n%d", "member remove n%d",
		"move-leader n%d", "member set n1,n2,n%d", "start n6", "member promote n6", "start n7", "start n8",
	}
	line := changes[draw>>4%uint64(len(changes))]
	switch {
	case draw%4 != 0:
		return nil
	case strings.Contains(line, "%d"):
		line = fmt.Sprintf(line, a+draw>>8%3)
	}
	return []string{line}
}

// collect records the operations that have ended since the last call. A put without a response can take effect at any
// later time; rejected puts and gets without a response are ignored.
func collect(s *Session, seen map[api.OpID]bool, histories map[string][]porcupine.Operation) {
	for _, o := range s.View().Ops {
		if seen[o.ID] || o.State == api.OpPending || o.Kind() == opcode.ClientGet && o.State != api.OpDone {
			continue
		}
		seen[o.ID] = true
		if o.State == api.OpFailed || o.Kind() != opcode.ClientPut && o.Kind() != opcode.ClientGet {
			continue
		}
		op := porcupine.Operation{ClientId: int(o.ID), Input: o, Call: int64(o.CallTime), Return: int64(o.ReturnTime)}
		out := answer{put: o.Kind() == opcode.ClientPut}
		if len(o.KVs) > 0 {
			out.value = string(o.KVs[0].Value)
		}
		if o.State == api.OpUnknown {
			op.Return = math.MaxInt64
		}
		op.Output = out
		key := string(o.Key())
		histories[key] = append(histories[key], op)
	}
}
