package command

import (
	"testing"

	"etcdscope/cluster"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// TestInvalidActions checks that actions with unknown targets or out-of-range arguments are rejected. Such actions can
// come from untrusted files.
func TestInvalidActions(t *testing.T) {
	c, err := cluster.New(config.Config{Nodes: 3, Seed: 1}, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	var e event.Event
	for range 500 {
		c.Step(&e)
	}
	one := []raft.ID{1}
	for _, id := range []raft.ID{4, 1 << 40, ^raft.ID(0)} {
		links := transport.LinkSelector{From: 1, To: id}
		messages := transport.MessageSelector{LinkSelector: links}
		unknown := transport.MessageSelector{MsgID: uint64(id)}
		for i, o := range []control.ClusterAction{
			&Cut{links}, &Heal{links}, &Delay{LinkSelector: links}, &Loss{LinkSelector: links},
			&Partition{[][]raft.ID{{1}, {id}}},
			&Drop{messages}, &Duplicate{messages}, &Hold{messages}, &Release{messages},
			&Drop{unknown}, &Duplicate{unknown}, &Hold{unknown}, &Release{unknown},
			&Partition{[][]raft.ID{{1, raft.None}}}, &Partition{[][]raft.ID{{1}, {2, 1}}},
			&Delay{Duration: -5}, &Delay{Duration: clock.MaxSpan + clock.Microsecond}, &Loss{Percent: -1}, &Loss{Percent: 101},
			MemberCommand(opcode.Isolate, 1, id).Action, MemberCommand(opcode.Crash, raft.None).Action,
			MemberCommand(opcode.Crash).Action,
			MemberCommand(opcode.Wipe, 1).Action, MemberCommand(opcode.MoveLeader, id).Action, &Timer{[]raft.ID{id}, 1},
			&Clock{[]raft.ID{id}, 0, 1}, &Clock{[]raft.ID{1}, -clock.MaxSpan - 1, 0}, &SlowDisk{Members: []raft.ID{id}},
			&SlowDisk{Members: one, Duration: -1}, &SlowDisk{Members: one, Disk: fault.DiskSpec{File: "../x"}},
			&Disk{nil, fault.DiskSpec{Verb: fault.DiskFill}}, &Disk{one, fault.DiskSpec{}},
			&Disk{one, fault.DiskSpec{Verb: 250}},
			&Disk{one, fault.DiskSpec{Verb: fault.DiskFill, N: -1}}, &Disk{one, fault.DiskSpec{Verb: fault.DiskTear, N: -2}},
			&Disk{one, fault.DiskSpec{Verb: fault.DiskFlip, File: "wal", Bit: 8}},
			&Disk{one, fault.DiskSpec{Verb: fault.DiskFlip, File: "wal", N: 1 << 60}},
			&Rule{Name: "no"}, &Rules{"no"}, &SetFlag{"no", "no"}, &SetInitialState{&control.InitialState{}},
			&Restore{&control.Restore{}},
			&Proclaim{Tag: "no"}, &PauseClient{Client: 7},
			&TagAction{"no", slow}, &TagAction{"no", unwatch}, &TagAction{"no", unlock},
		} {
			if c.Do(control.Command{Kind: opcode.Cut, Action: o}, &e) == nil {
				t.Errorf("action %d, %+v, was accepted", i, o)
			}
		}
	}
	if c.Do(control.Command{Kind: opcode.Cut}, &e) == nil {
		t.Error("a command without an action was accepted")
	}
}
