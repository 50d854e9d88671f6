package explain_test

import (
	"testing"

	"etcdscope/lessons/explain"
)

// TestLostProposalDoesNotWait checks that a write is not said to wait for a leader once its proposal is lost, because
// it cannot succeed any more when the link is repaired.
func TestLostProposalDoesNotWait(t *testing.T) {
	for _, fault := range []string{"drop n1->n3 100%", "cut n1->n3", "isolate n1"} {
		s := played(t, 3, "campaign n3", "run 200ms", fault, "put a 1 --via n1", "run 40ms")
		var r explain.Reader
		if m := r.SteadyState(scene(s)); m.Kind == explain.AwaitingLeader {
			t.Errorf("%s: the write is said to wait", fault)
		}
		if m := explain.RequestSituation(scene(s), s.View().FindWrite("")); m.Kind != explain.ProposalLost || m.Peer != 3 {
			t.Errorf("%s: got %v at %v, want a proposal lost on its way to n3", fault, m.Kind, m.Peer)
		}
	}
}
