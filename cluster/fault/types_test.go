package fault_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"etcdscope/cluster"
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/fuzz"
	"etcdscope/cluster/opcode"
	"etcdscope/lessons/i18n"
)

// simulate runs command lines on a new three-member cluster whose client has sent one request.
func simulate(t *testing.T, lines ...string) *cluster.Cluster {
	t.Helper()
	c, err := cluster.New(config.Config{Seed: 1, Nodes: 3}, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close() })
	for _, line := range append([]string{"put x 1"}, lines...) {
		call, err := command.Parse(line, 3, 0)
		if err == nil {
			err = c.Do(*call.Command, &event.Event{})
		}
		if err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	return c
}

func forEachType(t *testing.T, test func(*testing.T, *fault.Type)) {
	for _, typ := range fault.Types() {
		t.Run(typ.Name, func(t *testing.T) { test(t, typ) })
	}
}

func TestListedUntilRepaired(t *testing.T) {
	forEachType(t, func(t *testing.T, typ *fault.Type) {
		// The last command must not take the credit for the fault.
		list := simulate(t, typ.Example, "timer n3 5").View().Faults()
		if len(list) != 1 || list[0].Type != typ {
			t.Fatalf("after %q View.Faults returns %+v; see cluster/state/faults.go", typ.Example, list)
		}
		if a := list[0]; a.Command != typ.Example || a.Event != 2 || !strings.HasSuffix(a.Command, a.ArgText()) {
			t.Errorf("%s is attributed to %q at event %d, want %q at event 2", a.Label(), a.Command, a.Event, typ.Example)
		}
		if list := simulate(t, typ.Example, typ.Repair).View().Faults(); len(list) > 0 {
			t.Errorf("%q leaves %+v", typ.Repair, list)
		}
	})
}

func TestHashed(t *testing.T) {
	healthy := simulate(t, "heal").StateHash()
	forEachType(t, func(t *testing.T, typ *fault.Type) {
		if simulate(t, typ.Example).StateHash() == healthy {
			t.Errorf("%q does not change the state hash; hash it in the component that stores it", typ.Example)
		}
	})
}

// TestHasEffect checks that generic faults alter the course of a run. Of the built-in faults it checks those with a
// duration, because some of the others show only after a restart.
func TestHasEffect(t *testing.T) {
	course := func(t *testing.T, line string) (steps [][3]int64) {
		c := simulate(t, line)
		var e event.Event
		for len(steps) < 2000 && c.Step(&e) {
			steps = append(steps, [3]int64{int64(e.At), int64(e.Kind), int64(e.Member)})
		}
		return steps
	}
	healthy := course(t, "heal")
	forEachType(t, func(t *testing.T, typ *fault.Type) {
		if (typ.IsGeneric() || typ.Unit == fault.Duration) && slices.Equal(course(t, typ.Example), healthy) {
			t.Errorf("%q has no effect; read it with c.faults.Arg in package cluster", typ.Example)
		}
	})
}

func TestNarrated(t *testing.T) {
	forEachType(t, func(t *testing.T, typ *fault.Type) {
		keys := []string{"fault." + typ.Name}
		if typ.IsGeneric() {
			keys = append(keys, "command."+typ.Name)
		}
		for _, key := range keys {
			if i18n.Text(key).Empty() {
				t.Fatalf("add %s to lessons/i18n/catalog/commands.txt", key)
			}
		}
		a := fault.Active{Type: typ, Member: 1, Peer: 2, Client: 1, Arg: 7000}
		for _, l := range i18n.Langs() {
			if text := i18n.Fault(l, &a); !strings.Contains(text, a.ArgText()) || strings.Contains(text, "{") {
				t.Errorf("%s is %q; it must mention any {arg} and may use {who} and {peer}", keys[0], text)
			}
		}
	})
}

func TestFuzzed(t *testing.T) {
	var all strings.Builder
	for seed := range uint64(500) {
		run := fuzz.Generate(seed, fuzz.Chaos, 0)
		all.WriteString(run.Text())
	}
	firstTarget := regexp.MustCompile(` [nc]1.*`)
	forEachType(t, func(t *testing.T, typ *fault.Type) {
		if name := firstTarget.ReplaceAllString(typ.Example, ""); !strings.Contains(all.String(), "\n"+name+" ") {
			t.Errorf("no random run contains %q; add a scenario to cluster/fuzz/scenarios.txt", name)
		}
	})
}

func TestEveryOpcodeHasACommand(t *testing.T) {
	for _, op := range opcode.All() {
		if op.Name() == "" || !command.IsCommandWord(strings.Fields(op.Name())[0]) {
			t.Errorf("opcode %d (%q) has no command; if it is a fault, add it to fault.Types", op, op.Name())
		}
	}
}
