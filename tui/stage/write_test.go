package stage

import (
	"slices"
	"strings"
	"testing"

	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
)

// TestLargeLines breaks captions where they may end.
func TestLargeLines(t *testing.T) {
	th, err := theme.Named("dark")
	if err != nil {
		t.Fatal(err)
	}
	ascii := th.WithASCII()
	for _, c := range []struct {
		th   *theme.Theme
		w    int
		text string
		want string
	}{
		{&th, 76, "Three of five are enough.", "Three of five are enough."},
		{&th, 30, "Three of five are enough.", "Three of five|are enough."},
		{&th, 8, "Three of five are enough.", ""},
		{&th, 76, "n4 成了新的领导者，它也有 seat=ana。", "n4 成了新的领导者，它也有|seat=ana。"},
		{&th, 24, "谁来领导，谁跟随？", "谁来领|导，谁跟|随？"},
		{&th, 76, "", ""},
		{&th, 76, "↯ is no letter", ""},
		{&ascii, 76, "Three", ""},
	} {
		lines := largeLines(c.th, c.text, c.w)
		if got := strings.Join(lines, "|"); got != c.want {
			t.Errorf("%q in %d columns: %q, want %q", c.text, c.w, got, c.want)
		}
		if slices.ContainsFunc(lines, func(line string) bool { return largeWidth(line) > c.w }) {
			t.Errorf("%q is wider than %d columns", lines, c.w)
		}
	}
}

// TestWriteLarge draws both kinds of letters.
func TestWriteLarge(t *testing.T) {
	th, err := theme.Named("dark")
	if err != nil {
		t.Fatal(err)
	}
	f := frame.New(16, 3)
	WriteLarge(f, f.Bounds(), &th, frame.Style{}, "n1 大")
	const want = `
▄ ▟   ⣀⣀⣸⣀⣀⡀
▌▌▐     ⡜⡄
▘▘▀▘  ⠤⠊ ⠈⠢⠄
`
	got := "\n"
	for line := range strings.Lines(f.Plain()) {
		got += strings.TrimRight(line, " \n") + "\n"
	}
	if got != want {
		t.Errorf("got %s", got)
	}
}
