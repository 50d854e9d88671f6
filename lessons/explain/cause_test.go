package explain_test

import (
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
)

// TestFirstChangeIsReported checks that the first of a command's changes is reported, regardless of the command.
func TestFirstChangeIsReported(t *testing.T) {
	s := played(t, 5, "run 500ms", "isolate n2", "poweroff n2")
	dark := fault.Change{Kind: fault.PowerLost, Members: []raft.ID{2}}
	apart := fault.Change{Kind: fault.Partitioned}
	for want, deeds := range map[explain.Kind][]fault.Change{
		explain.PowerLost: {dark, apart}, explain.Partitioned: {apart, dark},
	} {
		unplug := event.Event{ID: s.Pos(), At: s.Now(), Kind: event.UserCommand, Changes: deeds}
		sc := forged(s, &unplug)
		var r explain.Reader
		if m := r.Read(sc); m.Kind != want || m.Event != unplug.ID {
			t.Errorf("%v is reported as %v of event %d: want %v", deeds, m.Kind, m.Event, want)
		}
	}
}

// played returns a session in which the given commands have run.
func played(t *testing.T, nodes int, lines ...string) *session.Session {
	s, err := session.New(config.Config{Nodes: nodes}, session.Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	for _, line := range lines {
		if _, err := s.Exec(line); err != nil {
			t.Fatal(err)
		}
	}
	return s
}

// forged returns the current instant of a run with one past event replaced.
func forged(s *session.Session, other *event.Event) *explain.Instant {
	sc := scene(s)
	sc.Event = func(id uint64) *event.Event {
		if id == other.ID {
			return other
		}
		return s.Event(id)
	}
	return sc
}
