package tui

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"etcdscope/cluster/command/cue"
	"etcdscope/lessons/i18n"
)

// rewriting reports whether datadriven's -rewrite flag is set.
func rewriting() bool { return flag.Lookup("rewrite").Value.String() == "true" }

// golden compares a screen with testdata/NAME.txt.
func golden(t *testing.T, name, got string) {
	t.Helper()
	compare(t, filepath.Join("testdata", name+".txt"), got)
}

func compare(t *testing.T, path, got string) {
	t.Helper()
	if want := kept(t, path, got); want != got {
		t.Errorf("%s differs; look at it, then rerun with -rewrite.\nwant:\n%s\ngot:\n%s", path, want, got)
	}
}

// kept returns the contents of a golden file, after replacing them if -rewrite is set.
func kept(t *testing.T, path, got string) string {
	t.Helper()
	if rewriting() {
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(want)
}

// TestScreens keeps a few whole screens, so that changes of the layout are reviewed.
func TestScreens(t *testing.T) {
	golden(t, "home", open(t, Options{}, 80, 24).text())
	golden(t, "sandbox", busy(sandbox(t, 120, 40)).text())
	golden(t, "lesson_zh", open(t, Options{Lesson: exampleLesson(t), Lang: i18n.Chinese}, 80, 24).press("space").text())
}

// busy runs a sandbox to a point with much to show: a put in flight, a watcher and a member that is down.
func busy(s *user) *user {
	s.write("run until has_quorum() and count(elected) > 0")
	s.write("run 100ms").write("put x 1").write("run 80ms").write("watch x --tag w").write("put x 2").write("run 90ms")
	s.write("crash n5").write("put y 3").write("run 24ms")
	s.m.notices.clear()
	return s
}

// allBindings returns the bindings of every mode.
func allBindings() []binding {
	a := &App{runs: &runs{ui: &ui{}}}
	a.connect()
	return slices.Concat(globalBindings(a), a.twin.bindings(a.escape), (&lessonMode{app: a}).bindings())
}

// TestKeysPage generates docs/keys.md from the bindings and the hints of the views.
func TestKeysPage(t *testing.T) {
	var b strings.Builder
	b.WriteString("# Keys\n\nThis page is generated from the bindings in `tui`, as are the key bar and the help (`?`).\n")
	var group keyGroup
	for _, k := range allBindings() {
		if k.group != group {
			group = k.group
			fmt.Fprintf(&b, "\n## %s\n\n| key | action | command |\n|---|---|---|\n",
				i18n.Text("key-group." + string(group))[i18n.English])
		}
		command := ""
		if k.command != "" {
			command = "`" + k.command + "`"
		}
		fmt.Fprintf(&b, "| `%s` | %s | %s |\n", k.displayKey(), k.help()[i18n.English], command)
	}
	b.WriteString("\n## Keys of the views\n\nA view's keys take precedence over the global ones, such as `→`.\n\n")
	s := busy(sandbox(t, 120, 40))
	for _, name := range cue.Views() {
		s.write("show " + name).text()
		var hints []string
		for _, h := range s.m.keyBar.hints() {
			hints = append(hints, "`"+h.Label+"` "+h.Text)
		}
		fmt.Fprintf(&b, "- **%s**: %s\n", name, strings.Join(hints, ", "))
	}
	b.WriteString("\n## Mouse\n\n" + i18n.Text("notice.mouse")[i18n.English] + "\n")
	compare(t, "../docs/keys.md", b.String())
}

// TestBindingsAreComplete checks that every binding has a unique name, its texts in both languages and an action, and
// that the key bar names only bindings that have a label.
func TestBindingsAreComplete(t *testing.T) {
	byName := map[string]binding{}
	for _, b := range allBindings() {
		if _, taken := byName[b.name]; taken {
			t.Errorf("the name %q is used twice", b.name)
		}
		byName[b.name] = b
		if b.displayKey() == "" || b.help()[i18n.English] == "" || b.help()[i18n.Chinese] == "" {
			t.Errorf("%s: a text or its translation is missing", b.name)
		}
		if b.do == nil && b.doKey == nil && b.command == "" {
			t.Errorf("%s has no action", b.name)
		}
	}
	for _, name := range slices.Concat(freePlayBar, optionalKeys, commonKeys, essentialKeys) {
		if b := byName[name]; name != viewHints && b.barText().Empty() {
			t.Errorf("the key bar offers %q, which has no label", name)
		}
	}
}
