package invariant_test

import (
	"fmt"
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/lessons/i18n"
)

// guarded applies two writes under lock l with the given tokens.
func (f *forger) guarded(tokens ...int64) {
	for i, token := range tokens {
		id := api.OpID(100 + i)
		put := &api.Put{LockTag: "a", Holder: &api.Contender{Key: "l/7", Token: token}}
		f.view.Ops = append(f.view.Ops, &api.Op{Request: api.Request{ID: id, Caller: &api.Caller{}, Body: put}})
		f.feed(event.Event{
			Kind: event.UserCommand, Op: id, Payload: &control.Command{
				Kind: opcode.ClientPut, ClientAction: &control.ClientAction{Body: put},
			},
		})
	}
	f.secondEntry()
	f.feed(event.Event{Kind: event.Apply, Member: 1, Op: 100, Payload: &event.Applied{Term: 1, Index: 2, Rev: 3, N: 1}})
	f.log(1, 1, 1, 1)
	f.propose(1, 1, 3)
	f.log(2, 1, 1, 1)
	f.store(2, 1, 1, 3, 3)
	f.commit(1, 1, 3, 3)
	f.feed(event.Event{Kind: event.Apply, Member: 1, Op: 101, Payload: &event.Applied{Term: 1, Index: 3, Rev: 4, N: 1}})
	f.commit(2, 1, 3, 0)
	f.feed(event.Event{Kind: event.Apply, Member: 2, Op: 100, Payload: &event.Applied{Term: 1, Index: 2, Rev: 3, N: 1}})
	f.feed(event.Event{Kind: event.Apply, Member: 2, Op: 101, Payload: &event.Applied{Term: 1, Index: 3, Rev: 4, N: 1}})
}

// contest is a cluster under faults whose clients compete for one lock, write under it, and are sometimes paused.
type contest struct {
	*driver
	resumed string // lock of a client that was just resumed
	lenient bool   // whether a rule that other invariants depend on is disabled

	held, waited, lost, written, violated int
}

// turn makes one client take an action that depends on its state or is random.
func (x *contest) turn() control.Command {
	draw := clock.Rand(x.seed, 98, 0, 0, x.steps)
	tag := fmt.Sprintf("c%d", draw>>8%4+1)
	o := x.c.View().OpByTag(tag)
	switch draw % 40 {
	case 0, 1, 2:
		return typed("client pause %s", tag)
	case 3:
		x.resumed = tag
		return typed("client resume %s", tag)
	}
	switch {
	case o == nil || !o.Contender.Active():
		return typed("lock l --by %s --tag %[1]s --ttl 1", tag)
	case draw>>16%5 == 0:
		return typed("unlock %s", tag)
	}
	return writeUnder(tag)
}

func writeUnder(tag string) control.Command { return typed("put x %s --lock %[1]s", tag) }

// step executes one event and updates the statistics.
func (x *contest) step() {
	var e event.Event
	x.steps++
	switch {
	case x.resumed != "": // it writes before it learns of any change
		_ = x.c.Do(writeUnder(x.resumed), &e) // may be rejected, like any random command
		x.resumed = ""
	case x.steps%700 == 0:
		_ = x.c.Do(x.fault(), &e)
	case x.steps%15 == 0:
		_ = x.c.Do(x.turn(), &e)
	}
	if e.ID == 0 && !x.c.Step(&e) { // all members are down
		if err := x.c.Do(command.MemberCommand(opcode.Restart, 1, 2, 3), &e); err != nil {
			x.t.Fatal(err)
		}
	}
	for _, name := range e.Names(nil) {
		switch name {
		case "lock_held":
			x.held++
		case "lock_waits":
			x.waited++
		case "lock_lost":
			x.lost++
		}
	}
	for _, v := range x.checker.Check(&e, x.c) {
		if v.Name != "lock_fencing" && !x.lenient {
			x.t.Fatalf("seed %d, event %d, %s: %s", x.seed, e.ID, v.Name, i18n.Violation(i18n.English, &v))
		}
		x.violated++
	}
	if e.Kind != event.ClientResponse {
		return
	}
	for _, op := range x.c.View().Ops {
		if put, ok := op.Body.(*api.Put); ok && op.ID == e.Op && put.Holder != nil && op.State == api.OpDone {
			x.written++
		}
	}
}

// TestContestCloned checks that a clone taken during contention, with paused clients, has the same future.
func TestContestCloned(t *testing.T) {
	x := contest{driver: newDriver(t, config.Config{Seed: 5, Nodes: 3}, true)}
	for range 30 {
		for range 300 {
			x.step()
		}
		other := x
		other.driver = x.clone()
		for range 300 {
			x.step()
			other.step()
		}
		x.endsLike(other.driver)
	}
	if x.held < 3 || x.lost == 0 {
		t.Errorf("held %d, lost %d: insufficient coverage", x.held, x.lost)
	}
}

// TestContestWithoutRules checks that clients make progress with any one rule disabled, provided that lock keys still
// get deleted.
func TestContestWithoutRules(t *testing.T) {
	for _, rule := range []string{
		"lock-fencing", "lock-order-by-create-revision", "lock-reads-own-key-again", "lock-waits-for-predecessor",
		"no-blind-retry", "session-ends-with-lease", "session-key-has-lease", "watch-resume",
	} {
		x := contest{driver: newDriver(t, config.Config{Seed: 2, Nodes: 3, Off: []string{rule}}, true)}
		x.lenient = rule == "no-blind-retry" || rule == "watch-resume"
		for range 12000 {
			x.step()
		}
		if x.held == 0 {
			t.Errorf("without %s no client acquired the lock", rule)
		}
	}
}

// TestContest checks that, under any faults, no write under a lock takes effect after one with a higher fencing token,
// and that this does happen without fencing.
func TestContest(t *testing.T) {
	for _, off := range [][]string{nil, {"lock-fencing"}} {
		var all contest
		for seed := range uint64(6) {
			x := contest{driver: newDriver(t, config.Config{Seed: seed, Nodes: 3, Off: off}, true)}
			for range 12000 {
				x.step()
			}
			all.held, all.waited, all.lost = all.held+x.held, all.waited+x.waited, all.lost+x.lost
			all.written, all.violated = all.written+x.written, all.violated+x.violated
		}
		if all.held < 20 || all.waited < 20 || all.lost < 5 || all.written < 20 {
			t.Errorf("without %v: held %d, waited %d, lost %d, written %d: insufficient coverage",
				off, all.held, all.waited, all.lost, all.written)
		}
		if (all.violated > 0) != (off != nil) {
			t.Errorf("without %v: %d violations", off, all.violated)
		}
		t.Logf("without %v: held %d, waited %d, lost %d, written %d, violated %d",
			off, all.held, all.waited, all.lost, all.written, all.violated)
	}
}
