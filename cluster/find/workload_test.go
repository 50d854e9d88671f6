package find

import (
	"errors"
	"strings"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
)

// TestSearchUnderLoad checks that a result can be played while a workload or chaos issues commands of its own. Play
// fails if the run differs from the one that was found.
func TestSearchUnderLoad(t *testing.T) {
	for _, generators := range [][]string{{"workload"}, {"workload", "chaos"}} {
		t.Run(strings.Join(generators, "+"), func(t *testing.T) {
			s := newSession(t, config.Config{Nodes: 3, Seed: 7}, "run 500ms")
			exec(t, s, append(generators, "run 300ms")...)
			r, err := Run(s, query(t, "overwritten-entry"), nil)
			if err != nil {
				t.Fatal(err)
			}
			if _, err := r.Play(s); err != nil || r.Immediate() {
				t.Fatalf("playing %q: %v", r.Lines, err)
			}
			if s.View().Workload == "" {
				t.Errorf("%q ends the workload", r.Lines)
			}
		})
	}
}

func TestLargeClusterIsSearchedOnlyFromTheStart(t *testing.T) {
	s := newSession(t, config.Config{Nodes: 5}, "run 500ms")
	for !s.Large() {
		big, err := command.FromExternal(api.Caller{Via: 1, Client: 2}, &pb.PutRequest{
			Key: []byte("big"), Value: make([]byte, 1<<20),
		})
		if err := errors.Join(err, s.Do(big)); err != nil {
			t.Fatal(err)
		}
		exec(t, s, "run 100ms")
	}
	if _, err := Run(s, query(t, "two-leaders"), nil); !errors.Is(err, errdefs.TooLargeToSearch) {
		t.Errorf("got %v, want %v", err, errdefs.TooLargeToSearch)
	}
	if _, err := Run(s, query(t, "--from start two-leaders"), nil); err != nil {
		t.Error(err)
	}
}
