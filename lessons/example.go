package lessons

import (
	_ "embed"
	"regexp"
	"strings"

	"etcdscope/lessons/i18n"
)

//go:embed example.md
var example string

// Chinese stands in lines of its own, behind a bar, and in the title.
var chineseParts = regexp.MustCompile(`(?m)^ *zh:.*\n| *\| zh:.*$|, zh: [^}]*[^ }]`)

// English does so too, and its words before a bar are needed no more.
var englishParts = regexp.MustCompile(`(?m)^en:.*\n|\| en:[^|\n]*|en: [^}]*, `)

// NewLesson is the example under another name, to begin one's own lesson with.
func NewLesson(id string, lang i18n.Lang) string {
	return strings.Replace(exampleIn(lang), "id: dead-member", "id: "+id, 1)
}

// IsID says whether a word may name a lesson.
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

// inChineseOnly puts the Chinese half of an option that has two lines into the place of the English one.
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
