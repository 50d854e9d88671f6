package lessons

import (
	"slices"
	"strings"

	"etcdscope/cluster/session"
)

// A lesson that violates an invariant names the rule that would have prevented it. Verify checks that claim by
// replaying the lesson with the rule enabled.

// violated reports whether the named invariant has been violated in a session.
func violated(s *session.Session, name string) bool {
	return slices.ContainsFunc(s.Violations(), func(v session.Violation) bool { return v.Name == name })
}

// violatedWithRule replays the lesson through step i with the rule named by b enabled, and reports whether any
// invariant is still violated. Command errors are ignored, because some commands may succeed only while the rule is
// disabled.
func (l *Lesson) violatedWithRule(i int, b *ExpectedViolation) bool {
	first, scene := l.sceneOf(i)
	with := *scene
	with.DisabledRules = slices.DeleteFunc(slices.Clone(scene.DisabledRules),
		func(rule string) bool { return rule == b.Rule })
	with.Commands = nil
	s, _, err := openScene(&with, session.Options{})
	if err != nil {
		return false
	}
	lines := slices.Clone(scene.Commands)
	for k := first; k <= i; k++ {
		lines = append(append(lines, l.Steps[k].Prelude...), l.Steps[k].expandedSolution()...)
	}
	lines = slices.DeleteFunc(lines, func(line Line) bool {
		return strings.HasPrefix(strings.Join(strings.Fields(line.Text), " "), "rule "+b.Rule+" ")
	})
	err = tryLines(s, lines, func() bool { return false })
	broken := len(s.Violations()) > 0
	return s.Close() == nil && err == nil && broken
}

// sceneOf returns the scene in effect at step i and the index of its first step.
func (l *Lesson) sceneOf(i int) (first int, scene *Scene) {
	for ; i > 0; i-- {
		if l.Steps[i].Scene != nil {
			return i, l.Steps[i].Scene
		}
	}
	if l.Steps[0].Scene != nil {
		return 0, l.Steps[0].Scene
	}
	return 0, &l.Scene
}

// expandedSolution returns the solution with each "pick" replaced by the commands of that choice.
func (s *Step) expandedSolution() []Line {
	var lines []Line
	for _, l := range s.Solution {
		if option, picks := strings.CutPrefix(l.Text, "pick "); picks {
			lines = append(lines, s.Choices[option[0]-'a'].Commands...)
			continue
		}
		lines = append(lines, l)
	}
	return lines
}

// SolutionChoices returns the choices that the solution makes, in order.
func (s *Step) SolutionChoices() (picks []Choice) {
	for _, l := range s.Solution {
		if option, picked := strings.CutPrefix(l.Text, "pick "); picked {
			picks = append(picks, s.Choices[option[0]-'a'])
		}
	}
	return picks
}
