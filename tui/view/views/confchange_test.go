package views_test

import (
	"strings"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/tui/view"
	"etcdscope/tui/view/cluster"
	"etcdscope/tui/view/member"
	"etcdscope/tui/view/viewtest"
)

// The second of two overlapping membership changes becomes a no-op entry, whose commit must not look like success.
func TestDroppedMembershipChange(t *testing.T) {
	in := viewtest.Start(t, config.Config{Seed: 7},
		"run 1s\nmember add n6 --learner --via leader\nmember remove n1 --via leader\nrun 200ms").Input()
	for i, dropped := range []bool{false, true} {
		in.Selection = view.Selection{Kind: view.Request, Op: in.View.Ops[i].ID}
		for _, v := range []view.View{cluster.New(), member.New()} {
			if text := viewtest.Draw(t, v, in, 120, 35).Trimmed(); strings.Contains(text, "dropped") != dropped {
				t.Errorf("%s view, change %d: want dropped = %v:\n%s", v.Name(), i+1, dropped, text)
			}
		}
	}
}
