package session

import (
	"errors"
	"io/fs"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
)

// runLines returns a function that executes the lines in s and stops at the first error.
func runLines(s *Session, lines ...string) func() error {
	return func() error {
		for _, line := range lines {
			if _, err := s.Exec(line); err != nil {
				return err
			}
		}
		return nil
	}
}

func openWith(t *testing.T, o Options) *Session {
	t.Helper()
	s, err := New(config.Config{Nodes: 3, Seed: 1}, o)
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

func TestIsolatedCommandsReadScriptedFilesAndLeaveNone(t *testing.T) {
	s := openWith(t, Options{})
	if err := errors.Join(
		s.RunScripted(runLines(s, "run 100", "snapshot save /old.db", "run 20")),
		s.RunIsolated(runLines(s, "snapshot status /old.db", "snapshot save new.db", "run 20", "snapshot status new.db")),
	); err != nil {
		t.Fatal(err)
	}
	if err := runLines(s, "snapshot status new.db")(); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("reading the isolated run's file: err = %v, want fs.ErrNotExist", err)
	}
}

func TestProbeRefusesAClusterThatFitsOnlyOnce(t *testing.T) {
	s := openWith(t, Options{})
	if err := runLines(s, "run 100", "put k v --val-size 100000", "run 20")(); err != nil {
		t.Fatal(err)
	}
	s.measure()
	s.options.ClusterBytes = 2 * s.footprint()
	if _, err := s.Probe(nil, false); !errors.Is(err, errdefs.OutOfMemory) {
		t.Errorf("Probe: err = %v, want OutOfMemory", err)
	}
}
