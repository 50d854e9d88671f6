package cluster

import (
	"fmt"
	"slices"
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/server"
	"etcdscope/mvcc/auth"
	"etcdscope/raft"
	"etcdscope/scopetest/effort"
)

// TestReasons checks that Event.Reason maps each error to the rule that causes it.
func TestReasons(t *testing.T) {
	for note, want := range event.ErrorRules {
		e := event.Event{Kind: event.ClientRequest, Err: note}
		if got, source := e.Reason(); got != want || source == "" {
			t.Errorf("reason for %q = %s (%s), want %s", note, got, source, want)
		}
	}
	denied := event.Event{Kind: event.Apply, Err: auth.ErrPermissionDenied.Error()}
	if got, _ := denied.Reason(); got != config.RuleAuthAtApply {
		t.Errorf("reason for a denied entry = %s", got)
	}
	denied.Kind = event.ClientRequest // a read is denied on arrival, not when an entry is applied
	if got, _ := denied.Reason(); got == config.RuleAuthAtApply {
		t.Error("a denied request is attributed to the apply-time check")
	}
	e := event.Event{Kind: event.UserCommand, Err: apierr.AlreadyBootstrapped(3)}
	if got, _ := e.Reason(); got != config.RuleRejectWipedMember {
		t.Errorf("reason for %q = %s", e.Err, got)
	}
}

// TestEachRuleDisabled checks that with any one rule disabled, faults and writes never cause a panic, although they may
// violate invariants. A run ends early if no member can restart.
func TestEachRuleDisabled(t *testing.T) {
	up := func(m *server.Server) bool { return m.Up() }
	for _, r := range effort.Sample(config.Rules(), 3) {
		seeds, without := uint64(1), config.Config{Off: []string{r.Name}}
		if without.RuleSet().Raft != (raft.Switches{}) {
			seeds = effort.Pick[uint64](1, 3, 3)
		}
		for seed := uint64(1); seed <= seeds; seed++ {
			c := start(t, config.Config{Seed: seed, Off: []string{r.Name}, Flags: frequentSnapshots})
			x := chaos{writer: writer{c: c}, seed: seed}
			var e event.Event
			for range effort.Pick(600, 5000, 5000) {
				if !slices.ContainsFunc(c.members, up) {
					if err := c.Do(ToMembers(opcode.Restart, allMembers(c)...), &e); err != nil {
						t.Fatalf("without %s, seed %d: %v", r.Name, seed, err)
					}
					if !slices.ContainsFunc(c.members, up) {
						break
					}
				}
				x.step(t, &e)
			}
		}
	}
}

// TestBackpressure checks that a member rejects proposals when its apply backlog is too large, unless the rule is
// disabled.
func TestBackpressure(t *testing.T) {
	for _, off := range [][]string{nil, {config.RuleBackpressure}} {
		c := start(t, config.Config{Seed: 1, Nodes: 1, Off: off})
		var e event.Event
		for c.leader() == 0 {
			c.Step(&e)
		}
		for i := range 5200 {
			if err := c.Do(Line(fmt.Sprintf("put %d ''", i)), &e); err != nil {
				t.Fatal(err)
			}
		}
		for at := c.Now() + 100*clock.Millisecond; c.Now() < at; { // long enough to commit all entries but apply few
			c.Step(&e)
		}
		if err := c.Do(Line("put late '' --tag late"), &e); err != nil {
			t.Fatal(err)
		}
		late := e.Op
		for o, _ := c.clients.Op(late); o.State == api.OpPending; o, _ = c.clients.Op(late) {
			c.Step(&e)
		}
		o, _ := c.clients.Op(late)
		if rejected := o.Err == apierr.ErrTooManyRequests.Error(); rejected != (off == nil) {
			t.Errorf("without %v the late put ends with %q", off, o.Err)
		}
	}
}
