package invariant_test

import (
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/opcode"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/scopetest/effort"
)

// diskFault returns a random disk fault or, equally often, a repair.
func (d *driver) diskFault() []control.Command {
	draw := clock.Rand(d.seed, 98, 0, 0, d.steps)
	id := []raft.ID{raft.ID(draw>>8%uint64(d.nodes) + 1)}
	file := []string{"", "wal", "db"}[draw>>16%3]
	spec := fault.DiskSpec{File: file}
	switch draw % 8 {
	case 0:
		spec.Verb, spec.N = fault.DiskFill, int64(draw>>20%20000)
	case 1:
		spec.Verb, spec.Persisted = fault.DiskFsyncError, draw>>20%2 == 0
	case 2:
		if d.c.View().Member(uint64(id[0])).DownReason == "power off" {
			return nil
		}
		spec.Verb, spec.N = fault.DiskTear, int64(draw>>20%5)-1
		return []control.Command{
			{Kind: opcode.Disk, Action: &command.Disk{Members: id, Disk: spec}}, command.MemberCommand(opcode.Poweroff, id...),
		}
	case 3:
		return []control.Command{{
			Kind: opcode.SlowDisk, Action: &command.SlowDisk{
				Members: id, Disk: fault.DiskSpec{File: file}, Duration: clock.Time(draw>>20%400) * clock.Millisecond,
			},
		}}
	default:
		return d.recovery()
	}
	return []control.Command{{Kind: opcode.Disk, Action: &command.Disk{Members: id, Disk: spec}}}
}

// recovery repairs all disks and restarts the members that are down. It powers them off first, because after a failed
// fsync a restart would trust data that is only in the page cache.
func (d *driver) recovery() []control.Command {
	var cmds []control.Command
	for _, m := range d.c.View().Members {
		id := []raft.ID{m.ID}
		cmds = append(cmds, control.Command{
			Kind: opcode.Disk, Action: &command.Disk{Members: id, Disk: fault.DiskSpec{Verb: fault.DiskRepair}},
		})
		if m.Up {
			continue
		}
		if m.DownReason != "power off" {
			cmds = append(cmds, command.MemberCommand(opcode.Poweroff, id...))
		}
		cmds = append(cmds, command.MemberCommand(opcode.Restart, id...))
	}
	return cmds
}

// TestBadDisksLoseNothing checks that members with slow or full disks, torn writes or EIO stop or wait, violate no
// invariant, and can restart from their disks.
func TestBadDisksLoseNothing(t *testing.T) {
	stopped := 0
	for seed := range effort.Pick[uint64](3, 16, 16) {
		d := newDriver(
			t,
			config.Config{Seed: seed, Nodes: int(seed%5) + 1, Profile: config.ProfileNames()[seed%2]},
			true,
		)
		for range 40 {
			for range 100 {
				d.step(false)
			}
			for _, cmd := range d.diskFault() {
				d.execute(cmd)
			}
			for _, m := range d.c.View().Members {
				if !m.Up && m.DownReason != "power off" {
					stopped++
				}
			}
		}
		for _, cmd := range d.recovery() {
			d.execute(cmd)
		}
		for _, m := range d.c.View().Members {
			if !m.Up {
				t.Errorf("seed %d: n%d does not start: %s", seed, m.ID, m.DownReason)
			}
		}
	}
	if stopped < effort.Pick(1, 20, 20) {
		t.Errorf("only %d members were seen down for a disk's error: insufficient coverage", stopped)
	}
}

// execute executes and checks a command.
func (d *driver) execute(cmd control.Command) {
	d.t.Helper()
	var e event.Event
	if err := d.c.Do(cmd, &e); err != nil {
		d.t.Fatalf("seed %d, %v: %v", d.seed, cmd.Kind, err)
	}
	for _, v := range d.checker.Check(&e, d.c) {
		d.t.Fatalf("seed %d, event %d, %s: %s\n%s", d.seed, e.ID, v.Name, i18n.Violation(i18n.English, &v),
			i18n.Event(i18n.English, &e))
	}
}

// TestRetriedFsync checks that a member that retries fsync after EIO acknowledges entries that a power loss then
// destroys. With the rule enabled, it stops instead and there is no violation.
func TestRetriedFsync(t *testing.T) {
	for _, off := range [][]string{nil, {"stop-on-fsync-error"}} {
		// Unsynced data can survive a power loss. With this seed it does not.
		d := newDriver(t, config.Config{Seed: 4, Nodes: 1, Off: off}, true)
		var e event.Event
		violated := map[string]bool{}
		follow := func(until clock.Time) {
			for d.c.Now() < until && d.c.Step(&e) {
				for _, v := range d.checker.Check(&e, d.c) {
					violated[v.Name] = true
				}
			}
		}
		follow(clock.Second)
		n1 := []raft.ID{1}
		fault := &command.Disk{Members: n1, Disk: fault.DiskSpec{Verb: fault.DiskFsyncError}}
		d.execute(control.Command{Kind: opcode.Disk, Action: fault})
		d.execute(typed("put x 1"))
		follow(1050 * clock.Millisecond) // before the backend commits it
		acked := d.c.View().Ops[0].State == api.OpDone
		for _, kind := range []opcode.Code{opcode.Poweroff, opcode.Restart} {
			d.execute(command.MemberCommand(kind, n1...))
		}
		follow(3 * clock.Second)
		_, kept := d.c.View().Member(1).Store.Get("x", 0)
		if retried := len(off) > 0; acked != retried || violated["stop_on_disk_error"] != retried || kept {
			t.Errorf("off %v: acknowledged %v, kept %v, violated %v", off, acked, kept, violated)
		}
	}
}
