package explain_test

import (
	"slices"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
)

// TestDeviationFromEtcd checks that disabled rules are reported, and short timeouts only while the leader is delayed.
func TestDeviationFromEtcd(t *testing.T) {
	for _, c := range []struct {
		profile, line string
		off           []string
		hasty         bool
	}{
		{"paper", "run 1", nil, false},
		{"paper", "rule prevote off", []string{"prevote"}, false},
		{"paper", "rule lock-fencing off", nil, false},          // etcd leaves fencing to applications
		{"paper", "rule lease-checkpoint-kept off", nil, false}, // off by default in etcd
		{"paper", "pause n1", nil, true},
		{"paper", "slow-disk n1 200ms", nil, true},
		{"paper", "slow-disk n1 30ms", nil, false}, // heartbeats still arrive in time
		{"paper", "delay n1->n2 500ms", nil, true},
		{"paper", "delay n2->n3 500ms", nil, false}, // n2 is not the leader
		{"paper", "crash n1", nil, false},
		{"etcd", "pause n1", nil, false},
	} {
		s, err := session.New(config.Config{Nodes: 3, Seed: 14, Profile: c.profile}, session.Options{Dir: t.TempDir()})
		if err != nil {
			t.Fatal(err)
		}
		for _, line := range []string{"run 5", "campaign n1", "run until leaders() == [n1] max 60", c.line} {
			if _, err := s.Exec(line); err != nil {
				t.Fatalf("%s: %v", line, err)
			}
		}
		if u := explain.DeviationFromEtcd(s.View()); !slices.Equal(u.DisabledRules, c.off) || u.ShortTimeout != c.hasty {
			t.Errorf("%s, %s: %+v", c.profile, c.line, u)
		}
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	}
}
