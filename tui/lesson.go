package tui

import (
	"cmp"
	"errors"
	"strings"
	"time"

	"etcdscope/lessons"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/lessonpage"
	"etcdscope/tui/settings"
)

// startLesson leaves what is shown and opens a lesson at a step; without one, where the learner stopped the last time.
func (m *Model) startLesson(l *lessons.Lesson, step string) error {
	p, err := m.resumed(l, cmp.Or(step, m.progress.Lessons[l.ID].At))
	if err != nil {
		return err
	}
	m.leave()
	m.showLesson(p)
	return nil
}

func (m *Model) resumed(l *lessons.Lesson, step string) (*lessons.Player, error) {
	p, err := lessons.New(l, m.opt.Sessions)
	if err != nil {
		return nil, err
	}
	if err := p.Resume(step); err != nil {
		return nil, errors.Join(err, p.Close())
	}
	return p, nil
}

func (m *Model) showLesson(p *lessons.Player) {
	m.attach(p.Session(), p.Lesson().Title.In(m.lang))
	m.lesson, m.names = p, p.Lesson().Clients
	m.afterLesson()
	m.openLessonDoor()
}

// afterLesson shows what a change of step has brought: maybe another world, other panes, a film.
func (m *Model) afterLesson() {
	if s := m.lesson.Session(); s != m.s {
		m.endFilm()
		m.s = s
		m.violations = len(s.Violations())
		m.selected = raft.None
	}
	v := m.lesson.View()
	m.goalMet = v.Met
	m.play.running = false
	m.screen.ShowAsked(&v)
	m.settle()
	m.showFilm()
	m.admit(time.Now()) // the ports follow into another world
}

// showFilm plays to the learner what the lesson itself has let happen.
func (m *Model) showFilm() {
	shots := m.lesson.View().Story
	if from, ok := m.lesson.Film(); ok && (!m.opt.ReducedMotion || len(shots) > 0) {
		m.filmFrom(from)
	}
	if len(shots) > 0 && m.film.Playing() {
		m.film.Tell(m.viewer(), shots)
	}
}

// filmFrom plays what has happened since an event.
func (m *Model) filmFrom(from uint64) {
	ghost, err := m.s.Clone()
	if err != nil {
		m.report(err)
		return
	}
	err = ghost.Seek(from)
	if err != nil || ghost.Now() == m.s.Now() {
		m.report(errors.Join(err, ghost.Close()))
		return
	}
	m.endFilm()
	m.film.Play(m.viewer(), ghost)
}

// watching says whether a lesson or a talk plays something.
func (m *Model) watching() bool { return (m.lesson != nil || m.guide != nil) && m.film.Playing() }

// reading says whether a lesson waits for an answer or a choice, or for the learner to have read.
func (m *Model) reading() bool {
	if m.lesson == nil {
		return false
	}
	v := m.lesson.View()
	return v.Waiting || v.Met || v.Finished || len(v.Choices) > 0
}

// watchLesson looks at the goal after the world has moved. Time that runs after an action of the learner stops when
// nothing more can come of it.
func (m *Model) watchLesson() {
	if m.lesson == nil {
		return
	}
	m.report(m.lesson.Check())
	v := m.lesson.View()
	if v.Waiting || v.Met && !m.goalMet {
		m.play.running = false
	}
	m.goalMet = v.Met
	if m.play.running && m.acted > 0 && m.s.Now() > m.acted {
		m.play.running, m.acted = false, 0
		astray, err := m.lesson.Astray()
		m.report(err)
		if astray {
			m.say(m.word("lesson-page.wrong-way"))
		}
	}
}

// actLesson lets time run on after the learner has done something, to see what comes of it.
func (m *Model) actLesson() {
	v := m.lesson.View()
	if v.Met || v.Waiting || v.Failure.Failed() || v.Pause || !m.onStage() {
		return
	}
	m.play.running, m.acted = true, m.s.Now()+m.s.Config().Timing.Request
}

// lessonFirst says whether a key belongs to the lesson before it belongs to the focused pane.
func (m *Model) lessonFirst(key string) bool {
	k := m.find(key)
	return k != nil && k.Lesson && k.why(m) == ""
}

// questioned says whether an open question waits for a letter.
func (m *Model) questioned() bool { return m.lesson != nil && m.lesson.View().Waiting }

func (m *Model) lessonNext() {
	v := m.lesson.View()
	switch {
	case v.Typed():
		m.prompt.Start("answer")
		return
	case v.Finished, v.Met && v.Kind == lessons.KindDemo:
		m.openNext()
		return
	}
	moved, err := m.lesson.Next()
	m.record()
	m.report(err)
	if moved {
		m.afterLesson()
	}
}

// openNext begins the lesson that follows, or lists them when all are done.
func (m *Model) openNext() {
	if next := m.nextLesson(); next != nil {
		m.opens(next)()
		return
	}
	m.openLessons()
}

// playOn leaves a demo for free play with its cluster, as it is now.
func (m *Model) playOn() {
	s, err := m.s.Clone()
	if err != nil {
		m.report(err)
		return
	}
	s.MarkSaved() // the user has done nothing yet that could be lost
	names, breaks := m.names, m.lesson.View().Breaks
	m.leave()
	m.attach(s, m.word("menu.sandbox-title"))
	m.play.running, m.names, m.breaks = true, lessons.Guests(names), breaks
	if m.say(m.word("notice.cluster-is-yours")); !m.whole() {
		m.say(m.word("notice.broken-is-yours"))
	} else if holder, _ := lessons.Holder(s.View()); holder != nil && m.opt.Buttons {
		m.say(m.word("play.locks-are-yours"))
	}
}

func (m *Model) lessonPrevious() {
	moved, err := m.lesson.Prev()
	if moved {
		m.afterLesson()
	} else if err == nil {
		m.say(m.word("lesson-page.first-step"))
	}
	m.report(err)
}

// lessonExplained shows again what was explained: a learner who went on too early can read it without playing the step
// anew.
func (m *Model) lessonExplained() {
	texts := m.lesson.Explained()
	if len(texts) == 0 {
		m.say(m.word("lesson-page.nothing-explained"))
		return
	}
	lines := make([]string, len(texts))
	for i, t := range texts {
		lines[i] = t.In(m.lang)
	}
	m.openText(m.lesson.Lesson().Title.In(m.lang), strings.Join(lines, "\n\n"))
}

// lessonAnswer answers the question, or does one of the things that are offered.
func (m *Model) lessonAnswer() {
	if m.questioned() {
		m.answer(m.pressed)
		if !m.questioned() {
			m.answered = m.pressed
		}
		return
	}
	before := m.s.Now()
	m.report(m.lesson.Choose(m.pressed))
	m.record()
	m.settle()
	m.showFilm()
	if m.s.Now() == before { // the choice itself lets no time pass
		m.actLesson()
	}
}

// takeBack undoes the last choice with all that came of it, and says whether there was one.
func (m *Model) takeBack() bool {
	if m.lesson == nil {
		return false
	}
	back, err := m.lesson.TakeBack()
	m.report(err)
	if back {
		m.play.running = false
		m.settle()
	}
	return back
}

// lessonNumber begins an answer that is typed.
func (m *Model) lessonNumber() {
	m.prompt.Start("answer")
	m.prompt.Insert(m.pressed)
}

// answer answers the open question, by a letter or by what was typed.
func (m *Model) answer(answer string) {
	m.report(m.lesson.Answer(answer))
	m.record()
	m.settle()
	m.showFilm()
}

func (m *Model) lessonHint() {
	if why := m.noHelp(); why != "" {
		m.say(why)
	} else if m.betsFirst() || !m.lesson.Hint() {
		m.say(m.word("lesson-page.no-more-hints"))
	}
}

// lessonShow plays the solution as a film.
func (m *Model) lessonShow() {
	err := m.lesson.ShowMe()
	m.record()
	m.settle()
	m.report(err)
	m.showFilm()
}

func (m *Model) lessonReplay() {
	m.report(m.lesson.Replay())
	m.afterLesson()
}

// record keeps what the learner has done. A demo is no achievement.
func (m *Model) record() {
	if m.lesson.Lesson().Kind == lessons.KindDemo {
		return
	}
	m.progress.Record(m.lesson, time.Now())
	m.report(settings.SaveProgress(m.opt.ProgressPath, m.progress))
}

// Why a lesson key does nothing now.

func (m *Model) noDemo() string {
	if m.lesson.Lesson().Kind != lessons.KindDemo {
		return m.word("lesson-page.only-questions")
	}
	return ""
}

func (m *Model) noNext() string {
	switch v := m.lesson.View(); {
	case v.Typed(), v.Finished, v.Met:
		return ""
	case v.Waiting:
		return m.word("lesson-page.answer-first")
	case v.TriesBet():
		return m.word("lesson-page.you-decide", "last", m.lastLetter())
	}
	return m.word("lesson-page.not-done")
}

// noNews says what brings the lesson forward while it is being read. Time that jumps would take a choice away: a client
// that waits for an answer gives up.
func (m *Model) noNews() string {
	if !m.reading() || m.questioned() {
		return ""
	}
	if v := m.lesson.View(); len(v.Choices) > 0 && !v.Met {
		return m.word("lesson-page.you-decide", "last", m.lastLetter())
	}
	return m.word("lesson-page.enter-goes-on")
}

// lastLetter is the last one that can be pressed for an answer or a choice.
func (m *Model) lastLetter() string {
	v := m.lesson.View()
	options := v.Choices
	if v.Waiting && !v.Typed() {
		options = v.Question.Options
	}
	return options[len(options)-1].Letter
}

// chose says whether there is a choice to take back.
func (m *Model) chose() bool { return m.lesson != nil && m.lesson.View().Chosen }

// strayLetter says why the letter of an option means nothing else while a lesson is being read.
func (m *Model) strayLetter(key string) string {
	if !m.reading() || len(key) != 1 || key < "a" || key > "d" {
		return ""
	}
	return m.noLetter()
}

// noLetter says why the letters a to d choose nothing.
func (m *Model) noLetter() string {
	v := m.lesson.View()
	if v.Waiting && !v.Typed() || !v.Waiting && len(v.Choices) > 0 && !v.Met {
		return ""
	}
	return m.word("lesson-page.nothing-to-choose")
}

func (m *Model) noNumber() string {
	if v := m.lesson.View(); !v.Typed() {
		return m.word("lesson-page.no-question")
	}
	return ""
}

// hintIsHold leaves the key h to the chosen message.
func (m *Model) hintIsHold() string {
	if m.message != 0 && m.noMessage() == "" {
		return m.word("lesson-page.message-chosen")
	}
	return ""
}

// canHelp says whether there is a hint that was not given yet.
func (m *Model) canHelp() bool {
	return m.noHelp() == "" && !m.betsFirst() && m.lesson.View().MoreHints > 0
}

// betsFirst says whether the hints of the step are about what is typed after its bet.
func (m *Model) betsFirst() bool { return m.withPorts() && m.lesson.View().Waiting }

func (m *Model) noHelp() string {
	if v := m.lesson.View(); v.Met || v.Finished {
		return m.word("lesson-page.step-done")
	}
	return ""
}

// wantsReplay says whether starting the step again is what there is to do.
func (m *Model) wantsReplay() bool {
	v := m.lesson.View()
	return v.Failure.Failed() || v.ShellLine != "" && v.Used > 0 // nothing else takes back what etcdctl did
}

// drawLesson draws the lesson below the panes.
func (m *Model) drawLesson(r frame.Rect) {
	v, st := m.lesson.View(), m.lessonStyle()
	_, st.Shot = m.Shot()
	in := m.f.Box(r, m.th.BorderFocus, m.th.Glyph.BorderFocus, lessonpage.Title(&v, st), m.th.TitleFocus).Inset(1, 0)
	page := lessonpage.At(&v, st)
	page.Fit(in.W, in.H)
	page.Draw(m.f, in)
}

func (m *Model) lessonStyle() lessonpage.Style {
	st := lessonpage.Style{Theme: &m.th, Lang: m.lang, Film: m.watching(), Asked: m.onStage(), Shown: m.guide != nil}
	st.Shell, st.Apart = m.shell(), m.wordless
	if next := m.nextLesson(); next != nil {
		st.Next = next.Title.In(m.lang)
	}
	return st
}

// drawLessonBeside draws the lesson in the right column of the stage.
func (m *Model) drawLessonBeside(_ *frame.Frame, r frame.Rect) {
	v := m.lesson.View()
	lines := frame.Wrap(lessonpage.Title(&v, m.lessonStyle()), r.W)
	for i, line := range lines {
		m.f.TextIn(r.Row(i), frame.Left, m.th.Faint, line)
	}
	_, in := r.SplitTop(len(lines) + 1)
	n := lessonpage.At(&v, m.lessonStyle())
	n.Fit(in.W, in.H)
	n.Draw(m.f, in)
}
