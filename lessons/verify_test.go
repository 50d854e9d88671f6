package lessons

import (
	"flag"
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/cockroachdb/datadriven"

	"etcdscope/lessons/i18n"
	"etcdscope/scopetest/effort"
)

// TestVerify introduces errors that can be detected only by playing the lesson.
func TestVerify(t *testing.T) {
	datadriven.Walk(t, "testdata/verify", func(t *testing.T, path string) {
		base := ""
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			source := d.Input + "\n"
			switch d.Cmd {
			case "base":
				base = source
			case "change":
				source = change(t, d, base)
			default:
				d.Fatalf(t, "unknown command %s", d.Cmd)
			}
			files := fstest.MapFS{"lessons/x.md": {Data: []byte(source)}, "lessons/twin.md": {Data: []byte(base)}}
			names := []string{"lessons/x.md"}
			if d.HasArg("twin") {
				names = append(names, "lessons/twin.md", "lessons/none.md")
			}
			report := Verify(files, names)
			if !report.OK() {
				inChinese(t, report.Problems)
			}
			return report.In(i18n.English)
		})
	})
}

// TestCourse plays every lesson of the course.
func TestCourse(t *testing.T) {
	names := effort.Sample(CourseNames(), 5)
	report := Verify(CourseFS(), names)
	if !report.OK() {
		t.Fatalf("\n%s", report.In(i18n.English))
	}
	if len(report.Lessons) != len(names) {
		t.Fatalf("%d lessons played, want %d", len(report.Lessons), len(names))
	}
	form := ""
	for _, c := range Course() {
		if c.Title.Empty() {
			t.Errorf("the chapter of %s has no title", c.Lessons[0].ID)
		}
		for _, l := range c.Lessons {
			if l.Title[i18n.English] == "" || l.Title[i18n.Chinese] == "" || l.End.Empty() {
				t.Errorf("%s: want both languages and an end section", l.ID)
			}
			if l.ExerciseType == form || l.ExerciseType == "" {
				t.Errorf("%s: form %q repeats that of the previous lesson", l.ID, form)
			}
			form = l.ExerciseType
		}
	}
}

// TestLessonsNameNoKeys checks that lessons do not mention shortcut keys, which plain mode and the browser lack.
func TestLessonsNameNoKeys(t *testing.T) {
	marked := regexp.MustCompile("`([^`]+)`")
	signs := map[string]bool{}
	for _, name := range i18n.Keys("key.*.sign") {
		signs[i18n.Text("key." + name + ".sign")[i18n.English]] = true
	}
	for _, name := range CourseNames() {
		text, err := fs.ReadFile(CourseFS(), name)
		if err != nil {
			t.Fatal(err)
		}
		for _, mark := range marked.FindAllSubmatch(text, -1) {
			if signs[string(mark[1])] {
				t.Errorf("%s names the key %s: say what it does", name, mark[1])
			}
		}
	}
}

// TestTraces compares what happens in each lesson with its golden file.
func TestTraces(t *testing.T) {
	for _, c := range Course() {
		for _, l := range effort.Sample(c.Lessons, 9) {
			trace, err := Trace(l)
			if err != nil {
				t.Fatal(err)
			}
			golden(t, "testdata/trace/"+l.ID+".txt", trace)
		}
	}
}

func TestCoursePage(t *testing.T) { golden(t, "../docs/course.md", CoursePage()) }

// golden compares got with a file, or writes it with -rewrite.
func golden(t *testing.T, path, got string) {
	t.Helper()
	if f := flag.Lookup("rewrite"); f != nil && f.Value.String() == "true" {
		if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if got != string(want) {
		t.Errorf("%s differs, run go test ./lessons -rewrite and read the diff; got\n%s", path, got)
	}
}

// TestFormatPage checks that the example in docs/lessons.md is valid in each language and that the page documents every
// block.
func TestFormatPage(t *testing.T) {
	page, err := os.ReadFile("../docs/lessons.md")
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(string(page), "````markdown\n"+Example()+"````\n") {
		t.Error("docs/lessons.md does not show lessons/example.md")
	}
	for lang, src := range map[string]string{
		"both": Example(), "en": exampleIn(i18n.English), "zh": exampleIn(i18n.Chinese),
	} {
		report := Verify(fstest.MapFS{"example.md": {Data: []byte(src)}}, []string{"example.md"})
		if !report.OK() {
			t.Errorf("the example in %q:\n%s\n%s", lang, report.In(i18n.English), src)
		}
	}
	for _, f := range fences() {
		if !strings.Contains(string(page), "```"+f.name) && !strings.Contains(string(page), "`"+f.name+"`") {
			t.Errorf("docs/lessons.md does not explain the block %q", f.name)
		}
	}
}

func TestFind(t *testing.T) {
	for _, id := range []string{"election", "Election", "election.md"} {
		if l, ok := Find(id); !ok || l.ID != "election" {
			t.Errorf("Find(%q) = %v, %t", id, l, ok)
		}
	}
	if _, ok := Find("nothing"); ok {
		t.Error("Find(nothing) found something")
	}
}

func ExampleVerify() {
	report := Verify(CourseFS(), []string{"election.md"})
	fmt.Println(report.Lessons[0].ID, "is good:", report.OK())
	// Output: election is good: true
}
