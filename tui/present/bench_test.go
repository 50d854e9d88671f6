package present

import (
	"testing"

	"etcdscope/lessons/i18n"
)

// BenchmarkBack measures returning to the script at the last slide.
func BenchmarkBack(b *testing.B) {
	h := begin(b, i18n.English, "testdata/election.txt")
	h.jumpTo(len(h.slides) - 1)
	for b.Loop() {
		h.home()
	}
}
