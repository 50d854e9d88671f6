package viewtest

import (
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"testing"
	"unicode"

	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
	"etcdscope/tui/view"
)

// unfilled matches a placeholder, such as "{n}", that was left in a catalog message because no argument was given for
// it.
var unfilled = regexp.MustCompile(`\{[a-z]+(\|[^}]*)?\}`)

// Draw draws v into a new frame and checks the rules common to all views: no text overwrites letters or digits (a view
// must clear cells before reusing them), no placeholder is left unfilled, and every symbol has an ASCII replacement.
func Draw(t testing.TB, v view.View, in *view.Input, w, h int) *frame.Frame {
	t.Helper()
	f := frame.New(w, h)
	f.OnOverlap = func(x, y int, text string) {
		t.Errorf("%q at %d,%d overlaps other text:\n%s", text, x, y, f.Trimmed())
	}
	in.Targets = in.Targets[:0]
	v.Draw(f, f.Bounds(), in)
	f.OnOverlap = nil
	text, twins := f.Trimmed(), theme.ASCIIFallbacks()
	if placeholder := unfilled.FindString(text); placeholder != "" {
		t.Errorf("%s has no argument:\n%s", placeholder, text)
	}
	for _, r := range text {
		if r > '~' && twins[r] == 0 && !unicode.IsLetter(r) && frame.Width(string(r)) == 1 {
			t.Errorf("%q has no ASCII replacement:\n%s", r, text)
			break
		}
	}
	return f
}

// Golden compares the text of a frame with testdata/NAME.txt. With datadriven's flag -rewrite it writes the file.
func Golden(t testing.TB, name string, f *frame.Frame) {
	t.Helper()
	path, got := filepath.Join("testdata", name+".txt"), f.Trimmed()+"\n"
	if rewrite := flag.Lookup("rewrite"); rewrite != nil && rewrite.Value.String() == "true" {
		if err := os.WriteFile(path, []byte(got), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if got != string(want) {
		t.Errorf("%s differs; got:\n%swant:\n%s", path, got, want)
	}
}
