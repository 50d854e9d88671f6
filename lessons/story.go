package lessons

import (
	"slices"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/lessons/i18n"
)

// Shot is one part of the story of a demo: something happens, and a sentence tells it.
type Shot struct {
	At       int    // line of the sentence
	Commands []Line // at least one of them is an expect, which holds the sentence to the run
	Text     i18n.String
}

// ShotView is a shot that has happened.
type ShotView struct {
	Text     i18n.String
	From, To uint64     // the last event before it, and its own last one
	Ends     clock.Time // time may have passed behind that event
}

// readStory reads shots: commands, then the sentence about them. Together they are the solution of the step.
func (r *reader) readStory(f fenceBlock) {
	tells := func(l Line) bool {
		_, _, found := cutLang(l.Text)
		return found || strings.HasPrefix(l.Text, " ") || strings.TrimSpace(l.Text) == ""
	}
	for rest := f.lines; len(meaningful(rest)) > 0; {
		begins := slices.IndexFunc(rest, func(l Line) bool { _, _, found := cutLang(l.Text); return found })
		if begins < 0 {
			r.problem(meaningful(rest)[0].At, i18n.Text("fix.untold"))
			return
		}
		end := begins
		for end < len(rest) && tells(rest[end]) {
			end++
		}
		s := Shot{At: rest[begins].At, Commands: meaningful(rest[:begins]), Text: r.pair(rest[begins:end])}
		checks := slices.ContainsFunc(s.Commands, func(l Line) bool { return strings.HasPrefix(l.Text, "expect ") })
		r.need(checks, s.At, i18n.Text("fix.unchecked"))
		r.countCommands(s.Commands)
		r.step.Story, r.step.Solution = append(r.step.Story, s), append(r.step.Solution, s.Commands...)
		rest = rest[end:]
	}
	r.need(r.lesson.Kind == KindDemo, f.at, i18n.Text("fix.story"))
}

// onlyTold says whether all that happens in a step is part of its story.
func (s *Step) onlyTold() bool {
	told := 0
	for _, shot := range s.Story {
		told += len(shot.Commands)
	}
	return told > 0 && told == len(s.Solution) && len(s.Film) == 0
}

// tell carries out a story, and keeps where each shot ends.
func (p *Player) tell(story []Shot) (seen []ShotView, err error) {
	s := p.Session()
	for _, shot := range story {
		from := s.Pos()
		if err := p.carryOut(shot.Commands); err != nil {
			return nil, err
		}
		seen = append(seen, ShotView{Text: shot.Text, From: from, To: s.Pos(), Ends: s.Now()})
	}
	return seen, nil
}

// Story is what happens in a demo, sentence by sentence.
func (l *Lesson) Story() (all []i18n.String) {
	for _, shot := range l.Steps[0].Story {
		all = append(all, shot.Text)
	}
	return all
}
