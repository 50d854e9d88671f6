package speaker

import (
	"fmt"
	"os"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/theme"
)

// TestScreen draws pages at several terminal sizes.
func TestScreen(t *testing.T) {
	began := time.Date(2026, 3, 2, 10, 15, 0, 0, time.UTC)
	pages := map[string]Page{
		"asks": {
			Title: "One leader", Caption: "What if the leader dies?",
			Lang: i18n.English, At: 3, Of: 12, Began: began,
			Question: "Who leads next?", Answers: []string{"n1", "n2", "nobody"},
			Notes: []string{"Let them think for a moment.", "Nobody sees this."},
			Votes: []int{4, 11, 0}, Next: "Three are enough.",
		},
		"zh": {
			Lang: i18n.Chinese, At: 12, Of: 12, Began: began, Notes: []string{"让大家先想一想，再继续。"}, Last: true, Aside: true,
		},
		"dark": {Lang: i18n.English, At: 1, Of: 12, Began: began, Dark: true, Next: "Who asks for votes?"},
	}
	th, err := theme.Named("dark")
	if err != nil {
		t.Fatal(err)
	}
	datadriven.RunTest(t, "testdata/screens", func(t *testing.T, d *datadriven.TestData) string {
		m := New(&th, i18n.English, d.HasArg("ascii"), nil, began.Add(7*time.Minute+5*time.Second))
		var w, h int
		d.ScanArgs(t, "w", &w)
		d.ScanArgs(t, "h", &h)
		m.f.Reset(w, h)
		page, runs := pages[d.Cmd]
		if m.page = page; runs {
			m.from = "a talk"
		}
		m.seen = d.Cmd == "over"
		if d.HasArg("two") {
			m.all = []string{"a talk", "another"}
		}
		m.draw()
		var b strings.Builder
		for line := range strings.Lines(m.f.Plain()) {
			fmt.Fprintln(&b, strings.TrimRight(line, " \n"))
		}
		return strings.TrimRight(b.String(), "\n") + "\n"
	})
}

// TestOneTalk checks that a second presentation is shown only after the first has ended.
func TestOneTalk(t *testing.T) {
	from := ""
	for _, step := range []struct {
		all  []string
		want string
	}{{nil, ""}, {[]string{"one"}, "one"}, {[]string{"two", "one"}, "one"}, {[]string{"two"}, "two"}, {nil, ""}} {
		if from = choose(step.all, from); from != step.want {
			t.Errorf("of %v it reads %q, want %q", step.all, from, step.want)
		}
	}
}

// TestTab checks cycling through presentations.
func TestTab(t *testing.T) {
	all := []string{"three", "two", "one"}
	if got := after(all, "three") + after(all, "one") + after(nil, "one"); got != "twothree" {
		t.Error(got)
	}
}

// TestWrite checks that a page can be read back, and that other users have no access to it.
func TestWrite(t *testing.T) {
	dir := t.TempDir()
	for _, title := range []string{"one", "two"} {
		if err := Write(dir, Page{Title: title}); err != nil {
			t.Fatal(err)
		}
		if p, err := read(dir + "/" + fileName); err != nil || p.Title != title {
			t.Errorf("read %q, %v", p.Title, err)
		}
	}
	info, err := os.Stat(dir + "/" + fileName)
	if err != nil || runtime.GOOS != "windows" && info.Mode().Perm()&0o077 != 0 {
		t.Errorf("%v, %v", info.Mode(), err)
	}
}
