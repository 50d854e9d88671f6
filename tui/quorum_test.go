package tui

import (
	"strings"
	"testing"

	"etcdscope/cluster/config"
)

// TestQuorumFollowsTheRule checks that keys and dialogs count as the members do: with the majority rule off, two of
// five are a quorum.
func TestQuorumFollowsTheRule(t *testing.T) {
	for _, test := range []struct {
		off      []string
		few, cut string
	}{
		{nil, "2 of 5 members are left, and a quorum is 3", "2 of 5, quorum 3: cannot elect or commit"},
		{[]string{"majority"}, "", "2 of 5, quorum 2: can elect and commit"},
	} {
		s := paused(t, config.Config{Seed: 3, Off: test.off}, 120, 40)
		s.write("run 1s")
		s.write("partition n1 n2 | n3 n4 n5")
		if got := s.press("P").text(); !strings.Contains(got, test.cut) {
			t.Errorf("without %v the dialog does not say %q:\n%s", test.off, test.cut, got)
		}
		s.press("esc").write("crash n3 n4 n5")
		if got := s.m.faults.noQuorum(); test.few == "" && got != "" || !strings.Contains(got, test.few) {
			t.Errorf("without %v and with two members left: %q, want %q", test.off, got, test.few)
		}
	}
}

// TestLearnersDoNotCount checks that the partition dialog counts only voters.
func TestLearnersDoNotCount(t *testing.T) {
	s := paused(t, config.Config{Seed: 3, Nodes: 3}, 120, 40)
	s.write("run 1s")
	s.write("member add n4 --learner")
	s.write("run 2s")
	s.write("partition n1 n4 | n2 n3")
	if got := s.press("P").text(); !strings.Contains(got, "1 of 3, quorum 2: cannot elect or commit") {
		t.Errorf("n1 with the learner n4 is more than one voter of three:\n%s", got)
	}
}
