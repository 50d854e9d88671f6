package cluster

import (
	"strings"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
)

// TestShortFileNames checks that disk commands accept the abbreviated file names shown in the UI, and affect only that
// file.
func TestShortFileNames(t *testing.T) {
	c := start(t, config.Config{Seed: 1, Nodes: 1})
	m := c.member(1)
	const full = "0000000000000000-0000000000000000.wal"
	for _, line := range []string{"disk fill n1 0-0.wal 10", "disk flip n1 0-0.wal 10", "disk repair n1 0-0.wal"} {
		var e event.Event
		if err := c.Do(Line(line), &e); err != nil || e.Err != "" {
			t.Fatal(line, err, e.Err)
		}
		switch faults := m.View().Disk.Faults; {
		case strings.HasPrefix(line, "disk repair") && len(faults) != 0:
			t.Errorf("faults after repair: %v, want none", faults)
		case strings.HasPrefix(line, "disk fill") && (len(faults) != 1 || faults[0].File != full):
			t.Errorf("faults: %v, want one on the full file name", faults)
		}
	}
	var e event.Event
	if err := c.Do(Line("disk flip n1 1-0.wal 0"), &e); err == nil {
		t.Error("flipping a bit in a missing file was accepted")
	}
}
