package lessons

import (
	"embed"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"sync"

	"etcdscope/cluster/locale"
	"etcdscope/lessons/i18n"
)

//go:embed course/order course/*.md demos/order demos/*.md
var courseFS embed.FS

// Chapter is a group of lessons that belong together.
type Chapter struct {
	Title   i18n.String
	Lessons []*Lesson
}

// Parsing all built-in lessons takes about 100 ms, so it is done once.
var (
	builtInCourse = sync.OnceValue(func() []Chapter { return chapters("course") })
	builtInDemos  = sync.OnceValue(func() []Chapter { return chapters("demos") })
)

// Course returns the built-in lessons in order. The result is shared between callers and must not be modified.
func Course() []Chapter { return slices.Clip(builtInCourse()) }

// chapters reads the lessons of a directory as its file "order" lists them: names, and above each group its title in
// both languages.
func chapters(dir string) []Chapter {
	order, err := courseFS.ReadFile(dir + "/order")
	must(err == nil, "%v", err)
	var out []Chapter
	for line := range strings.Lines(string(order)) {
		line = strings.TrimSpace(line)
		if title, isTitle := strings.CutPrefix(line, "# "); isTitle {
			out = append(out, Chapter{Title: locale.Split(title)})
			continue
		}
		if line == "" {
			continue
		}
		l, ok := parseBuiltIn(dir, line)
		must(ok && len(out) > 0, "%s/order lists %s, which is missing or has no chapter", dir, line)
		out[len(out)-1].Lessons = append(out[len(out)-1].Lessons, l)
	}
	return out
}

// must stops the program when its own embedded files are broken, which its tests exclude.
func must(ok bool, format string, args ...any) {
	if !ok {
		panic(fmt.Sprintf("lessons: "+format, args...))
	}
}

// CourseFS holds the lessons that come with the program, and CourseNames lists their files in order, for Verify.
func CourseFS() fs.FS { return directory("course") }

// Shipped says whether a lesson or a demo with this ID comes with the program. It reads none, and so takes no time.
func Shipped(kind, id string) bool {
	dir := "course"
	if kind == KindDemo {
		dir = "demos"
	}
	_, err := fs.Stat(directory(dir), id+".md")
	return err == nil
}

func directory(name string) fs.FS {
	sub, err := fs.Sub(courseFS, name)
	must(err == nil, "%v", err)
	return sub
}

// CourseNames lists the files of the course in its order.
func CourseNames() []string {
	var names []string
	for _, c := range Course() {
		for _, l := range c.Lessons {
			names = append(names, l.File)
		}
	}
	return names
}

// Find returns the lesson of the course with this ID, in large or small letters, or with this file name.
func Find(id string) (*Lesson, bool) {
	id = strings.ToLower(strings.TrimSuffix(id, ".md"))
	return parseBuiltIn("course", id)
}

// parseBuiltIn parses one embedded lesson. The caller owns the result.
func parseBuiltIn(dir, id string) (*Lesson, bool) {
	src, err := courseFS.ReadFile(dir + "/" + id + ".md")
	if err != nil {
		return nil, false
	}
	l, err := Parse(id+".md", src)
	must(err == nil, "%v", err)
	l.BuiltIn = true
	return l, true
}
