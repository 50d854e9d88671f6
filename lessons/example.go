package lessons

import (
	_ "embed"
	"regexp"
	"strings"

	"etcdscope/lessons/i18n"
)

//go:embed example.md
var example string

// chineseParts matches the Chinese text of a lesson file: on its own line, after a "|" separator, and in the title.
var chineseParts = regexp.MustCompile(`(?m)^ *zh:.*\n| *\| zh:.*$|, zh: [^}]*[^ }]`)

// englishParts matches the English text of a lesson file: on its own line, after a "|" separator, and in the title.
var englishParts = regexp.MustCompile(`(?m)^en:.*\n|\| en:[^|\n]*|en: [^}]*, `)

// NewLesson returns the example lesson with the given ID and language, as a template for a new lesson.
func NewLesson(id string, lang i18n.Lang) string {
	return strings.Replace(exampleIn(lang), "id: dead-member", "id: "+id, 1)
}

// IsID reports whether id is a valid lesson ID.
func IsID(id string) bool { return lessonID.MatchString(id) }

// Example returns a complete lesson in English and Chinese, which docs/lessons.md explains.
func Example() string { return example }

// exampleIn returns the example in one language. It falls back to English.
func exampleIn(lang i18n.Lang) string {
	if lang == i18n.Chinese {
		return englishParts.ReplaceAllString(inChineseOnly(example), "")
	}
	return chineseParts.ReplaceAllString(example, "")
}

// inChineseOnly replaces the English line of each two-line option with its Chinese line.
func inChineseOnly(s string) string {
	lines := strings.Split(s, "\n")
	var out []string
	for i := 0; i < len(lines); i++ {
		mark, _, long := strings.Cut(lines[i], " en: ")
		if long && (mark == "-" || mark == "*") && i+1 < len(lines) {
			out = append(out, mark+" "+strings.TrimSpace(lines[i+1]))
			i++
			continue
		}
		out = append(out, lines[i])
	}
	return strings.Join(out, "\n")
}
