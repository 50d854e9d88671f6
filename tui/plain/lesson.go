package plain

import (
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
)

// openLesson begins the lesson that a line names, or the next one; "lesson list" lists them.
func (t *talk) openLesson(id string) {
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

// nextLesson is the first one that is not done, or the first.
func (t *talk) nextLesson() *lessons.Lesson {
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

func (t *talk) startLesson(l *lessons.Lesson, step string) {
	p, err := lessons.New(l, t.opt.Sessions)
	if err != nil {
		t.complain(err)
		return
	}
	t.complain(t.leave())
	t.lesson = p
	t.complain(p.Resume(step))
	v := p.View()
	t.print(v.Title.In(t.opt.Lang))
	t.say("plain.status-tells")
	t.enterStep()
}

// enterStep tells a step that was just entered.
func (t *talk) enterStep() {
	t.attach(t.lesson.Session(), false)
	t.met = false
	t.differs()
	t.watchFilm()
	t.tell()
}

// watchFilm tells what the lesson itself has let happen.
func (t *talk) watchFilm() {
	from, ok := t.lesson.TakePlayback()
	switch {
	case ok && slices.Contains(t.lesson.View().Hidden, lessons.Headline):
		t.last = t.s.Event(t.s.Pos())
	case ok:
		t.narrate(from)
	}
}

// tell reads the present step out.
func (t *talk) tell() {
	v := t.lesson.View()
	switch {
	case v.Finished:
		t.paragraph("", v.End)
		t.say("plain.lesson-over")
		return
	case v.Steps > 1:
		t.say("plain.step", "step", v.Step, "steps", v.Steps)
	}
	t.paragraph("", v.Text)
	t.question(&v)
	t.task(&v)
	for _, h := range v.Hints {
		t.paragraph(t.pick("plain.hint"), h)
	}
	if v.Met {
		t.remark(t.pick("plain.done"), v.Explain)
		t.say("plain.type-continue")
	}
	if v.Failure.Failed() {
		t.paragraph("", v.Failure.Text)
	}
}

// task says what there is to do.
func (t *talk) task(v *lessons.PlayerView) {
	if v.Waiting || v.Met {
		return
	}
	t.paragraph(t.pick("plain.do"), v.Do)
	t.shellLine(v)
	for _, c := range v.Choices {
		t.paragraph("  "+c.Letter+") ", c.Text)
	}
	if len(v.Choices) > 0 {
		t.say("plain.choose-letter")
	}
}

// shellLine says what a lesson with ports wants typed: here it has none.
func (t *talk) shellLine(v *lessons.PlayerView) {
	if v.ShellLine != "" {
		t.say("plain.type-line", "command", v.ShellLine)
	}
}

// notePrinted remembers a line for etcdctl before the lesson lets time run on. A table that a lesson asks for comes
// without its rules, which cannot be heard.
func (t *talk) notePrinted() {
	if e := t.s.Event(t.s.Pos()); e.StartedOps() != (api.OpRange{}) && e.Request().Caller.WriteOut == "table" {
		t.asked = append(t.asked, e.StartedOps())
	} else {
		t.screen.Track(e)
	}
}

// afterRequest says how a lesson with ports goes on.
func (t *talk) afterRequest() {
	if t.lesson == nil {
		return
	}
	if v := t.lesson.View(); v.ShellLine != "" {
		t.brings(&v, nil)
		t.shellLine(&v)
	}
}

// paragraph prints a text without its marks for what is typed.
func (t *talk) paragraph(lead string, text i18n.String) {
	if !text.Empty() {
		t.print(lead + i18n.Aloud(text.In(t.opt.Lang)))
	}
}

// question reads a question out that is not yet answered, or the feedback once it is known.
func (t *talk) question(v *lessons.PlayerView) {
	q := v.Question
	switch {
	case q == nil:
	case q.Feedback != nil:
		t.feedback(q.Feedback)
	case q.Answer != "":
		t.say("plain.now-look", "answer", q.Answer)
	default:
		t.paragraph(t.pick("plain.predict"), q.Text)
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

func (t *talk) feedback(f *lessons.Feedback) {
	said := strings.TrimRight(i18n.Aloud(f.Given.In(t.opt.Lang)), ".。")
	was := strings.TrimRight(i18n.Aloud(f.Expected.In(t.opt.Lang)), ".。")
	if f.Right {
		t.remark(t.pick("plain.right", "said", said), f.Reason)
		return
	}
	t.remark(t.pick("plain.not-so", "said", said), f.Reason)
	t.remark(t.pick("plain.it-was", "was", was), f.ExpectedReason)
}

// remark prints a sentence and what explains it, if anything does.
func (t *talk) remark(sentence string, text i18n.String) {
	t.print(strings.TrimSpace(sentence + t.lang().Space() + i18n.Aloud(text.In(t.opt.Lang))))
}

// lessonLine answers the lines that mean something else in a lesson than elsewhere, and says whether it was one.
func (t *talk) lessonLine(line string) bool {
	v := t.lesson.View()
	open := v.Waiting && !v.AwaitsText() || len(v.Choices) > 0 && !v.Met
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
		for _, text := range t.lesson.Explained() {
			t.paragraph("", text)
		}
	default:
		return false
	}
	return true
}

func (t *talk) mayContinue() bool {
	return t.lesson.View().Met
}

// next goes on, or says what is missing.
func (t *talk) next(string) {
	moved, err := t.lesson.Next()
	t.record()
	v := t.lesson.View()
	switch {
	case err != nil:
		t.complain(err)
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

func (t *talk) answer(text string) {
	if err := t.lesson.Answer(text); err != nil {
		t.complain(err)
		return
	}
	t.record()
	t.watchFilm()
	v := t.lesson.View()
	t.task(&v)
	t.afterMove()
}

// pickAction does one of the things that the step offers, and lets time run until something comes of it.
func (t *talk) pickAction(letter string) {
	before, at, known := t.s.Pos(), t.s.Now(), t.lesson.View().Hints
	last := t.s.Event(before)
	err := t.lesson.Choose(letter)
	if t.s.Event(before) != last { // it began again behind the film: what was tried before never happened
		before, known = t.lesson.View().Since, nil
	}
	if err == nil && t.s.Now() == at { // the choice itself lets no time pass
		err = t.outcome()
	}
	t.narrate(before)
	t.complain(err)
	t.record()
	t.afterMove()
	if v := t.lesson.View(); !v.Met {
		t.brings(&v, known)
		t.task(&v)
	}
}

// brings says the hints that a move has brought up.
func (t *talk) brings(v *lessons.PlayerView, known []i18n.String) {
	for _, h := range v.Hints {
		if !slices.Contains(known, h) {
			t.paragraph(t.pick("plain.hint"), h)
		}
	}
}

// outcome lets time run after an action, until the step is done or nothing more can come of it.
func (t *talk) outcome() error {
	if v := t.lesson.View(); v.Met || v.Pause {
		return nil
	}
	_, err := t.lesson.RunTo(t.s.Now()+t.s.Config().Timing.Request, 0)
	return err
}

func (t *talk) hint(string) {
	before := len(t.lesson.View().Hints)
	if !t.lesson.Hint() {
		t.say("plain.no-more-hints")
		return
	}
	for _, h := range t.lesson.View().Hints[before:] {
		t.paragraph(t.pick("plain.hint"), h)
	}
}

func (t *talk) show(string) {
	err := t.lesson.ShowMe()
	t.s = t.lesson.Session()
	t.watchFilm()
	t.complain(err)
	t.record()
	t.afterMove()
}

func (t *talk) replay(string) {
	t.complain(t.lesson.Replay())
	t.enterStep()
}

func (t *talk) earlier(string) {
	moved, err := t.lesson.Prev()
	t.complain(err)
	if moved {
		t.enterStep()
	} else if err == nil {
		t.say("plain.first-step")
	}
}

// afterMove tells what the step thinks of what happened: a failure, or that its goal is reached.
func (t *talk) afterMove() {
	if t.lesson == nil {
		return
	}
	v := t.lesson.View()
	if v.Failure.Failed() {
		t.paragraph("", v.Failure.Text)
		t.say("plain.undo-replay")
	}
	if v.Met && !t.met {
		t.met = true
		if v.Question != nil && v.Question.Feedback != nil {
			t.feedback(v.Question.Feedback)
		}
		t.remark(t.pick("plain.done"), v.Explain)
		t.say("plain.type-continue")
	}
}

// record keeps what the learner has done.
func (t *talk) record() {
	t.opt.Progress.Record(t.lesson, t.opt.Today)
	if t.opt.SaveProgress != nil {
		t.complain(t.opt.SaveProgress(t.opt.Progress))
	}
}
