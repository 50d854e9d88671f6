package view_test

import (
	"strings"
	"testing"

	"pgregory.net/rapid"

	"etcdscope/cluster/config"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
	"etcdscope/tui/view/viewtest"
)

func TestKeyValue(t *testing.T) {
	for _, c := range []struct {
		key, value string
		width      int
		want       string
	}{
		{"seat", "ana", 8, "seat=ana"},
		{"/services/web/1", "up", 10, "…/web/1=up"},
		{"/services/web/1", "10.0.0.7:80", 15, "…/web/1=10.0.0…"},
		{"x", "10.0.0.7:80", 8, "x=10.0.…"},
		{"/配置/主节点", "\x1b", 12, `…主节点=\x1b`},
	} {
		if got := view.KeyValue([]byte(c.key), []byte(c.value), c.width); got != c.want {
			t.Errorf("KeyValue(%q, %q, %d) = %q, want %q", c.key, c.value, c.width, got, c.want)
		}
	}
}

func TestLabelsFitAndAreSafe(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		key, value := rapid.String().Draw(t, "key"), rapid.SliceOf(rapid.Byte()).Draw(t, "value")
		width := rapid.IntRange(0, 30).Draw(t, "width")
		for _, got := range []string{
			view.ShortenKey(key, width), view.ShortenValue(value, width), view.KeyValue([]byte(key), value, width),
		} {
			if frame.Width(got) > width || frame.Safe(got) != got {
				t.Fatalf("%q is unsafe or wider than %d", got, width)
			}
		}
	})
}

func TestEntryLabel(t *testing.T) {
	r := viewtest.Start(t, config.Config{Nodes: 1}, "run 1s")
	for command, want := range map[string]string{ // order: each command is checked by itself
		"put /app/mode blue": "/app/mode=blue", "del /app --prefix": "del /app..", "lease grant 60": "lease grant",
		"txn then put a 1": "txn", "member add n2 --learner": "learner n2", `put k\x00 1`: `k\x00=1`,
	} {
		r.Script(command + "\nrun 100ms")
		log := &r.View().Members[0].Raft
		if e, _ := log.Entry(log.Last); view.EntryLabel(&e, 20) != want {
			t.Errorf("%s: got %q, want %q", command, view.EntryLabel(&e, 20), want)
		}
	}
}

// The property tests of the views prove little unless the random runs reach these states.
func TestRandomRunsAreVaried(t *testing.T) {
	seen := map[string]bool{}
	viewtest.RunRandom(t, 3, func(_ *testing.T, in *view.Input, _, _ int) {
		for _, m := range in.View.Members {
			role, _ := in.RoleLabel(m)
			seen[role] = true
			if e, ok := m.Raft.Entry(m.Raft.Last); ok && strings.Contains(view.EntryLabel(&e, 80), "k/") {
				seen["long key"] = true
			}
		}
		seen["past"] = seen["past"] || in.Pos < in.End
	})
	for _, want := range []string{"LEADER", "Follower", "down", "long key", "past"} {
		if !seen[want] {
			t.Errorf("no run reached %q", want)
		}
	}
}
