package present

import (
	"testing"

	"etcdscope/lessons/i18n"
)

// BenchmarkBack goes back to the plan at the end of a talk.
func BenchmarkBack(b *testing.B) {
	h := begin(b, i18n.English, "testdata/election.txt")
	h.stand(len(h.stops) - 1)
	for b.Loop() {
		h.home()
	}
}
