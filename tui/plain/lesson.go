package plain

import (
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// openLesson starts the lesson with the given ID, or the next lesson if id is empty. The ID "list" lists the lessons.
func (t *repl) openLesson(id string) {
	if id == "list" {
		t.listLessons()
		return
	}
	l := t.nextLesson()
	if id != "" {
		found, ok := lessons.Find(id)
		if !ok {
			t.fail("plain.no-such-lesson", "n", strconv.Quote(id))
			return
		}
		l = found
	}
	t.startLesson(l, "")
}

// nextLesson returns the first unfinished lesson, or the first lesson if all are finished.
func (t *repl) nextLesson() *lessons.Lesson {
	course := lessons.Course()
	for _, chapter := range course {
		for _, l := range chapter.Lessons {
			if !t.opt.Progress.Lessons[l.ID].Done {
				return l
			}
		}
	}
	return course[0].Lessons[0]
}

func (t *repl) startLesson(l *lessons.Lesson, step string) {
	p, err := lessons.New(l, t.opt.Sessions)
	if err != nil {
		t.printError(err)
		return
	}
	t.printError(t.leave())
	t.lesson = p
	t.printError(p.Resume(step))
	v := p.View()
	t.print(v.Title.In(t.opt.Lang))
	t.paragraph("", v.Subtitle)
	t.say("plain.status-tells")
	t.enterStep()
}

// enterStep presents a step that has just started.
func (t *repl) enterStep() {
	t.attach(t.lesson.Session(), false)
	t.met = false
	t.reportDeviation()
	t.narratePlayback()
	t.printStep()
}

// narratePlayback narrates the events that the lesson's script has run.
func (t *repl) narratePlayback() {
	from, ok := t.lesson.TakePlayback()
	switch {
	case ok && slices.Contains(t.lesson.View().Hidden, lessons.Headline):
		t.last = t.s.Event(t.s.Pos())
	case ok:
		t.narrate(from)
	}
}

// printStep prints the current step.
func (t *repl) printStep() {
	v := t.lesson.View()
	switch {
	case v.Finished:
		t.printEnd(&v)
		t.say("plain.lesson-over")
		return
	case v.Steps > 1:
		t.say("plain.step", "step", v.Step, "steps", v.Steps)
	}
	if v.NewScene {
		t.say("lesson-page.new-scene")
	}
	t.paragraph("", v.Text)
	t.printHighlights(&v)
	t.question(&v)
	t.task(&v)
	for _, h := range v.Hints {
		t.paragraph(t.text("plain.hint"), h)
	}
	if v.GoalMet {
		t.remark(t.text("plain.done"), v.Explain)
		t.say("plain.type-continue")
	}
	if v.Failure.Failed() {
		t.paragraph("", v.Failure.Text)
	}
}

// printEnd prints the lesson's summary, the definitions of its terms, and its references.
func (t *repl) printEnd(v *lessons.PlayerView) {
	t.paragraph("", v.End)
	for _, c := range v.Terms {
		t.print(c.In(t.lang()).Word + ": " + c.In(t.lang()).Definition)
	}
	t.paragraph(t.text("lesson-page.with-etcd"), v.InPractice)
	if len(v.Reading) > 0 {
		t.say("lesson-page.read-on")
	}
	for _, r := range v.Reading {
		t.print("  " + r.Title.In(t.lang()) + ", " + r.URL)
	}
	if v.Exercises != "" {
		t.say("exercise.plain-practice", "topic", string(v.Exercises))
	}
}

// printHighlights names what the step highlights, and the view that describes it.
func (t *repl) printHighlights(v *lessons.PlayerView) {
	var items []string
	for _, h := range t.lesson.Lesson().Steps[v.Step-1].Highlights {
		items = append(items, h.Source.Text)
	}
	if len(items) > 0 && len(v.Hidden) == 0 {
		name := v.Screen()
		if v.Member != raft.None {
			name += " " + i18n.Member(v.Member)
		}
		t.say("lesson-page.shown", "items", strings.Join(slices.Compact(items), ", "), "view", name)
	}
}

// task prints the step's task and choices.
func (t *repl) task(v *lessons.PlayerView) {
	if v.Waiting || v.GoalMet {
		return
	}
	t.paragraph(t.text("plain.do"), v.Do)
	for _, m := range v.Moves {
		t.print("  " + m.Text.In(t.lang()) + ": " + m.Template)
	}
	if len(v.Moves) > 0 {
		t.say("lesson-page.type-move")
	}
	if v.Budget > 0 {
		t.say("lesson-page.budget", "used", v.BudgetUsed, "budget", v.Budget)
	}
	t.shellLine(v)
	for _, c := range v.Choices {
		t.paragraph("  "+c.Letter+") ", c.Text)
	}
	if len(v.Choices) > 0 {
		t.say("plain.choose-letter")
	}
}

// shellLine prints the etcdctl command that the lesson expects. In this mode it is typed at the prompt.
func (t *repl) shellLine(v *lessons.PlayerView) {
	if v.ShellLine != "" {
		t.say("plain.type-line", "command", v.ShellLine)
	}
}

// notePrinted starts tracking the output of an etcdctl command before the lesson advances time. Tables are printed
// without borders, which a screen reader cannot speak.
func (t *repl) notePrinted() {
	e := t.s.Event(t.s.Pos())
	var by *api.Caller
	if e.StartedOps() != (api.OpRange{}) {
		by = e.Request().Caller // nil for unlock, which starts an operation without being a request
	}
	if by != nil && by.WriteOut == "table" {
		t.pending = append(t.pending, e.StartedOps())
	} else {
		t.printer.Track(e)
	}
}

// afterRequest prints any new hints and, if the lesson is driven by etcdctl commands, the next command to type.
func (t *repl) afterRequest() {
	if t.lesson == nil {
		return
	}
	if v := t.lesson.View(); v.ShellLine != "" {
		t.printNewHints(&v, nil)
		t.shellLine(&v)
	}
}

// paragraph prints text after the prefix lead, without code markup.
func (t *repl) paragraph(lead string, text i18n.String) {
	if !text.Empty() {
		t.print(lead + i18n.ForScreenReader(text.In(t.opt.Lang)))
	}
}

// question prints the open question, or the feedback once it is available.
func (t *repl) question(v *lessons.PlayerView) {
	q := v.Question
	switch {
	case q == nil:
	case q.Feedback != nil:
		t.feedback(q.Feedback)
	case q.Answer != "":
		t.say("plain.now-look", "answer", q.Answer)
	default:
		t.paragraph(t.text("plain.predict"), q.Text)
		for _, o := range q.Options {
			t.paragraph("  "+o.Letter+") ", o.Text)
		}
		if len(q.Options) == 0 {
			t.say("plain.type-answer")
		} else {
			t.say("plain.type-letter")
		}
	}
}

func (t *repl) feedback(f *lessons.Feedback) {
	said := strings.TrimRight(i18n.ForScreenReader(f.Given.In(t.opt.Lang)), ".。")
	was := strings.TrimRight(i18n.ForScreenReader(f.Expected.In(t.opt.Lang)), ".。")
	if f.Correct {
		t.remark(t.text("plain.right", "said", said), f.Reason)
		return
	}
	t.remark(t.text("plain.not-so", "said", said), f.Reason)
	t.remark(t.text("plain.it-was", "was", was), f.ExpectedReason)
}

// remark prints a sentence followed by its explanation, if any.
func (t *repl) remark(sentence string, text i18n.String) {
	t.print(strings.TrimSpace(sentence + t.lang().Space() + i18n.ForScreenReader(text.In(t.opt.Lang))))
}

// lessonLine handles the inputs that have a special meaning in a lesson, and reports whether line was one.
func (t *repl) lessonLine(line string) bool {
	v := t.lesson.View()
	open := v.Waiting && !v.AwaitsText() || len(v.Choices) > 0 && !v.GoalMet
	switch {
	case line == "":
		if t.mayContinue() {
			t.next("")
		}
	case open && len(line) == 1 && line[0] >= 'a' && line[0] <= 'd':
		if v.Waiting {
			t.answer(line)
			break
		}
		t.pickAction(line)
	case line == "a", line == "b", line == "d":
		t.say("plain.no-question")
	case line == "e":
		for _, text := range t.lesson.Explanations() {
			t.paragraph("", text)
		}
	default:
		return false
	}
	return true
}

func (t *repl) mayContinue() bool {
	return t.lesson.View().GoalMet
}

// next advances to the next step, or prints what is still missing.
func (t *repl) next(string) {
	moved, err := t.lesson.Next()
	t.record()
	v := t.lesson.View()
	switch {
	case err != nil:
		t.printError(err)
	case moved:
		t.enterStep()
	case v.Finished:
		t.openLesson("")
	case v.Waiting:
		t.say("plain.answer-first")
	default:
		t.say("plain.not-done")
	}
}

func (t *repl) answer(text string) {
	if err := t.lesson.Answer(text); err != nil {
		t.printError(err)
		return
	}
	t.record()
	t.narratePlayback()
	v := t.lesson.View()
	t.task(&v)
	t.afterMove()
}

// pickAction performs one of the step's choices and advances time until it has an outcome.
func (t *repl) pickAction(letter string) {
	before, at, known := t.s.Pos(), t.s.Now(), t.lesson.View().Hints
	last := t.s.Event(before)
	err := t.lesson.Choose(letter)
	if t.s.Event(before) != last { // the step was reset, discarding the earlier attempt
		before, known = t.lesson.View().Since, nil
	}
	if err == nil && t.s.Now() == at { // the choice did not advance time
		err = t.outcome()
	}
	t.narrate(before)
	t.printError(err)
	t.record()
	t.afterMove()
	if v := t.lesson.View(); !v.GoalMet {
		t.say("lesson-page.not-yet")
		t.printNewHints(&v, known)
		t.task(&v)
	}
}

// printNewHints prints the hints that are not in known.
func (t *repl) printNewHints(v *lessons.PlayerView, known []i18n.String) {
	for _, h := range v.Hints {
		if !slices.Contains(known, h) {
			t.paragraph(t.text("plain.hint"), h)
		}
	}
}

// outcome advances time after an action until the step is complete or a request timeout has passed.
func (t *repl) outcome() error {
	if v := t.lesson.View(); v.GoalMet || v.Pause {
		return nil
	}
	_, err := t.lesson.RunTo(t.s.Now()+t.s.Config().Timing.Request, 0)
	return err
}

func (t *repl) hint(string) {
	before := len(t.lesson.View().Hints)
	if !t.lesson.Hint() {
		t.say("plain.no-more-hints")
		return
	}
	for _, h := range t.lesson.View().Hints[before:] {
		t.paragraph(t.text("plain.hint"), h)
	}
}

func (t *repl) show(string) {
	err := t.lesson.ShowSolution()
	t.s = t.lesson.Session()
	t.narratePlayback()
	t.printError(err)
	t.record()
	t.afterMove()
}

func (t *repl) replay(string) {
	t.printError(t.lesson.Replay())
	t.enterStep()
}

func (t *repl) earlier(string) {
	moved, err := t.lesson.Prev()
	t.printError(err)
	if moved {
		t.enterStep()
	} else if err == nil {
		t.say("plain.first-step")
	}
}

// afterMove reports whether the step has failed or reached its goal.
func (t *repl) afterMove() {
	if t.lesson == nil {
		return
	}
	v := t.lesson.View()
	if v.Failure.Failed() {
		t.paragraph("", v.Failure.Text)
		t.say("plain.undo-replay")
	}
	if v.GoalMet && !t.met {
		t.met = true
		if v.Question != nil && v.Question.Feedback != nil {
			t.feedback(v.Question.Feedback)
		}
		t.remark(t.text("plain.done"), v.Explain)
		t.say("plain.type-continue")
	}
}

// record saves the learner's progress.
func (t *repl) record() {
	t.opt.Progress.Record(t.lesson, t.opt.Today)
	if t.opt.SaveProgress != nil {
		t.printError(t.opt.SaveProgress(t.opt.Progress))
	}
}
