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
	var dotted Stage // the Chinese word is the largest thing, and the write stands before it
	signs := frame.New(60, 4)
	dotted.b = brush{f: signs}
	dotted.drawDotted(0, 0, frame.Style{}, "写好了")
	chinese := "seat=ana  " + strings.TrimRight(strings.Split(signs.Plain(), "\n")[2], " ")
	for lang, word := range []string{i18n.English: "IS DONE", i18n.Chinese: chinese} {
		in, f := scene(s, "dark", false, i18n.Lang(lang)), frame.New(60, 22)
		in.Near, in.Paused = true, true
		(&Stage{}).Draw(f, f.Bounds(), in)
		if seen := f.Plain(); !strings.Contains(seen, word) || strings.Contains(seen, "needs 3 copies") {
			t.Errorf("no room for %q:\n%s", word, seen)
		}
	}
}
