package cluster

import (
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
)

// TestPartialView checks that a partial view omits client messages but shares its members and operations with the full
// view.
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
		t.Errorf("client messages: %d in the full view, %d in the partial view", len(v.ClientMessages),
			len(partial.ClientMessages))
	}
	if len(partial.Ops) != 1 || &partial.Ops[0] != &v.Ops[0] || &partial.Members[0] != &v.Members[0] {
		t.Error("the views do not share members and operations")
	}
	if c.PartialView() != v {
		t.Error("PartialView did not reuse the full view")
	}
}
