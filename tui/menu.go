package tui

import (
	"cmp"
	"errors"

	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/tui/dialog"
)

// Menu leaves what is shown for a live cluster behind a short menu.
func (m *Model) Menu() error {
	s, err := session.New(config.Config{Seed: m.opt.Config.Seed, Nodes: 5}, m.opt.Sessions)
	if err != nil {
		return err
	}
	for s.View().Leader() == nil && err == nil {
		err = s.Forward(1)
	}
	if err != nil {
		return errors.Join(err, s.Close())
	}
	m.leave()
	m.attach(s, m.word("menu.home"))
	m.screen.Begin(true)
	m.play.running = true
	m.openMenu()
	return nil
}

// takeOver makes the cluster behind the menu the user's own.
func (m *Model) takeOver() {
	m.screen.LeaveHome()
	m.scene = m.word("notice.sandbox")
}

// openMenu lays the menu over what is there: over the home cluster it stays, over a session esc goes back.
func (m *Model) openMenu() {
	home := m.screen.Home()
	l := &dialog.List{Title: "etcdscope", Live: home, Keep: home, Choices: m.menuChoices(), Again: m.openMenu}
	if home {
		l.Above = []string{m.word("menu.what-runs")}
	}
	m.open(l)
}

func (m *Model) menuChoices() []dialog.Choice {
	var out []dialog.Choice
	if !m.screen.Home() {
		out = append(out, choice(m.word("menu.go-on"), m.word("menu.go-on-where"), m.close))
	}
	if next := m.nextLesson(); next != nil && m.lesson == nil {
		begin := m.word("menu.begin")
		if len(m.progress.Lessons) > 0 {
			begin = m.word("menu.continue")
		}
		note := m.openQuestion(next)
		out = append(out, choice(begin, note, m.opens(next)))
	}
	if due := m.due(); len(due) > 0 {
		out = append(out, m.reviewChoice(due))
	}
	first := func() {
		m.unlessLost(func() {
			m.report(m.opt.First(m))
		})
	}
	out = append(out, m.lessonsChoice(), m.sandboxChoice(),
		choice(m.word("menu.first-minute"), m.word("menu.first-minute-is"), first),
		m.questionsChoice(),
	)
	if m.opt.Scenes != nil {
		out = append(out, m.scenesChoice())
	}
	return append(out,
		choice(m.word("menu.keys"), m.word("menu.keys-are"), m.openHelp),
		choice(m.word("menu.language"), m.word("menu.languages"), m.toggleLanguage),
		choice(m.word("menu.quit"), "", m.quit),
	)
}

// openQuestion is the first question of a lesson that was not answered, or what the lesson is called.
func (m *Model) openQuestion(l *lessons.Lesson) string {
	answers := m.progress.Lessons[l.ID].Answers
	for i := range l.Steps {
		if q := l.Steps[i].Question; q != nil && answers[l.Steps[i].ID] == "" {
			return q.Text.In(m.lang)
		}
	}
	return l.Title.In(m.lang)
}

// opens is the choice of a lesson.
func (m *Model) opens(l *lessons.Lesson) func() {
	return func() {
		m.unlessLost(func() {
			m.report(m.startLesson(l, ""))
		})
	}
}

func (m *Model) lessonsChoice() dialog.Choice {
	return choice(
		m.word("menu.lessons"), m.word("menu.lessons-are"), m.openLessons,
	)
}

// questionsChoice offers the demos.
func (m *Model) questionsChoice() dialog.Choice {
	return choice(m.word("menu.questions"), m.word("menu.questions-are"), m.openQuestions)
}

func (m *Model) openQuestions() {
	l := &dialog.List{Title: m.word("menu.questions-title"), Live: m.screen.Home(), Again: m.openQuestions}
	for _, chapter := range lessons.Demos() {
		for _, demo := range chapter.Lessons {
			l.Choices = append(l.Choices, choice(demo.Title.In(m.lang), "", m.opens(demo)))
		}
	}
	m.open(l)
}

// scenesChoice offers what is shown to a class.
func (m *Model) scenesChoice() dialog.Choice {
	return choice(m.word("menu.scenes"), m.word("menu.scenes-are"), m.openScenes)
}

func (m *Model) openScenes() {
	l := &dialog.List{Title: m.word("menu.scenes-title"), Live: m.screen.Home(), Again: m.openScenes}
	for _, scene := range m.opt.Scenes() {
		l.Choices = append(l.Choices, choice(scene.Title.In(m.lang), "", func() {
			m.unlessLost(func() {
				m.report(scene.Open(m))
			})
		}))
	}
	m.open(l)
}

func (m *Model) sandboxChoice() dialog.Choice {
	return choice(
		m.word("menu.sandbox"), m.word("menu.sandbox-is"),
		func() {
			m.unlessLost(func() {
				m.report(m.openSandbox())
			})
		},
	)
}

// openLessons lists the course with what is done, and begins at what comes next.
func (m *Model) openLessons() {
	l := &dialog.List{Title: m.word("menu.lessons-title"), Live: m.screen.Home(), Again: m.openLessons}
	next := m.nextLesson()
	for _, chapter := range m.course() {
		for _, lesson := range chapter.Lessons {
			if lesson == next {
				l.At = len(l.Choices)
			}
			l.Choices = append(l.Choices, m.lessonChoice(lesson))
		}
	}
	m.open(l)
}

func (m *Model) lessonChoice(lesson *lessons.Lesson) dialog.Choice {
	mark := string(m.th.Glyph.Todo) + " "
	if m.progress.Lessons[lesson.ID].Done {
		mark = string(m.th.Glyph.Done) + " "
	}
	return dialog.Choice{
		Mark: mark, Name: lesson.Title.In(m.lang),
		Note: m.word("menu.minutes", "n", lesson.Minutes),
		Do:   m.opens(lesson),
	}
}

// nextLesson is the first lesson that is not done behind the open one, or else the first of the course; nil when all
// are done. A demo is the beginning of a lesson.
func (m *Model) nextLesson() *lessons.Lesson {
	if m.lesson != nil && m.lesson.Lesson().Kind == lessons.KindDemo {
		return m.lessonNamed(m.lesson.Lesson().Leads)
	}
	var first *lessons.Lesson
	behind := m.lesson == nil
	for _, chapter := range m.course() {
		for _, lesson := range chapter.Lessons {
			switch {
			case m.lesson != nil && m.lesson.Lesson().ID == lesson.ID:
				behind = true
			case m.progress.Lessons[lesson.ID].Done:
			case behind:
				return lesson
			default:
				first = cmp.Or(first, lesson)
			}
		}
	}
	return first
}

// lessonNamed is the lesson of the course with this ID, or nil. It is asked for with every frame.
func (m *Model) lessonNamed(id string) *lessons.Lesson {
	for _, chapter := range m.course() {
		for _, lesson := range chapter.Lessons {
			if lesson.ID == id {
				return lesson
			}
		}
	}
	return nil
}

// openSandbox starts free play with the cluster of the options.
func (m *Model) openSandbox() error {
	s, err := session.New(m.opt.Config, m.opt.Sessions)
	if err != nil {
		return err
	}
	m.leave()
	m.attach(s, m.word("menu.sandbox-title"))
	m.play.running, m.play.intro = true, true
	return nil
}
