package lessons

import (
	"slices"
	"strings"

	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
)

// Deviation is like [i18n.Deviation], but does not name rules that the learner has not met: those that the scene
// disables to keep a lesson simple, and that no text up to the current step mentions as `code`. p may be nil.
func (p *Player) Deviation(l i18n.Lang, d explain.Deviation, limit int) string {
	if p == nil || len(d.DisabledRules) == 0 {
		return i18n.Deviation(l, d, limit)
	}
	quiet := p.quietRules()
	d.DisabledRules = slices.DeleteFunc(slices.Clone(d.DisabledRules), func(rule string) bool {
		return slices.Contains(quiet, rule)
	})
	if len(d.DisabledRules) == 0 {
		return i18n.Text("lesson-page.simplified").In(l)
	}
	return i18n.Deviation(l, d, limit)
}

// quietRules returns the rules that the scene of a lesson disables and that its text has not mentioned yet.
func (p *Player) quietRules() []string {
	if p.lesson.Kind != KindLesson {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(p.stage().scene.DisabledRules), p.hasMentioned)
}

func (p *Player) hasMentioned(rule string) bool {
	return slices.ContainsFunc(p.lesson.Steps[:min(p.at+1, len(p.lesson.Steps))], func(s Step) bool {
		return strings.Contains(s.Text.In(i18n.English), "`"+rule+"`")
	})
}
