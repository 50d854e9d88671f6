package explain_test

import (
	"testing"

	"etcdscope/lessons/explain"
)

// TestSplitVoteAgreesWithThePredicate checks the banner at a split-vote breakpoint while members are down.
func TestSplitVoteAgreesWithThePredicate(t *testing.T) {
	s := played(t, 5, "rule prevote off", "crash n4 n5", "timer n1 12", "timer n2 12", "timer n3 19",
		"run until split_vote() max 200ms", "expect split_vote()")
	var r explain.Reader
	if m := r.Read(scene(s)); m.Kind != explain.SplitVote {
		t.Errorf("got %v, want %v", m.Kind, explain.SplitVote)
	}
}
