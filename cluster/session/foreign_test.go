package session

import (
	"strings"
	"testing"

	"etcdscope/cluster/config"
)

// TestAnotherClusterIsHistory seeks across, saves and loads a run in which a member bootstrapped a different cluster.
func TestAnotherClusterIsHistory(t *testing.T) {
	s := begin(t, config.Config{Nodes: 3, Profile: config.ProfileEtcd}, Options{})
	for _, line := range []string{
		"run 3s", "crash n3", "wipe n3", "run 1s", "restart n3 --token other", "run 3s", "crash n3", "restart n3", "run 3s",
	} {
		if _, err := s.Exec(line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	end, want, stranger := s.Pos(), now(s), s.View().Members[2]
	if !s.View().IsForeign(stranger) || !stranger.Up {
		t.Fatalf("n3 belongs to the cluster %x, as the others do", stranger.ClusterID)
	}
	l, err := Load("f", strings.NewReader(saved(t, s)), Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	closing(t, l)
	for _, x := range []*Session{s, l} {
		seek(t, x, 1)
		if v := x.View(); v.IsForeign(v.Members[2]) {
			t.Error("n3 had a foreign cluster ID from the start")
		}
		if seek(t, x, end); now(x) != want {
			t.Errorf("it is %x now and was %x", now(x), want)
		}
	}
}
