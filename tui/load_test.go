package tui

import (
	"path/filepath"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/tui/view"
)

// TestLoadOfASmallerCluster checks that a load clears the selection, whose member may no longer exist.
func TestLoadOfASmallerCluster(t *testing.T) {
	file := filepath.Join(t.TempDir(), "one")
	small := sandbox(t, 80, 24)
	small.write("put x 1").write("run 600ms").write("save " + file)
	if n := len(small.view().Members); n != 5 {
		t.Fatalf("%d members", n)
	}
	big := paused(t, config.Config{Seed: 3, Nodes: 9}, 80, 24)
	big.write("run 400ms").press("9", "c", "m").write("load " + file).press("y")
	if n := len(big.view().Members); n != 5 || big.m.display.selection != (view.Selection{}) {
		t.Fatalf("%d members, and %+v is selected", n, big.m.display.selection)
	}
	big.press("x", "p", "r", "w", "esc", "v", "4")
	big.text()
	if big.view().Members[4].DownReason != "" {
		t.Fatalf("n5 is down after its restart: %s", big.view().Members[4].DownReason)
	}
}
