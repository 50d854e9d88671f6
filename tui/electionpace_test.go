package tui

import (
	"testing"
	"time"

	"etcdscope/cluster/clock"
)

// TestElectionIsNotSlowedForAProgram checks that the outage that an idle program sees is as short as with etcd, where
// an election takes at most two election timeouts.
func TestElectionIsNotSlowedForAProgram(t *testing.T) {
	whileServing(t, func(t *testing.T, v *served) {
		if _, _, err := v.program("n1")(); err != nil {
			t.Fatal(err)
		}
		time.Sleep(4 * time.Second)
		v.Key("x")
		time.Sleep(2100 * time.Millisecond)
		v.asks(func(m *App) {
			if l := m.session.View().Leader(); l == nil || l.Raft.Commit != l.Raft.Last {
				t.Error("no new leader has committed an entry")
			}
		})
		if _, _, err := v.program("n1")(); err != nil {
			t.Error(err)
		}
	})
}

// TestProgramKeepsRealTime checks that showing a program's occasional writes does not hold back the clock, which would
// delay the expiry of its leases.
func TestProgramKeepsRealTime(t *testing.T) {
	whileServing(t, func(t *testing.T, v *served) {
		put := v.program("n1")
		writeFor := func(d time.Duration) (now clock.Time) {
			for range d / (2 * time.Second) {
				if _, _, err := put(); err != nil {
					t.Fatal(err)
				}
				time.Sleep(2 * time.Second)
			}
			v.asks(func(m *App) { now = m.session.Now() })
			return now
		}
		before := writeFor(6 * time.Second)
		if passed := writeFor(6*time.Second) - before; passed < 5500*clock.Millisecond {
			t.Errorf("in six seconds %v pass", passed)
		}
	})
}
