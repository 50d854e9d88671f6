package lessons

import (
	_ "embed"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"etcdscope/cluster/command"
	"etcdscope/cluster/command/cue"
)

func TestNotesPage(t *testing.T) { golden(t, "../docs/notes.md", NotesPage()) }

// TestNotes checks that each topic is demonstrated by something that exists, and that lessons cover only listed topics.
func TestNotes(t *testing.T) {
	known := map[string]bool{}
	for _, g := range Notes() {
		for _, n := range g.Notes {
			if known[n.ID] {
				t.Errorf("%s is listed twice", n.ID)
			}
			known[n.ID] = true
			for _, s := range n.Shown {
				if kind, name, _ := strings.Cut(s, " "); !exists(t, kind, name) {
					t.Errorf("%s: there is no %s", n.ID, s)
				}
			}
		}
	}
	if len(known) != 187 {
		t.Errorf("%d ideas, want 187", len(known))
	}
	for _, c := range append(Course(), Demos()...) {
		for _, l := range c.Lessons {
			for _, id := range l.Topics {
				if !known[id.Text] {
					t.Errorf("%s covers %s, which is not in lessons/notes", l.ID, id.Text)
				}
			}
		}
	}
}

func exists(t *testing.T, kind, name string) bool {
	t.Helper()
	switch kind {
	case "lesson":
		_, ok := Find(name)
		return ok
	case "demo":
		_, ok := Demo(name)
		return ok
	case "command":
		s := command.SpecOf(name)
		return s != nil && s.Name == name
	case "word":
		return strings.Contains(page(t, "../docs/glossary.md"), "\n| "+name+" |")
	case "key":
		return strings.Contains(page(t, "../docs/keys.md"), "\n| `"+name+"` |")
	case "rule":
		return strings.Contains(page(t, "../docs/rules.md"), "`"+name+"`")
	case "view":
		return slices.Contains(cue.Views(), name)
	case "page":
		return page(t, "../docs/"+name) != ""
	case "program":
		files, err := filepath.Glob("../cmd/etcdscope/*.go")
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range files {
			if text := page(t, f); strings.Contains(text, `Use:   "`+name) || "demo "+demoIn(text) == name {
				return true
			}
		}
	}
	return kind == "nothing"
}

// demoIn returns name if a built-in file defines it as a demo outside the course.
func demoIn(source string) string {
	_, name, _ := strings.Cut(source, `Demo = "`)
	name, _, _ = strings.Cut(name, `"`)
	return name
}

func page(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
