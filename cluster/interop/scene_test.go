package interop

import (
	"strings"
	"testing"

	"etcdscope/cluster/config"
)

// TestToolsReadScene checks that etcd's tools can read the files of a preset initial state, before and after an
// election.
func TestToolsReadScene(t *testing.T) {
	for _, profile := range config.ProfileNames() {
		t.Run(profile, func(t *testing.T) {
			r := begin(t, config.Config{Seed: 1, Nodes: 5, Profile: profile})
			r.do("scene logs n1=1,1:y=5,4 n2=1,1 n3=1,1,2:noop commit=2")
			for _, moment := range []string{"run 0.1ms", "run 10s"} {
				r.do(moment)
				for _, m := range r.View().Members {
					said := checkFiles(t, exported(r, m.ID), m)
					if !strings.Contains(said, `put:<key:"y" value:"5"`) {
						t.Errorf("%s: etcd-dump-logs output for n%d: %s", moment, m.ID, said)
					}
				}
			}
		})
	}
}
