package stage

import (
	"strings"
	"testing"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// TestANarrowHeadlineKeepsItsWord: seat=ana alone does not say whether the write is done or waits.
func TestANarrowHeadlineKeepsItsWord(t *testing.T) {
	s := begin(t, 14, 5)
	for _, line := range []string{"run until size(leaders()) == 1", "put seat ana --tag a", "run until resp(a).ok"} {
		if _, err := s.Exec(line); err != nil {
			t.Fatal(err)
		}
	}
	for lang, word := range []string{i18n.English: "IS DONE", i18n.Chinese: "写 好 了"} {
		in, f := scene(s, "dark", false, i18n.Lang(lang)), frame.New(60, 22)
		in.Near, in.Still = true, true
		(&Stage{}).Draw(f, f.Bounds(), in)
		if seen := f.Plain(); !strings.Contains(seen, word) || strings.Contains(seen, "more than half") {
			t.Errorf("no room for %q:\n%s", word, seen)
		}
	}
}
