package command

import (
	"fmt"
	"strings"
	"testing"

	"etcdscope/cluster"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/opcode"
)

// Generic faults for these tests. They have no effect, and borrow the opcodes and names of existing commands.
var (
	testMemberFault = fault.Generic(opcode.SetTimer, fault.OnMember, fault.Duration, "5ms")
	testLinkFault   = fault.Generic(opcode.Duplicate, fault.OnLink, fault.Percent, "10%")
)

func runGenericFault(t *testing.T, c *cluster.Cluster, line string) error {
	t.Helper()
	lex, err := shellwords.New(line)
	if err != nil {
		t.Fatal(err)
	}
	table := []*Spec{genericFaultSpec(testMemberFault), genericFaultSpec(testLinkFault), healSpec}
	p := &lineParser{line: line, lex: lex, nodes: 3, table: table}
	call := p.call()
	if p.err != nil {
		return p.err
	}
	call.Resolve(c.View().Config.Timing.Tick)
	return c.Do(*call.Command, &event.Event{})
}

func newFaultCluster(t *testing.T) *cluster.Cluster {
	t.Helper()
	c, err := cluster.New(config.Config{Seed: 1, Nodes: 3, Profile: config.ProfileEtcd}, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close() })
	return c
}

func describeFaults(list fault.List) string {
	var parts []string
	for _, a := range list {
		parts = append(parts, fmt.Sprintf("%d>%d %s @%d", a.Member, a.Peer, a.Label(), a.Event))
	}
	return strings.Join(parts, ", ")
}

func TestGenericFault(t *testing.T) {
	c := newFaultCluster(t)
	for _, step := range []struct{ line, want string }{
		{testMemberFault.Example, "1>0 timer 5ms @1"},
		{"timer n2 2 ticks", "1>0 timer 5ms @1, 2>0 timer 200ms @2"},
		{"timer n1 7ms", "2>0 timer 200ms @2, 1>0 timer 7ms @3"},
		{testMemberFault.Repair, ""},
		{"dup n1 n3 10%", "1>3 dup 10% @5, 3>1 dup 10% @5"},
		{"heal n3->n1", "1>3 dup 10% @5"},
		{testLinkFault.Repair, ""},
	} {
		earlier := c.View()
		listed := describeFaults(earlier.Faults())
		if err := runGenericFault(t, c, step.line); err != nil {
			t.Fatalf("%s: %v", step.line, err)
		}
		if got := describeFaults(c.View().Faults()); got != step.want {
			t.Errorf("%s: faults are %q, want %q", step.line, got, step.want)
		}
		if got := describeFaults(earlier.Faults()); got != listed {
			t.Errorf("%s changed an earlier view from %q to %q", step.line, listed, got)
		}
	}
	for _, line := range []string{"timer n1", "timer n4 5ms", "timer n1 10000000", "dup n1->n2 101%"} {
		if err := runGenericFault(t, c, line); err == nil {
			t.Errorf("%s was accepted", line)
		}
	}
}

func TestGenericFaultIsHashed(t *testing.T) {
	seen := map[uint64]string{}
	for _, line := range []string{
		"heal", "timer n1 5ms", "timer n1 6ms", "timer n2 5ms", "dup n1->n2 5%", "dup n1->n3 5%",
	} {
		c := newFaultCluster(t)
		if err := runGenericFault(t, c, line); err != nil {
			t.Fatal(err)
		}
		if other, ok := seen[c.StateHash()]; ok {
			t.Errorf("%q and %q give the same state hash", line, other)
		}
		seen[c.StateHash()] = line
	}
}
