package session_test

import (
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
)

// TestShareCodeWithChaos checks that a shared run is the same, and that its generators go on in the same way.
func TestShareCodeWithChaos(t *testing.T) {
	s, err := session.New(config.Config{Nodes: 3, Seed: 7}, session.Options{})
	closeLater := func(s *session.Session, err error) {
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() {
			if err := s.Close(); err != nil {
				t.Error(err)
			}
		})
	}
	closeLater(s, err)
	run := func(s *session.Session, lines ...string) {
		for _, line := range lines {
			if _, err := s.Exec(line); err != nil {
				t.Fatalf("%s: %v", line, err)
			}
		}
	}
	run(s, "run 500ms", "workload", "chaos", "run 2s", "put a 1", "run 1s")
	faults := s.ChaosEvents()
	if len(faults) == 0 {
		t.Fatal("chaos has injected no fault")
	}
	for _, pos := range []uint64{s.Pos(), faults[0].ID} {
		if err := s.Seek(pos); err != nil {
			t.Fatal(err)
		}
		code, err := s.ShareCode()
		if err != nil {
			t.Fatal(err)
		}
		shared, err := session.OpenShareCode(code, session.Options{})
		closeLater(shared, err)
		for _, line := range []string{"mark opened", "run 1s", "chaos off", "run 200ms"} {
			run(s, line)
			if run(shared, line); shared.Pos() != s.Pos() || shared.EventHash() != s.EventHash() {
				t.Fatalf("shared at event %d: the runs differ after %q", pos, line)
			}
		}
	}
}
