package workload_test

import (
	"slices"
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/cluster/workload"
)

func run(t *testing.T, cfg config.Config, lines ...string) *session.Session {
	t.Helper()
	s, err := session.New(cfg, session.Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = s.Close() })
	for _, line := range lines {
		if _, err := s.Exec(line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	return s
}

// typical names an event that each kind of load must cause.
var typical = map[string]string{
	"writes": "put", "reads": "get", "transactions": "txn", "watches": "watch_event", "leases": "lease_keep_alive",
	"locks": "lock_released", "kubernetes": "watch_event",
}

func TestEveryKindRunsAndStops(t *testing.T) {
	for _, kind := range workload.Kinds() {
		t.Run(kind, func(t *testing.T) {
			s := run(t, config.Config{Nodes: 1, Seed: 1}, "run 500ms", "workload "+kind, "run 1s", "workload off", "run 1s")
			sent, seen := 0, false
			for id := uint64(1); id <= s.Pos(); id++ {
				e := s.Event(id)
				if seen = seen || slices.Contains(e.Names(nil), typical[kind]); e.Generated() {
					sent++
				}
				if e.Kind == event.ClientResponse && e.Err != "" || e.Milestone && e.Generated() {
					t.Errorf("event %d fails or is a milestone: %+v", id, e)
				}
			}
			if !seen || sent < workload.DefaultRate || sent > workload.DefaultRate+1+workload.DefaultClients {
				t.Errorf("%d commands in a second; %q seen: %t", sent, typical[kind], seen)
			}
			if slices.ContainsFunc(s.View().Ops, func(o *api.Op) bool { return o.State == api.OpPending }) {
				t.Error("an operation is still pending after the workload has stopped")
			}
		})
	}
}

func TestCompacts(t *testing.T) {
	s := run(t, config.Localhost(1, 1), "run 2s", "workload writes --rate 1000", "run 1100ms")
	if kv := s.View().Members[0].Store; kv.CompactRevision < 500 || kv.Len() > 8 {
		t.Errorf("%d keys, compacted at %d of %d", kv.Len(), kv.CompactRevision, kv.Revision)
	}
}

// TestActivity recounts the samples from the history.
func TestActivity(t *testing.T) {
	s := run(t, config.Config{Nodes: 3, Seed: 1}, "workload --rate 20", "run 1s", "isolate leader", "run 2500ms")
	a := s.View().Activity
	var got, want [3]int
	for _, x := range a.Samples {
		got[0], got[1], got[2] = got[0]+x.Succeeded, got[1]+x.Failed, got[2]+x.Elections
	}
	for id := uint64(1); id <= s.Pos() && s.Event(id).At < a.End; id++ {
		switch e := s.Event(id); {
		case e.Kind == event.ClientResponse && e.Err == "":
			want[0]++
		case e.Kind == event.ClientTimeout, e.Kind == event.ClientResponse && e.Note.Code != event.RequestRetried:
			want[1]++
		case slices.Contains(e.Names(nil), "elected"):
			want[2]++
		}
	}
	if got != want || slices.Contains(got[:], 0) {
		t.Errorf("successes, failures and elections are %v, want %v and none zero", got, want)
	}
	if x := a.Samples[10]; x.Faults != 1 || x.Injected == "" || a.Samples[9].Faults != 0 {
		t.Errorf("the sample after 1 s is %+v, want the first with a fault", x)
	}
}
