package lessons

import "maps"

// Several instances of the program may share one progress file. Each writes back only its own changes.

// MarkSaved records that the progress file now matches p. Merge detects changes relative to that state.
func (p *Progress) MarkSaved() {
	p.saved = make(map[string]LessonProgress, len(p.Lessons))
	for id, l := range p.Lessons { // order: each lesson is copied by itself
		l.Answers, l.Cards = maps.Clone(l.Answers), maps.Clone(l.Cards)
		p.saved[id] = l
	}
}

// Merge updates p from the current contents of the file, keeping the changes made to p since MarkSaved.
func (p *Progress) Merge(file *Progress) {
	if p.Lessons == nil {
		p.Lessons = map[string]LessonProgress{}
	}
	for id, theirs := range file.Lessons { // order: each lesson is merged by itself
		if ours, known := p.Lessons[id]; known {
			theirs = merged(p.saved[id], ours, theirs)
		}
		p.Lessons[id] = theirs
	}
	p.unknown = file.unknown
}

// merged returns the three-way merge of one lesson's progress. The argument was is the common base.
func merged(was, ours, theirs LessonProgress) LessonProgress {
	out := LessonProgress{Done: ours.Done || theirs.Done, NextStep: theirs.NextStep}
	out.Answers = changed(was.Answers, ours.Answers, theirs.Answers)
	if ours.NextStep != was.NextStep || ours.Done && !theirs.Done {
		out.NextStep = ours.NextStep
	}
	out.Cards = theirs.Cards
	if was.Done || !theirs.Done { // if both sides completed the lesson, keep the file's review cards
		out.Cards = changed(was.Cards, ours.Cards, theirs.Cards)
	}
	return out
}

// changed performs a three-way merge of maps. It returns a copy of the map theirs, updated with the differences between
// the maps was and ours.
func changed[V comparable](was, ours, theirs map[string]V) map[string]V {
	out := maps.Clone(theirs)
	if out == nil {
		out = map[string]V{}
	}
	for k, v := range ours { // order: each value goes to its own key
		if before, known := was[k]; !known || before != v {
			out[k] = v
		}
	}
	return out
}
