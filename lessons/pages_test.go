package lessons

import (
	_ "embed"
	"fmt"
	"html"
	"io/fs"
	"slices"
	"strings"

	"etcdscope/lessons/i18n"
)

// CoursePage returns the list of lessons as Markdown, for docs/course.md.
func CoursePage() string {
	var b strings.Builder
	b.WriteString("# The course\n\nGenerated from lessons/course by `go test ./lessons -rewrite`. Do not edit.\n")
	b.WriteString("\n" + bothLines("page.course"))
	for _, c := range Course() {
		fmt.Fprintf(&b, "\n## %s · %s\n\n", c.Title[i18n.English], c.Title[i18n.Chinese])
		b.WriteString("| Lesson | Title | Objective | Minutes | Prerequisites |\n|---|---|---|---|---|\n")
		for _, l := range c.Lessons {
			needs := joinLines(l.Prerequisites)
			if needs == "" {
				needs = "–"
			}
			fmt.Fprintf(&b, "| %s<br>[%s](../lessons/course/%s) | %s · %s | %s<br>%s | %d | %s |\n",
				still("lessons", l), l.ID, l.File, l.Title[i18n.English], l.Title[i18n.Chinese], l.Goal[i18n.English],
				l.Goal[i18n.Chinese], l.Minutes, needs)
		}
	}
	b.WriteString("\nStart a lesson with `etcdscope lesson ID`. To write your own, see [lessons.md](lessons.md).\n")
	return b.String()
}

// still returns the Markdown for a lesson's screenshot, which package tui/record/director generates.
func still(dir string, l *Lesson) string {
	return fmt.Sprintf(`<img src="pictures/%s/%s.png" width="400" alt="%s">`, dir, l.ID,
		html.EscapeString(l.Title[i18n.English]))
}

// DemoFS returns the files of the demos, for Verify.
func DemoFS() fs.FS { return directory("demos") }

// DemosPage returns the list of demos as Markdown, for docs/demos.md.
func DemosPage() string {
	var b strings.Builder
	b.WriteString("# Questions and answers\n\n" +
		"Generated from lessons/demos by `go test ./lessons -rewrite`. Do not edit.\n\n" +
		"`etcdscope demo NAME` answers a question in half a minute by demonstrating it on a simulated cluster.\n" +
		"`etcdscope demo NAME --plain` prints the answer as text, which you can paste into a chat or an issue.\n")
	for _, c := range Demos() {
		fmt.Fprintf(&b, "\n## %s · %s\n\n| Demo | Question | Answer | Lesson |\n|---|---|---|---|\n", c.Title[i18n.English],
			c.Title[i18n.Chinese])
		for _, l := range c.Lessons {
			a := l.Conclusion()
			fmt.Fprintf(&b, "| %s<br>[%s](../lessons/demos/%s) | %s<br>%s | %s<br>%s | %s |\n",
				still("demos", l), l.ID, l.File, l.Title[i18n.English], l.Title[i18n.Chinese], a[i18n.English], a[i18n.Chinese],
				l.NextLesson)
		}
	}
	return b.String()
}

// NotesPage returns the list of topics as Markdown, for docs/notes.md.
func NotesPage() string {
	var b strings.Builder
	b.WriteString("# " + beside("page.notes") + "\n\n" +
		"Generated from lessons/notes and the `covers` field of lessons and demos by `go test ./lessons -rewrite`.\n" +
		"Do not edit.\n\n" + bothLines("page.notes-begin"))
	sameLeft := i18n.Text("page.as-left")[i18n.Chinese]
	for _, g := range Notes() {
		fmt.Fprintf(&b, "\n## %s\n\n| | %s | %s |\n|---|---|---|\n",
			oneTitle(g.Title), beside("page.idea"), beside("page.see"))
		for _, n := range g.Notes {
			links := make([]string, len(n.Shown))
			for i, s := range n.Shown {
				links[i] = shownLink(s)
			}
			idea := n.Idea[i18n.English] + "<br>" + n.Idea[i18n.Chinese]
			if n.Idea[i18n.Chinese] == sameLeft {
				idea = n.Idea[i18n.English]
			}
			fmt.Fprintf(&b, "| %s | %s | %s |\n", n.ID, idea, strings.Join(links, ", "))
		}
	}
	return b.String()
}

func oneTitle(t i18n.String) string {
	if t[i18n.English] == t[i18n.Chinese] {
		return t[i18n.English]
	}
	return t[i18n.English] + " · " + t[i18n.Chinese]
}

// shownLink returns a link to the feature that demonstrates a topic.
func shownLink(shown string) string {
	kind, name, _ := strings.Cut(shown, " ")
	switch kind {
	case "lesson":
		return fmt.Sprintf("lesson [%s](../lessons/course/%s.md)", name, name)
	case "demo":
		return fmt.Sprintf("[`demo %s`](../lessons/demos/%s.md)", name, name)
	case "command":
		return fmt.Sprintf("[`%s`](commands.md#%s)", name, strings.ReplaceAll(name, " ", "-"))
	case "word":
		return fmt.Sprintf("term [%s](glossary.md)", name)
	case "key":
		return fmt.Sprintf("key [`%s`](keys.md)", name)
	case "rule":
		return fmt.Sprintf("rule [`%s`](rules.md)", name)
	case "page":
		return fmt.Sprintf("[%s](%s)", strings.TrimSuffix(name, ".md"), name)
	case "view":
		return fmt.Sprintf("[%s view](../README.md#the-views)", name)
	case "program":
		return "`etcdscope " + name + "`"
	}
	return "–"
}

// beside returns a catalog entry in both languages on one line; bothLines uses two.
func beside(key string) string    { return strings.Join(pair(key), " · ") }
func bothLines(key string) string { return strings.Join(pair(key), "\n") + "\n" }

//go:embed notes
var notesFile string

// Note is one topic of the curriculum.
type Note struct {
	ID    string      // "EL01"
	Idea  i18n.String // description of the topic
	Shown []string    // features that demonstrate it, such as "command put"
}

// NoteGroup is a titled group of topics.
type NoteGroup struct {
	Title i18n.String
	Notes []Note
}

// Notes parses the file "notes" and adds the lessons and demos that cover each topic.
func Notes() []NoteGroup {
	covered := map[string][]string{}
	cover := func(kind string, all []Chapter) {
		for _, c := range all {
			for _, l := range c.Lessons {
				for _, id := range l.Topics {
					covered[id.Text] = append(covered[id.Text], kind+l.ID)
				}
			}
		}
	}
	cover("lesson ", Course())
	cover("demo ", Demos())
	var groups []NoteGroup
	for line := range strings.Lines(notesFile) {
		line = strings.TrimSpace(line)
		if title, isTitle := strings.CutPrefix(line, "# "); isTitle {
			en, zh, _ := strings.Cut(title, " · ")
			groups = append(groups, NoteGroup{Title: i18n.String{i18n.English: en, i18n.Chinese: zh}})
			continue
		}
		if line == "" {
			continue
		}
		cells := strings.Split(line, " | ")
		must(len(cells) == 4 && len(groups) > 0, "notes: %s", line)
		shown := covered[cells[0]]
		for _, s := range strings.Split(cells[3], ", ") {
			if !slices.Contains(shown, s) {
				shown = append(shown, s)
			}
		}
		g := &groups[len(groups)-1]
		g.Notes = append(g.Notes, Note{cells[0], i18n.String{i18n.English: cells[1], i18n.Chinese: cells[2]}, shown})
	}
	return groups
}

func joinLines(lines []Line) string { return strings.Join(texts(lines), ", ") }
