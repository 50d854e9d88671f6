package lessons

import (
	"slices"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/lessons/i18n"
)

// Segment is one part of a demo's narration: some commands and a sentence that describes their effect.
type Shot struct {
	At       int    // line number of the sentence
	Commands []Line // includes at least one expect, which verifies the sentence
	Text     i18n.String
}

// SegmentView is a segment that has been played.
type ShotView struct {
	Text     i18n.String
	From, To uint64     // IDs of the event before the segment and of its last event
	Ends     clock.Time // end time, which may be later than its last event
}

// readStory parses the segments of a story block, each a list of commands followed by a sentence. Together they form
// the step's solution.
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

// fullyNarrated reports whether every command of the step belongs to a segment.
func (s *Step) onlyTold() bool {
	told := 0
	for _, shot := range s.Story {
		told += len(shot.Commands)
	}
	return told > 0 && told == len(s.Solution) && len(s.Film) == 0
}

// playSegments runs the segments and records where each ends.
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

// Narration returns the sentences of a demo in order.
func (l *Lesson) Story() (all []i18n.String) {
	for _, shot := range l.Steps[0].Story {
		all = append(all, shot.Text)
	}
	return all
}
