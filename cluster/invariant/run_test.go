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
	"etcdscope/cluster/transport"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/scopetest/effort"
)

// driver runs a cluster with random writes, reads, a watch and faults, and checks every event.
type driver struct {
	t       testing.TB
	c       *cluster.Cluster
	checker *invariant.Checker
	seed    uint64
	nodes   int
	steps   uint64
	writes  int
	answers int
}

// clone returns a driver with a cloned cluster and the same random state.
func (d *driver) clone() *driver {
	d.t.Helper()
	world, err := d.c.Clone()
	if err != nil {
		d.t.Fatal(err)
	}
	return &driver{t: d.t, c: world, checker: d.checker.Clone(), seed: d.seed, nodes: d.nodes, steps: d.steps}
}

// endsLike checks that a clone has reached the same state as d, and closes it.
func (d *driver) endsLike(clone *driver) {
	d.t.Helper()
	if d.c.EventHash() != clone.c.EventHash() || d.c.StateHash() != clone.c.StateHash() {
		d.t.Fatalf("at event %d the clone differs", d.c.Events())
	}
	if err := clone.c.Close(); err != nil {
		d.t.Fatal(err)
	}
}

func newDriver(t testing.TB, cfg config.Config, checked bool) *driver {
	t.Helper()
	cfg, err := cfg.Complete()
	if err != nil {
		t.Fatal(err)
	}
	c, err := cluster.New(cfg, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := c.Close(); err != nil {
			t.Error(err)
		}
	})
	d := &driver{t: t, c: c, seed: cfg.Seed, nodes: cfg.Nodes}
	if checked {
		d.checker = invariant.New(cfg.Nodes)
	}
	return d
}

// step executes one event: usually the next scheduled one, sometimes a request or, with chaos, a fault.
func (d *driver) step(chaos bool) {
	var e event.Event
	d.steps++
	var err error
	switch {
	case chaos && d.steps%150 == 0:
		err = d.c.Do(d.fault(), &e)
	case d.steps%60 == 0:
		err = d.c.Do(d.request(), &e)
	}
	if e.ID == 0 && !d.c.Step(&e) {
		d.t.Fatalf("no events remain after %d events (%v)", d.c.Events(), err)
	}
	if e.Kind == event.ClientResponse && e.Err == "" {
		d.answers++
	}
	if d.checker == nil {
		return
	}
	for _, v := range d.checker.Check(&e, d.c) {
		d.t.Fatalf("seed %d, event %d, %s: %s\n%s", d.seed, e.ID, v.Name, i18n.Violation(i18n.English, &v),
			i18n.Event(i18n.English, &e))
	}
}

func (d *driver) request() control.Command {
	d.writes++
	key, by := fmt.Sprintf("k%d", d.writes%7), fmt.Sprintf(" --by c%d", d.writes%3+1)
	if d.writes%5 == 0 {
		return typed("%s%s", d.storeRequest(key), by)
	}
	switch d.writes % 11 {
	case 1:
		if d.writes <= 50 {
			return typed("watch %s --from-key --tag w%d%s", key, d.writes, by)
		}
	case 2, 5:
		return typed("get %s%s", key, by)
	case 3:
		return typed("del %s%s", key, by)
	case 7:
		return typed("get %s --serializable%s", key, by)
	}
	return typed("put %s v%s", key, by)
}

// storeRequest returns a transaction, a compaction or a lease request.
func (d *driver) storeRequest(key string) string {
	switch d.writes % 35 {
	case 0:
		return "lease grant 2 --tag l"
	case 5:
		if d.granted() {
			return "put " + key + " v --lease l"
		}
	case 10:
		if d.granted() {
			return "lease keep-alive l --once"
		}
	case 15:
		if d.writes%2 == 0 {
			return "compact now --physical"
		}
		return "compact now"
	case 20:
		return fmt.Sprintf("defrag n%d", d.writes%d.nodes+1)
	case 25:
		if d.granted() && d.writes%70 == 25 {
			return "lease revoke l"
		}
	default:
		return fmt.Sprintf("txn if mod(%s) > %d then get %[1]s else put %[1]s v; get %[1]s", key, d.writes)
	}
	return "lease grant 2"
}

// typed parses a command line.
func typed(format string, args ...any) control.Command {
	call, err := command.Parse(fmt.Sprintf(format, args...), config.MaxNodes, 0)
	if err != nil {
		panic(err)
	}
	return *call.Command
}

// granted reports whether the lease with tag l has been granted.
func (d *driver) granted() bool {
	o := d.c.View().OpByTag("l")
	return o != nil && o.Lease != nil
}

// between selects all messages between two members.
func between(a, b raft.ID) transport.MessageSelector {
	return transport.MessageSelector{LinkSelector: transport.LinkSelector{From: a, To: b}}
}

func (d *driver) fault() control.Command {
	draw := clock.Rand(d.seed, 99, 0, 0, d.steps)
	n := uint64(d.nodes)
	a, b := raft.ID(draw>>8%n+1), raft.ID(draw>>16%n+1)
	var all []raft.ID
	for i := range d.nodes {
		all = append(all, raft.ID(i+1))
	}
	switch draw % 11 {
	case 0:
		return command.MemberCommand(opcode.Crash, a)
	case 1:
		return command.MemberCommand(opcode.Poweroff, a)
	case 2:
		return command.MemberCommand(opcode.Restart, all...)
	case 3:
		return command.MemberCommand(opcode.Restart, a)
	case 4:
		return control.Command{Kind: opcode.Partition, Action: &command.Partition{Groups: [][]raft.ID{{a, b}}}}
	case 5, 6:
		return control.Command{Kind: opcode.Heal, Action: &command.Heal{}}
	case 7:
		return control.Command{Kind: opcode.Hold, Action: &command.Hold{MessageSelector: between(a, b)}}
	case 8:
		return control.Command{Kind: opcode.Release, Action: &command.Release{}}
	case 9:
		return command.MemberCommand(opcode.Campaign, a)
	}
	return control.Command{Kind: opcode.Duplicate, Action: &command.Duplicate{MessageSelector: between(a, raft.None)}}
}

// TestCorrectRunsAreSilent runs many seeds with faults and expects no false positives.
func TestCorrectRunsAreSilent(t *testing.T) {
	for seed := range effort.Pick[uint64](4, 24, 24) {
		cfg := config.Config{Seed: seed, Nodes: int(seed%5) + 1, Profile: config.ProfileNames()[seed%2]}
		if seed%3 == 0 { // disabling liveness rules must not affect safety
			cfg.Off = []string{"checkquorum", "noop", "prevote"}
		}
		d := newDriver(t, cfg, true)
		for range 5000 {
			d.step(true)
		}
		if d.answers < 3 {
			t.Errorf("seed %d: only %d responses came: insufficient coverage", seed, d.answers)
		}
	}
}

// TestCloneIsIndependent runs a checker and its clone through different futures.
func TestCloneIsIndependent(t *testing.T) {
	d := newDriver(t, config.Config{Seed: 4}, true)
	for range 20 {
		for range 200 {
			d.step(true)
		}
		world, err := d.c.Clone()
		if err != nil {
			t.Fatal(err)
		}
		other := *d
		other.c, other.checker, other.steps = world, d.checker.Clone(), d.steps+75
		for range 200 {
			other.step(true)
		}
		if err := world.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

func BenchmarkStep(b *testing.B) {
	for _, checked := range []bool{false, true} {
		b.Run(fmt.Sprintf("checked=%v", checked), func(b *testing.B) {
			d := newDriver(b, config.Config{Seed: 1}, checked)
			for range 3000 {
				d.step(false)
			}
			for b.Loop() {
				d.step(false)
			}
		})
	}
}
