package tui

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"

	"pgregory.net/rapid"

	"etcdscope/cluster/command"
	"etcdscope/lessons/i18n"
	"etcdscope/scopetest/effort"
	"etcdscope/tui/frame"
	"etcdscope/tui/layout"
	"etcdscope/tui/pane"
)

// breaking are lines that give the panes something to say.
var breaking = []string{
	"put a 1", "put b 2 --lease l", "put x 3", "del a", "lease grant 10 --tag l", "lock m --by c1", "lock m --by c2",
	"crash leader", "poweroff n2", "restart n1 n2 n3 n4 n5", "cut n1 n2", "partition n1 n2", "heal", "slow-disk n3 80ms",
	"delay n1 n2 60ms", "hold n1->n3", "watch a", "compact 3", "disk fill n1", "move-leader n3", "member add",
	"campaign n4", "get x", "rule fsync off", "run 5ms", "run 50ms", "run 300ms",
}

// TestBreakingLinesAreCommands holds that none of the lines is a typo, which would change nothing and show nothing.
func TestBreakingLinesAreCommands(t *testing.T) {
	for _, line := range breaking {
		if _, err := command.Parse(line, 5, 1); err != nil {
			t.Errorf("%q: %v", line, err)
		}
	}
}

// cutWord is a word that ends in an ellipsis. Behind a number it means "and counting".
var cutWord = regexp.MustCompile(`\pL…`)

// TestNothingIsCut shows every pane of random runs in windows of any size, in both languages: the point of a pane is
// there and whole, every other sentence is whole or absent, and nothing ends in an ellipsis.
func TestNothingIsCut(t *testing.T) {
	effort.QuickChecks(t, 10)
	rapid.Check(t, func(rt *rapid.T) {
		s := sandbox(t, 120, 40)
		defer func() { _ = s.m.s.Close() }()
		for range rapid.IntRange(0, 25).Draw(rt, "lines") {
			_, _ = s.m.s.Exec(rapid.SampledFrom(breaking).Draw(rt, "line")) // what cannot be done now changes nothing
		}
		for range 12 {
			p := rapid.IntRange(0, len(s.m.screen.Panes())-1).Draw(rt, "pane")
			s.m.lang = rapid.SampledFrom(i18n.Langs()).Draw(rt, "language")
			s.size(rapid.IntRange(layout.LeastW, 250).Draw(rt, "w"), rapid.IntRange(layout.LeastH, 80).Draw(rt, "h"))
			s.m.selected = 1
			s.text()
			s.m.showPane(p)
			s.text()
			checkPane(rt, s, p)
		}
	})
}

func checkPane(t *rapid.T, s *user, p int) {
	t.Helper()
	shown := ""
	for _, slot := range s.m.screen.Slots() {
		if slot.Pane == p {
			shown = inside(s.m.f, slot.Rect.Inset(1, 1))
		}
	}
	if cutWord.MatchString(shown) {
		t.Fatalf("%s is cut:\n%s", s.m.screen.Panes()[p].Name(), s.m.f.Trimmed())
	}
	said := pane.Aloud(s.m.screen.Panes()[p], s.m.paneInput())
	for i, line := range said {
		if !strings.HasSuffix(line, ".") && !strings.HasSuffix(line, "。") {
			continue
		}
		half := line[:len(line)/2] // enough to know it by, where no other sentence has it, too
		same := func(other string) bool { return other != line && strings.Contains(other, half) }
		begins := !slices.ContainsFunc(said, same) && strings.Contains(shown, closed(half))
		if (begins || i == 0) && !strings.Contains(shown, closed(line)) {
			t.Fatalf("%s lacks %q:\n%s", s.m.screen.Panes()[p].Name(), line, s.m.f.Trimmed())
		}
	}
}

// inside is the text in a part of the screen without its spaces, so that it does not matter where lines break.
func inside(f *frame.Frame, r frame.Rect) string {
	var b strings.Builder
	for y := r.Y; y < r.Bottom(); y++ {
		for _, c := range f.Row(y)[r.X:r.Right()] {
			if c.W > 0 {
				b.WriteRune(c.R)
			}
		}
	}
	return closed(b.String())
}

func closed(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) || r == ':' { // a label stands apart, and is told with a colon
			return -1
		}
		return r
	}, s)
}
