package whatif_test

import (
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/scopetest/effort"
)

func TestMain(m *testing.M) { effort.Main(m) }

// start returns a session that is closed when the test ends.
func start(t *testing.T, c config.Config) *session.Session {
	t.Helper()
	s, err := session.New(c, session.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	return s
}

func exec(t *testing.T, s *session.Session, lines ...string) {
	t.Helper()
	for _, line := range lines {
		if _, err := s.Exec(line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
}

// now returns the instant at the current position of s.
func now(s *session.Session) *explain.Instant {
	return &explain.Instant{View: s.View(), Now: s.Now(), Pos: s.Pos(), Event: s.Event, Paused: true}
}
