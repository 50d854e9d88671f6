package lessons

import (
	"slices"
	"strings"

	"etcdscope/lessons/i18n"
)

// Demos returns the built-in demos in order. The result is shared between callers and must not be modified.
func Demos() []Chapter { return slices.Clip(builtInDemos()) }

// DemoNames lists the demos in their order.
func DemoNames() []string {
	var names []string
	for _, c := range Demos() {
		for _, l := range c.Lessons {
			names = append(names, l.ID)
		}
	}
	return names
}

// Demo returns the demo of this name, in large or small letters.
func Demo(name string) (*Lesson, bool) { return parseBuiltIn("demos", strings.ToLower(name)) }

// Reply is the answer to the question in the title of a demo.
func (l *Lesson) Reply() i18n.String { return l.Steps[len(l.Steps)-1].Explain }

// completeDemo wants of a demo what it is: an answer that is seen.
func (r *reader) completeDemo() {
	l := r.lesson
	good := l.Leads != "" && len(l.Steps) == 1
	for i := range l.Steps {
		s := &l.Steps[i]
		good = good && s.Watched() && s.Question == nil && s.onlyTold() && r.whole(s.Explain)
	}
	r.need(good, 0, i18n.Text("fix.demo"))
}
