package plain

import (
	"strings"
	"testing"
)

func TestExercises(t *testing.T) {
	out := converse(t, Options{}, "exercise votes", "exercise vote", "z", "a", "a", "a", "stop", "play")
	for _, want := range []string{
		`"votes"`, "lastLogTerm", "RequestVote, rule", "Raft exercise 2,", "of 3 correct", "5 members",
	} {
		_, rest, found := strings.Cut(out, want)
		if !found {
			t.Fatalf("%q is missing from:\n%s", want, out)
		}
		out = rest
	}
}
