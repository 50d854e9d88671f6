package invariant_test

import (
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/scopetest/effort"
)

// work is the workload, as command lines.
var work = []string{
	"lease grant 60 --tag l", "put a 1 --lease l", "put b 1 --lease l", "put c 1",
	"txn if mod(c) > 0 then put c 2; put d 1",
	"compact now --physical", "del d", "lease revoke l", "put c 3", "defrag all", "put c 4",
	"txn then put c 5; (if version(e) = 0 then put e 1)",
}

// TestCrashAtEveryEvent clones a working cluster at every event and crashes or powers off all members of the clone. The
// clone must recover and agree on every key without a violation.
func TestCrashAtEveryEvent(t *testing.T) {
	d := newDriver(t, config.Config{Seed: 3, Nodes: 3}, true)
	for d.c.View().Leader() == nil || d.c.Now() < clock.Second/2 {
		d.next()
	}
	events := 0
	for _, line := range work {
		call, err := command.Parse(line, 3, uint64(d.c.View().Leader().ID))
		if err != nil {
			t.Fatal(err)
		}
		d.do(*call.Command)
		for end := d.c.Now() + 70*clock.Millisecond; d.c.Now() < end; {
			d.next()
			if events++; events%effort.Pick(7, 1, 1) == 0 {
				d.crashTwin()
			}
		}
	}
	if ops := d.c.View().Ops; len(ops) < len(work) || ops[len(ops)-1].State != api.OpDone {
		t.Errorf("the work was not done: %d operations", len(ops))
	}
}

// next executes and checks the next event.
func (d *driver) next() {
	d.t.Helper()
	var e event.Event
	if !d.c.Step(&e) {
		d.t.Fatal("no events remain")
	}
	d.look(&e)
}

// crashTwin crashes and restarts all members of a clone.
func (d *driver) crashTwin() {
	d.t.Helper()
	twin, err := d.c.Clone()
	if err != nil {
		d.t.Fatal(err)
	}
	x := *d
	x.c, x.checker = twin, d.checker.Clone()
	kind := opcode.Crash
	if d.c.Events()%2 == 0 {
		kind = opcode.Poweroff
	}
	everybody := []raft.ID{1, 2, 3}
	x.do(command.MemberCommand(kind, everybody...))
	x.do(command.MemberCommand(opcode.Restart, everybody...))
	x.settle()
	if err := twin.Close(); err != nil {
		d.t.Fatal(err)
	}
}

// do executes and checks a command.
func (d *driver) do(cmd control.Command) {
	d.t.Helper()
	var e event.Event
	if err := d.c.Do(cmd, &e); err != nil {
		d.t.Fatalf("event %d: %v", d.c.Events(), err)
	}
	d.look(&e)
}

func (d *driver) look(e *event.Event) {
	d.t.Helper()
	for _, v := range d.checker.Check(e, d.c) {
		d.t.Fatalf("event %d, %s: %s\n%s", e.ID, v.Name, i18n.Violation(i18n.English, &v), i18n.Event(i18n.English, e))
	}
}

// settle runs until all members have applied the same entries, and compares their keys.
func (d *driver) settle() {
	d.t.Helper()
	for end := d.c.Now() + 3*clock.Second; d.c.Now() < end; {
		d.next()
		if v := d.c.View(); v.Leader() != nil && same(v) {
			return
		}
	}
	d.t.Fatalf("the members do not agree three seconds after the restart at event %d", d.c.Events())
}

// same reports whether all members have applied what the leader has committed in its own term, and have the same keys.
func same(v *state.View) bool {
	lead := v.Leader()
	for _, m := range v.Members {
		last, _ := lead.Raft.Entry(lead.Raft.Last)
		if !m.Up || m.Raft.Applied != lead.Raft.Last || last.Term != lead.Raft.Term ||
			m.Store.Digest != lead.Store.Digest {
			return false
		}
	}
	return true
}
