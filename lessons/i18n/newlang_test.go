package i18n

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"etcdscope/scopetest/effort"
)

// newLangProgram prints localized text in the language "xx".
const newLangProgram = `package main

import (
	"fmt"
	"strings"

	"etcdscope/cluster/locale"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/glossary"
)

func main() {
	l, ok := locale.Parse("xx")
	fmt.Println(ok, l.Next())
	fmt.Println(i18n.Text("test.greeting").In(l, "who", "n1"))
	fmt.Println(i18n.RunCount(l, 2), glossary.Concepts()[0].In(l).Word)

	builtin, _ := lessons.Find("election")
	fmt.Println(builtin.Title.In(l) == builtin.Title.In(i18n.English))

	source := strings.ReplaceAll(lessons.Example(), "zh:", "xx:")
	translated, err := lessons.Parse("example.md", []byte(source))
	fmt.Println(err, translated.Goal[l] != "", translated.Goal[i18n.Chinese] == "")
}
`

// TestAddingALanguage builds a program from an overlay of the repository that adds only one row to the table of
// languages and one catalog entry. The new language must be selectable, use its own text where it has any, fall back to
// English elsewhere, and be usable in lessons.
func TestAddingALanguage(t *testing.T) {
	table, err := os.ReadFile("../../cluster/locale/lang.go")
	if err != nil {
		t.Fatal(err)
	}
	end := "},\n}\n"
	entry := "test.greeting Hello, {who}." + strings.Repeat("\n  other", len(Langs())-1) + "\n  Saluton, {who}.\n"
	overlay := writeOverlay(t, map[string]string{
		"../../cluster/locale/lang.go": strings.Replace(string(table), end, `}, {tag: "xx", spaced: true`+end, 1),
		"catalog/test.txt":             entry,
		"newlang/main.go":              newLangProgram,
	})
	out, err := exec.CommandContext(t.Context(), "go", "run", "-overlay", overlay, "./newlang").CombinedOutput()
	if want := "true en\nSaluton, n1.\n2 runs member\ntrue\n<nil> true true\n"; err != nil || string(out) != want {
		t.Fatalf("%v\n%s\nwant:\n%s", err, out, want)
	}
	if effort.Quick() {
		return
	}
	build := exec.CommandContext(t.Context(), "go", "build", "-overlay", overlay, "etcdscope/cmd/...")
	if out, err := build.CombinedOutput(); err != nil {
		t.Errorf("the programs do not compile with another language: %v\n%s", err, out)
	}
}

// writeOverlay writes a file for the go command's -overlay flag that gives each path new contents.
func writeOverlay(t *testing.T, contents map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	write := func(name string, data []byte) string {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, data, 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	replace := map[string]string{}
	for path, text := range contents {
		replace[path] = write(filepath.Base(path), []byte(text))
	}
	data, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		t.Fatal(err)
	}
	return write("overlay.json", data)
}
