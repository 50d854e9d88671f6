package lessonpage

import (
	"strings"
	"testing"
	"testing/fstest"

	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/scopetest/effort"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
	"etcdscope/tui/view/views"
)

// sample returns a lesson in which entry 2 is written after the question.
func sample(view, before, after string) string {
	return strings.ReplaceAll(`---
id: sample
title: { en: Sample }
kind: lesson
scene: { nodes: 3, leader: n1 }
view: `+view+`
---
# goal
en: See.
## step one
en: Look.
'''highlight
`+before+`
'''
'''highlight after
`+after+`
'''
'''ask
en: How many?
answer: 3
verify: up(all)
'''
'''solution
put x 1
run 10
'''
`, "'''", "```")
}

func TestVerifyChecksHighlights(t *testing.T) {
	for _, c := range []struct{ view, before, after, want string }{
		{"{ show: cluster }", "n1 n2, term, timer n2, commit, log n3, panel", "entry 2 n1, wal, store, key x", ""},
		{"{ show: logs }", "progress n2", "inspect entry 2 n3", ""},
		{"{ show: member, member: n2 }", "n2, term, raft, wal", "record, treeindex, revision 2, commit", ""},
		{"{ show: sequence }", "message n1", "message n2", ""},
		{"{ show: clients }", "", "client c1", ""},
		{"{ show: cluster }", "entry 2", "", `sample.md:13: step one: "entry 2" is not in the picture`},
		{"{ layers: [log] }", "", "wal", `sample.md:16: step one: "wal" is not in the picture`},
		{"{ show: member, member: n2 }", "term n1", "", `"term n1" is not in the picture`},
		{"{ show: cluster }", "timer n1", "", `"timer n1" is not in the picture`},
		{"{ show: cluster }", "comit", "", "commit"},
		{"{ show: cluster }", "entry n1", "", "entry 3"},
		{"{ layers: [wall] }", "", "", "wal"},
	} {
		files := fstest.MapFS{"sample.md": {Data: []byte(sample(c.view, c.before, c.after))}}
		got := lessons.VerifyPictures(files, []string{"sample.md"}, Locate).Problems.Error()
		if !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%s, %q, %q: got %q, want %q", c.view, c.before, c.after, got, c.want)
		}
	}
}

func TestHighlightIsVisibleWithoutColor(t *testing.T) {
	l, err := lessons.Parse("sample.md", []byte(sample("{ show: cluster }", "entry 1 n2, n3", "")))
	if err != nil {
		t.Fatal(err)
	}
	p, err := lessons.New(l, session.Options{})
	if err != nil {
		t.Fatal(err)
	}
	mono, _ := theme.Named("mono")
	in, f := Input(p, &mono, i18n.English), frame.New(pictureW, pictureH)
	views.Named(cue.Cluster).Draw(f, f.Bounds(), in)
	in.DrawHighlights(f, f.Bounds())
	for member, want := range map[uint64]bool{1: false, 2: true} {
		r := in.Locate(cue.Highlight{Part: cue.PartEntry, Value: "1", Member: member})[0].Rect
		if got := f.Cell(r.X+2, r.Y).Attrs&frame.Reverse != 0; got != want {
			t.Errorf("entry of n%d: inverted = %v, want %v", member, got, want)
		}
	}
	if text := f.Plain(); !strings.Contains(text, "┏ n3") || strings.Contains(text, "┏ n2") {
		t.Errorf("only n3 should have a heavy border:\n%s", text)
	}
	if err := p.Close(); err != nil {
		t.Fatal(err)
	}
}

func TestCourseHighlightsAreDrawn(t *testing.T) {
	if r := lessons.VerifyPictures(lessons.CourseFS(), effort.Sample(lessons.CourseNames(), 8), Locate); !r.OK() {
		t.Error(r.Problems)
	}
}
