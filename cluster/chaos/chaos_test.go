package chaos_test

import (
	"fmt"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"etcdscope/cluster/chaos"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/cluster/workload"
	"etcdscope/scopetest/effort"
)

func start(t *testing.T, cfg config.Config, lines ...string) *session.Session {
	t.Helper()
	s, err := session.New(cfg, session.Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = s.Close() })
	exec(t, s, lines...)
	return s
}

func exec(t *testing.T, s *session.Session, lines ...string) {
	t.Helper()
	for _, line := range lines {
		if _, err := s.Exec(line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	if v := s.Violations(); len(v) > 0 {
		t.Fatalf("after %q: %+v", lines, v[0])
	}
}

var everyLoad = "workload " + strings.Join(workload.Kinds(), " ")

func TestEveryKindIsInjectedAndRemoved(t *testing.T) {
	for _, kind := range chaos.Kinds() {
		t.Run(kind, func(t *testing.T) {
			s := start(t, config.Config{Nodes: 3, Seed: effort.Seed()}, "workload --rate 10", "run 400ms",
				"chaos "+kind+" --lasts 1min --every 1min", "run 500ms")
			groups, events := s.View().Faults().Groups(), s.ChaosEvents()
			if len(events) != 1 || len(groups) > 1 || len(groups) == 1 && groups[0][0].Event != events[0].ID {
				t.Fatalf("%d commands left the faults %v, want one of each", len(events), groups)
			}
			exec(t, s, "chaos off", "run 1ms")
			for _, m := range s.View().Members {
				if left := s.View().Faults(); len(left) > 0 || !m.Up {
					t.Errorf("after chaos off, n%d is down (%q) or faults remain: %v", m.ID, m.DownReason, left)
				}
			}
		})
	}
}

func TestUserRemovesAFaultOfChaos(t *testing.T) {
	s := start(t, config.Config{Nodes: 5, Seed: 1}, "chaos partition --every 1min --lasts 1s", "run 200ms")
	exec(t, s, s.View().Faults().Groups()[0].Repair(), "cut n1->n2", "run 2s")
	if g := s.View().Faults().Groups(); len(g) != 1 || g[0].Label() != "cut n1->n2" || len(s.ChaosEvents()) != 1 {
		t.Errorf("chaos interfered with the user's fault: %v", g)
	}
}

func TestHoldKeepsTheFaults(t *testing.T) {
	s := start(t, config.Config{Nodes: 3, Seed: 1}, "chaos crash", "run 200ms", "chaos hold", "run 3s")
	if v := s.View(); len(v.Faults()) != 1 || v.Chaos != "" || len(s.ChaosEvents()) != 1 {
		t.Errorf("faults %v, chaos %q; want one crash and no chaos", v.Faults(), v.Chaos)
	}
}

func TestSeekSaveAndUndo(t *testing.T) {
	s := start(t, config.Config{Nodes: 3, Seed: effort.Seed()}, "run 400ms", everyLoad, "run 100ms")
	before := s.StateHash()
	exec(t, s, "chaos --every 200ms", "run 1500ms")
	end, want := s.Pos(), s.StateHash()
	if n := len(s.CommandEvents()); n != 2 {
		t.Errorf("the journal has %d commands, want the two that were typed", n)
	}
	file := filepath.Join(t.TempDir(), "run.json")
	exec(t, s, "goto @100", fmt.Sprint("goto @", end), "save "+file)
	loaded := start(t, config.Config{Nodes: 1}, "load "+file)
	if s.StateHash() != want || loaded.StateHash() != want {
		t.Errorf("state hash is %x after seeking and %x after loading, want %x", s.StateHash(), loaded.StateHash(), want)
	}
	exec(t, s, "undo")
	if v := s.View(); v.Chaos != "" || v.Workload == "" || s.StateHash() != before {
		t.Errorf("undo left chaos %q and workload %q, or another state", v.Chaos, v.Workload)
	}
}

// TestLongRunIsBounded runs for an hour of virtual time at full effort.
func TestLongRunIsBounded(t *testing.T) {
	const steps = 12
	length := effort.Pick(6*clock.Second, 120*clock.Second, 3600*clock.Second)
	s := start(t, config.Config{Nodes: 3, Seed: effort.Seed()}, everyLoad, "chaos "+strings.Join(chaos.Kinds(), " "))
	var heap []uint64
	for range steps {
		exec(t, s, "run "+(length/steps).Short())
		v := s.View()
		if len(v.Ops) > 400 || len(v.Clients) > workload.DefaultClients || len(v.Activity.Samples) > 512 {
			t.Fatalf("at %v: %d operations, %d clients, %d samples", v.At, len(v.Ops), len(v.Clients), len(v.Activity.Samples))
		}
		for _, m := range v.Members {
			// Every attempt to take the lock has a key of its own, until it is compacted.
			if kv := m.Store; kv != nil && (kv.Revision-kv.CompactRevision > 2000 || kv.Len() > 500) {
				t.Fatalf("at %v: n%d has %d keys and revisions %d to %d", v.At, m.ID, kv.Len(), kv.CompactRevision, kv.Revision)
			}
		}
		if !effort.Quick() {
			heap = append(heap, liveHeap()>>20)
		}
	}
	// A cluster that is stuck would need no memory either.
	exec(t, s, "chaos off", "run 3s")
	for _, m := range s.View().Members {
		if !m.Up || m.Store.Revision < int64(length/clock.Second)*5 {
			t.Errorf("n%d is down (%q) or has applied few writes", m.ID, m.DownReason)
		}
	}
	t.Logf("%d events, live heap in MiB: %v", s.Pos(), heap)
	if effort.Pick(false, false, true) && slices.Max(heap[steps/2:]) > slices.Max(heap[:steps/2])*5/4 {
		t.Errorf("the live heap keeps growing: %v MiB", heap)
	}
}

func liveHeap() uint64 {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	return m.HeapAlloc
}
