package invariant_test

import (
	"testing"

	"etcdscope/cluster/apitext"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/scopetest/effort"
)

// queue makes c1 hold a lock for a while and then c2 acquire it.
func (x *contest) queue(at uint64) (control.Command, bool) {
	switch at {
	case 150:
		return lockAs("c1"), true
	case 300:
		return lockAs("c2"), true
	case 500:
		return writeUnder("c1"), true
	case 600:
		return typed("unlock c1"), true
	case 800:
		return writeUnder("c2"), true
	}
	return control.Command{}, false
}

func lockAs(client string) control.Command {
	return typed("lock l --by %s --tag %[1]s --ttl 2", client)
}

// one executes and checks one event.
func (x *contest) one(e *event.Event, cmd *control.Command) {
	switch {
	case cmd != nil:
		if err := x.c.Do(*cmd, e); err != nil {
			x.t.Fatal(err)
		}
	case !x.c.Step(e):
		x.t.Fatal("no events remain")
	}
	for _, v := range x.checker.Check(e, x.c) {
		x.t.Fatalf("event %d, %s: %s", e.ID, v.Name, i18n.Violation(i18n.English, &v))
	}
}

// TestLockCrashPoints crashes a member at many points while two clients acquire and release a lock. There must be no
// violation, and another client must acquire the lock once their leases have expired.
func TestLockCrashPoints(t *testing.T) {
	x := contest{driver: newDriver(t, config.Config{Seed: 1, Nodes: 3}, true)}
	var e event.Event
	points := map[string]int{}
	for at := uint64(1); at < 900; at++ {
		if cmd, ok := x.queue(at); ok {
			x.one(&e, &cmd)
			continue
		}
		x.one(&e, nil)
		if at < 150 || at%4 != 0 {
			continue
		}
		for _, tag := range []string{"c1", "c2"} {
			if o := x.c.View().OpByTag(tag); o != nil {
				points[tag+" "+o.Contender.State.String()]++
			}
		}
		if at%effort.Pick[uint64](28, 4, 4) == 0 {
			x.survives(raft.ID(at/4%3 + 1))
		}
	}
	for _, state := range []string{
		"c1 session", "c1 queueing", "c1 held", "c1 releasing", "c1 released", "c2 session", "c2 queueing", "c2 looking",
		"c2 waiting", "c2 checking", "c2 held",
	} {
		if points[state] == 0 {
			t.Errorf("no crash while %s: %v", state, points)
		}
	}
}

// survives crashes and restarts a member of a clone, and checks that a third client acquires the lock after the others
// leave.
func (x *contest) survives(victim raft.ID) {
	world, err := x.c.Clone()
	if err != nil {
		x.t.Fatal(err)
	}
	defer func() {
		if err := world.Close(); err != nil {
			x.t.Error(err)
		}
	}()
	y := contest{driver: &driver{t: x.t, c: world, checker: x.checker.Clone(), nodes: x.nodes}}
	var e event.Event
	killed := command.MemberCommand(opcode.Crash, victim)
	y.one(&e, &killed)
	y.run(clock.Second)
	for _, client := range []string{"c1", "c2"} { // remove the remaining waiters and holders
		if o := world.View().OpByTag(client); o != nil && o.Contender.Active() {
			leaves := typed("client pause %s", client)
			y.one(&e, &leaves)
		}
	}
	started := command.MemberCommand(opcode.Restart, victim)
	y.one(&e, &started)
	comes := lockAs("c3")
	y.one(&e, &comes)
	for end := y.c.Now() + 20*clock.Second; !y.c.View().OpByTag("c3").HoldsLock(); {
		if y.c.Now() > end {
			x.t.Fatalf("n%d crashed after event %d, and c3 is %s",
				victim, x.c.Events(), apitext.Summary(y.c.View().OpByTag("c3")))
		}
		y.one(&e, nil)
	}
}

func (x *contest) run(d clock.Time) {
	var e event.Event
	for end := x.c.Now() + d; x.c.Now() < end; {
		x.one(&e, nil)
	}
}
