package lease

import (
	"fmt"
	"slices"
	"testing"

	"etcdscope/cluster/config/rule"
)

// checkRule checks that scenario succeeds with all rules enabled and fails with the named rule disabled.
func checkRule(t *testing.T, name string, scenario func(r Rules) error) {
	t.Helper()
	if err := scenario(Rules{}); err != nil {
		t.Errorf("with all rules: %v", err)
	}
	var r Rules
	if err := rule.Switch(&r, name, false); err != nil {
		t.Fatal(err)
	}
	if err := scenario(r); err == nil {
		t.Errorf("the scenario passed with %s disabled", name)
	} else {
		t.Logf("without %s: %v", name, err)
	}
}

// group is three members that apply the same requests. The clock is in seconds.
type group struct {
	members []*Lessor
	files   []map[string][]byte
}

func newGroup(r Rules, ttl int64) *group {
	g := &group{}
	for i := range 3 {
		g.members = append(g.members, New(Config{Second: 1, Member: uint64(i + 1), Checkpoints: true, Rules: r}))
		g.files = append(g.files, map[string][]byte{})
	}
	g.all(func(i int) (Row, error) {
		_, row, err := g.members[i].Grant(1, ttl, 0)
		return row, err
	})
	return g
}

// all applies a request on every member.
func (g *group) all(apply func(i int) (Row, error)) {
	for i := range g.members {
		row, err := apply(i)
		if err != nil {
			panic(err)
		}
		g.files[i][string(row.Key)] = row.Value
	}
}

// lead makes a member the leader during [from, to) and applies its checkpoints on all members.
func (g *group) lead(leader int, from, to Time) {
	g.members[leader].Promote(1, from)
	for now := from; now < to; now++ {
		for _, c := range g.members[leader].DueCheckpoints(now, 0) {
			g.all(func(i int) (Row, error) { return g.members[i].Checkpoint(c, now) })
		}
	}
	g.members[leader].Demote()
}

// After two leader changes, a lease has no more time left than its last checkpoint recorded.
func TestCheckpointSurvivesLeaderChanges(t *testing.T) {
	checkRule(t, "lease-checkpoint-kept", func(r Rules) error {
		g := newGroup(r, 600)
		g.lead(0, 0, 400)   // the checkpoint at 300 records 301 seconds
		g.lead(1, 400, 450) // too short for a checkpoint
		g.members[2].Promote(1, 450)
		if l, _ := g.members[2].TimeToLive(1, 450); l.Remaining > 301+1 {
			return fmt.Errorf("the third leader gives the lease %d s, a checkpoint had left 301", l.Remaining)
		}
		return nil
	})
}

// A checkpoint survives a restart.
func TestCheckpointSaved(t *testing.T) {
	checkRule(t, "lease-checkpoint-saved", func(r Rules) error {
		g := newGroup(r, 600)
		g.lead(0, 0, 400)
		again := New(Config{Second: 1, Rules: r})
		if err := again.Restore(Row{rowKey(1), g.files[2][string(rowKey(1))]}); err != nil {
			return err
		}
		again.Promote(1, 400)
		if l, _ := again.TimeToLive(1, 400); l.Remaining > 301+1 {
			return fmt.Errorf("after the restart the lease has %d s, a checkpoint had left 301", l.Remaining)
		}
		return nil
	})
}

// Members must delete the keys of a lease in the same order, or the tombstones get different revisions.
func TestRevokeOrder(t *testing.T) {
	checkRule(t, "lease-revoke-sorted", func(r Rules) error {
		g := newGroup(r, 60)
		var orders []string
		for _, m := range g.members {
			for _, key := range []string{"d", "a", "c", "b"} {
				m.Assign(key, 1)
			}
			keys, _, err := m.Revoke(1)
			if err != nil {
				return err
			}
			orders = append(orders, fmt.Sprint(keys))
		}
		if len(slices.Compact(slices.Clone(orders))) > 1 {
			return fmt.Errorf("the members delete %v", orders)
		}
		return nil
	})
}

// Revoke returns exactly the keys that are currently attached to the lease.
func TestRevokeReturnsAttachedKeys(t *testing.T) {
	r := New(Config{})
	for id := range ID(2) {
		if _, _, err := r.Grant(id+1, 60, 0); err != nil {
			t.Fatal(err)
		}
	}
	for _, change := range []attachment{{"a", 1}, {"b", 1}, {"c", 2}, {"d", 1}, {"b", 2}, {"d", 0}, {"c", 1}, {"e", 9}} {
		r.Assign(change.key, change.id)
	}
	keys, row, err := r.Revoke(1)
	if err != nil || !slices.Equal(keys, []string{"a", "c"}) || row.Value != nil || string(row.Key) != string(rowKey(1)) {
		t.Errorf("revoke deletes %q and row %x=%x, %v, want a and c and the lease's row", keys, row.Key, row.Value, err)
	}
	if r.GetLease("a") != 0 || r.GetLease("b") != 2 || r.Exists(1) || r.GetLease("e") != 0 {
		t.Error("the revoked lease still has keys, or another lost its own")
	}
}

// Only the leader expires leases.
func TestOnlyLeaderExpires(t *testing.T) {
	checkRule(t, "lease-only-leader-expires", func(r Rules) error {
		g := newGroup(r, 60)
		if ids := g.members[1].Expired(1000, 0); len(ids) > 0 {
			return fmt.Errorf("a follower finds %v expired", ids)
		}
		return nil
	})
}

// A lease is extended after an election, during which clients could not renew it.
func TestPromoteExtends(t *testing.T) {
	checkRule(t, "lease-promote-extends", func(r Rules) error {
		g := newGroup(r, 5)
		g.members[1].Promote(2, 10)
		if ids := g.members[1].Expired(10+5, 0); len(ids) > 0 {
			return fmt.Errorf("%v expired without the election timeout extension", ids)
		}
		return nil
	})
}
