package lessons

import (
	"slices"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/lessons/i18n"
)

// Segment is one part of a demo's narration: some commands and a sentence that describes their effect.
type Segment struct {
	LineNumber int    // line number of the sentence
	Commands   []Line // includes at least one expect, which verifies the sentence
	Text       i18n.String
}

// SegmentView is a segment that has been played.
type SegmentView struct {
	Text     i18n.String
	From, To uint64     // IDs of the event before the segment and of its last event
	EndTime  clock.Time // end time, which may be later than its last event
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
			r.problem(meaningful(rest)[0].LineNumber, i18n.Text("fix.untold"))
			return
		}
		end := begins
		for end < len(rest) && tells(rest[end]) {
			end++
		}
		s := Segment{LineNumber: rest[begins].LineNumber, Commands: meaningful(rest[:begins]), Text: r.pair(rest[begins:end])}
		checks := slices.ContainsFunc(s.Commands, func(l Line) bool { return strings.HasPrefix(l.Text, "expect ") })
		r.need(checks, s.LineNumber, i18n.Text("fix.unchecked"))
		r.countCommands(s.Commands)
		r.step.Segments, r.step.Solution = append(r.step.Segments, s), append(r.step.Solution, s.Commands...)
		rest = rest[end:]
	}
	r.need(r.lesson.Kind == KindDemo, f.at, i18n.Text("fix.story"))
}

// fullyNarrated reports whether every command of the step belongs to a segment.
func (s *Step) fullyNarrated() bool {
	told := 0
	for _, seg := range s.Segments {
		told += len(seg.Commands)
	}
	return told > 0 && told == len(s.Solution) && len(s.Prelude) == 0
}

// playSegments runs the segments and records where each ends.
func (p *Player) playSegments(segments []Segment) (seen []SegmentView, err error) {
	s := p.Session()
	for _, seg := range segments {
		from := s.Pos()
		if err := p.runLines(seg.Commands); err != nil {
			return nil, err
		}
		seen = append(seen, SegmentView{Text: seg.Text, From: from, To: s.Pos(), EndTime: s.Now()})
	}
	return seen, nil
}

// Narration returns the sentences of a demo in order.
func (l *Lesson) Narration() (all []i18n.String) {
	for _, seg := range l.Steps[0].Segments {
		all = append(all, seg.Text)
	}
	return all
}
