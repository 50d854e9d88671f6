package tui

import (
	"cmp"
	"time"

	"etcdscope/lessons"
	"etcdscope/tui/dialog"
	"etcdscope/tui/settings"
)

// menu builds the main menu and its lists from the course and the learner's progress.
type menu struct {
	app      *App
	course   func() []lessons.Chapter // evaluated lazily, because parsing the lessons is slow
	progress *lessons.Progress
}

// open shows the main menu. On the home screen the user cannot close the menu.
func (m *menu) open() {
	a, home := m.app, m.app.atHome()
	list := &dialog.List{Title: "etcdscope", Live: home, StayOpen: home, Choices: m.choices(), Reopen: m.open}
	if home {
		list.Intro = []string{a.look.t("menu.what-runs")}
	}
	a.dialogs.Open(list)
}

func (m *menu) choices() (all []dialog.Choice) {
	a := m.app
	add := func(name, note string, do func()) { all = append(all, dialog.Choice{Name: name, Note: note, Do: do}) }
	if !a.atHome() {
		add(a.look.t("menu.go-on"), a.look.t("menu.go-on-where"), a.dialogs.Close)
	}
	if next := m.nextLesson(nil); next != nil && a.lesson() == nil {
		name := a.look.t("menu.begin")
		if len(m.progress.Lessons) > 0 {
			name = a.look.t("menu.continue")
		}
		add(name, m.teaser(next), m.lessonStarter(next))
	}
	if due := m.due(); len(due) > 0 {
		add(a.look.t("menu.review"), a.look.t("menu.review-due", "n", len(due)), m.openReview)
	}
	add(a.look.t("menu.lessons"), a.look.t("menu.lessons-are"), m.openLessons)
	add(a.look.t("menu.sandbox"), a.look.t("menu.sandbox-is"), m.starter(startSandbox))
	add(a.look.t("menu.first-minute"), a.look.t("menu.first-minute-is"), m.starter(a.opt.Onboarding))
	add(a.look.t("menu.questions"), a.look.t("menu.questions-are"), m.openDemos)
	add(a.look.t("exercise.menu"), a.look.t("exercise.menu-note"), m.openExercises)
	if a.opt.Presentations != nil {
		add(a.look.t("menu.scenes"), a.look.t("menu.scenes-are"), m.openPresentations)
	}
	add(a.look.t("menu.keys"), a.look.t("menu.keys-are"), a.keyBar.openHelp)
	add(a.look.t("menu.language"), a.look.t("menu.languages"), a.toggleLanguage)
	add(a.look.t("menu.quit"), "", a.confirmQuit)
	return all
}

// starter returns a menu action that calls start to replace the current session.
func (m *menu) starter(start func(a *App) error) func() {
	return func() { m.app.confirmLeave(func() { m.app.notices.report(start(m.app)) }) }
}

func (m *menu) lessonStarter(l *lessons.Lesson) func() {
	return m.starter(func(a *App) error {
		_, err := startLesson(a, l, "")
		return err
	})
}

// teaser returns the menu text that advertises a lesson: the lesson's first unanswered question, or else its title.
func (m *menu) teaser(l *lessons.Lesson) string {
	answers := m.progress.Lessons[l.ID].Answers
	for i := range l.Steps {
		if q := l.Steps[i].Question; q != nil && answers[l.Steps[i].ID] == "" {
			return q.Text.In(m.app.look.lang)
		}
	}
	return l.Title.In(m.app.look.lang)
}

func (m *menu) openDemos() {
	a := m.app
	list := &dialog.List{Title: a.look.t("menu.questions-title"), Live: a.atHome(), Reopen: m.openDemos}
	for _, chapter := range lessons.Demos() {
		for _, demo := range chapter.Lessons {
			list.Choices = append(list.Choices, dialog.Choice{Name: demo.Title.In(a.look.lang), Do: m.lessonStarter(demo)})
		}
	}
	a.dialogs.Open(list)
}

func (m *menu) openPresentations() {
	a := m.app
	list := &dialog.List{Title: a.look.t("menu.scenes-title"), Live: a.atHome(), Reopen: m.openPresentations}
	for _, p := range a.opt.Presentations() {
		list.Choices = append(list.Choices, dialog.Choice{Name: p.Title.In(a.look.lang), Do: m.starter(p.Open)})
	}
	a.dialogs.Open(list)
}

// openLessons lists the course, with the cursor on the next lesson.
func (m *menu) openLessons() {
	a := m.app
	list := &dialog.List{Title: a.look.t("menu.lessons-title"), Live: a.atHome(), Reopen: m.openLessons}
	next := m.nextLesson(nil)
	if l := a.lesson(); l != nil {
		next = l.next
	}
	for _, chapter := range m.course() {
		for _, l := range chapter.Lessons {
			if l == next {
				list.Selected = len(list.Choices)
			}
			mark := a.look.theme.Glyph.Todo
			if m.progress.Lessons[l.ID].Done {
				mark = a.look.theme.Glyph.Done
			}
			list.Choices = append(list.Choices, dialog.Choice{
				Mark: string(mark) + " ", Name: l.Title.In(a.look.lang),
				Note: a.look.t("menu.minutes", "n", l.Minutes), Do: m.lessonStarter(l),
			})
		}
	}
	a.dialogs.Open(list)
}

// nextLesson returns the first unfinished lesson after current, which may be nil, wrapping around to the start of the
// course. It returns nil if all lessons are finished. If current is a demo, it returns the demo's follow-up lesson.
func (m *menu) nextLesson(current *lessons.Lesson) *lessons.Lesson {
	var first *lessons.Lesson
	passed, demo := current == nil, current != nil && current.Kind == lessons.KindDemo
	for _, chapter := range m.course() {
		for _, l := range chapter.Lessons {
			switch {
			case demo && l.ID == current.NextLesson:
				return l
			case demo:
			case current != nil && current.ID == l.ID:
				passed = true
			case m.progress.Lessons[l.ID].Done:
			case passed:
				return l
			default:
				first = cmp.Or(first, l)
			}
		}
	}
	return first
}

// reviewLength is the maximum number of questions in one review.
const reviewLength = 5

func (m *menu) due() []lessons.ReviewItem {
	return m.progress.Due(m.course(), time.Now(), reviewLength)
}

// openReview asks the questions that are due for review.
func (m *menu) openReview() {
	grade := func(r lessons.ReviewItem, answer string) lessons.Feedback {
		defer m.saveProgress()
		return m.progress.Grade(r, answer, time.Now())
	}
	(&dialog.Review{Host: m.app.dialogHost(), Due: m.due, Grade: grade, Live: m.app.atHome}).ShowNext()
}

func (m *menu) saveProgress() {
	m.app.notices.report(settings.SaveProgress(m.app.opt.ProgressPath, m.progress))
}
