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

// Chapter is a titled group of lessons.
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

// chapters parses the lessons listed in a directory's "order" file, in which a localized "# title" line starts each
// chapter.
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

// must panics if ok is false. It guards against invalid embedded files, which the tests rule out.
func must(ok bool, format string, args ...any) {
	if !ok {
		panic(fmt.Sprintf("lessons: "+format, args...))
	}
}

// CourseFS returns the files of the built-in lessons, for use with CourseNames and Verify.
func CourseFS() fs.FS { return directory("course") }

// IsBuiltIn reports whether a built-in lesson or demo has the given ID. It does not parse any files.
func IsBuiltIn(kind, id string) bool {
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

// CourseNames returns the file names of the built-in lessons in order.
func CourseNames() []string {
	var names []string
	for _, c := range Course() {
		for _, l := range c.Lessons {
			names = append(names, l.File)
		}
	}
	return names
}

// Find returns the built-in lesson with the given case-insensitive ID or file name.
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
