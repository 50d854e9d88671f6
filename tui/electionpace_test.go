package tui

import (
	"testing"
	"time"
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
