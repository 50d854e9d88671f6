package lessons

import (
	"slices"
	"strings"

	"etcdscope/lessons/i18n"
)

// Demos returns the built-in demos in order. The result is shared between callers and must not be modified.
func Demos() []Chapter { return slices.Clip(builtInDemos()) }

// DemoNames returns the IDs of the built-in demos in order.
func DemoNames() []string {
	var names []string
	for _, c := range Demos() {
		for _, l := range c.Lessons {
			names = append(names, l.ID)
		}
	}
	return names
}

// Demo returns the built-in demo with the given case-insensitive name.
func Demo(name string) (*Lesson, bool) { return parseBuiltIn("demos", strings.ToLower(name)) }

// Conclusion returns the answer to the question in a demo's title.
func (l *Lesson) Conclusion() i18n.String { return l.Steps[len(l.Steps)-1].Explain }

// completeDemo checks that a demo links to a lesson and has a single, fully narrated step with an explanation.
func (r *reader) completeDemo() {
	l := r.lesson
	good := l.NextLesson != "" && len(l.Steps) == 1
	for i := range l.Steps {
		s := &l.Steps[i]
		good = good && s.WatchOnly() && s.Question == nil && s.fullyNarrated() && r.whole(s.Explain)
	}
	r.need(good, 0, i18n.Text("fix.demo"))
}
