package cluster

import (
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
)

// TestPartialView compares the two while a client waits: who judges every event sees the same members and requests.
func TestPartialView(t *testing.T) {
	c, err := New(config.Config{Seed: 7, Nodes: 3}, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := c.Close(); err != nil {
			t.Error(err)
		}
	}()
	if err := c.Do(Line("put x 1"), &event.Event{}); err != nil {
		t.Fatal(err)
	}
	partial, v := c.PartialView(), c.View()
	if len(v.ClientMessages) == 0 || len(partial.ClientMessages) > 0 {
		t.Errorf("calls: %d, and briefly %d", len(v.ClientMessages), len(partial.ClientMessages))
	}
	if len(partial.Ops) != 1 || &partial.Ops[0] != &v.Ops[0] || &partial.Members[0] != &v.Members[0] {
		t.Error("they do not share members and requests")
	}
	if c.PartialView() != v {
		t.Error("the view is there, and another one is made")
	}
}
