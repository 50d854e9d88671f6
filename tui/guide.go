package tui

import (
	"time"

	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
	"etcdscope/tui/stage"
	"etcdscope/tui/theme"
)

// Guide is how a recording, a talk or the first minute leads the program: what it adds to the picture, and how it takes
// part. It needs no terminal, decides how time passes, and gets the pictures that a user at the keyboard sees.
type Guide struct {
	Text  string                             // instead of the stage's own sentence: the last row of a hall reads it
	Side  func(f *frame.Frame, r frame.Rect) // draws the right column; nil: the stage does
	Scene func(s *stage.Input)               // changes the picture on the stage; nil: nothing does
	Dark  bool                               // nothing is seen at all

	// Foot draws in the last row and returns the room that it leaves to the program's keys; nil: all of it.
	Foot func(f *frame.Frame, r frame.Rect) frame.Rect

	Choices func() []screentext.Choice // instead of the program's own; nil: those

	Key  func(key string) bool    // hears a key first, and says whether it took it; nil: it takes none
	Home func()                   // where esc leads at last; nil: to the menu
	Pass func(wall time.Duration) // hears how time passes; may be nil
	Busy bool                     // time passes for the Guide while the picture stands
	Pace float64                  // of films; 0: as each can be read
}

// cue lays the Guide's text and column over the picture.
func (l *Guide) cue(d *stage.Input) {
	if l.Text != "" {
		d.Cue = &stage.Cue{Words: i18n.Narration{Text: l.Text}, Hall: true}
	}
	if l.Side != nil {
		d.Side, d.Reads = l.Side, true
	}
	if l.Scene != nil {
		l.Scene(d)
	}
}

// captionRows is how many rows Text has over the panes, where no stage says it.
func (m *Model) captionRows() int {
	if m.guide == nil || m.guide.Text == "" || m.onStage() {
		return 0
	}
	if large := stage.LargeRows(&m.th, m.guide.Text, m.w-2); large > 0 && large <= m.h/4 {
		return large
	}
	return len(frame.Wrap(m.guide.Text, m.w-2))
}

func (m *Model) drawCaption(r frame.Rect) {
	switch {
	case r.Empty():
	case stage.LargeRows(&m.th, m.guide.Text, r.W) == r.H:
		stage.WriteLarge(m.f, r, &m.th, m.th.Strong, m.guide.Text)
	default:
		m.f.TextWrap(r, m.th.Strong, m.guide.Text)
	}
}

// guideColumn draws the column of the Guide beside the panes, and returns the room that is left to them.
func (m *Model) guideColumn(r frame.Rect) frame.Rect {
	if m.guide == nil || m.guide.Side == nil {
		return r
	}
	rest, side := r.SplitLeft(r.W / 2)
	m.guide.Side(m.f, side.Inset(2, 1))
	return rest
}

// GuidedBy gives the program to a Guide, whose owner may change it at any time; nil ends that.
func (m *Model) GuidedBy(l *Guide) { m.guide, m.dirty = l, true }

// paced is how much of a film a moment of the viewer's time shows.
func (m *Model) paced(wall time.Duration) time.Duration {
	if m.guide == nil || m.guide.Pace == 0 {
		return wall
	}
	return time.Duration(float64(wall) * m.guide.Pace)
}

// foot is what the Guide leaves of the last row; shown says whether the program has anything to say there.
func (m *Model) foot(bar frame.Rect) (rest frame.Rect, shown bool) {
	if m.guide == nil || m.guide.Foot == nil {
		return bar, true
	}
	if rest = m.guide.Foot(m.f, bar); rest.Empty() {
		return bar, m.prompt.Open || m.top() != nil
	}
	return rest, true
}

// MouseKey is the key that Guide.Key hears for the mouse.
const MouseKey = "mouse"

// guideTakes gives a key to the Guide, and says whether it took it.
func (m *Model) guideTakes(key string) bool {
	return m.guide != nil && m.guide.Key != nil && m.guide.Key(key)
}

// Open shows another session as a user first finds it: on the stage, and time stands.
func (m *Model) Open(s *session.Session, scene string) {
	m.leave()
	m.attach(s, scene)
	m.screen.ShowStage()
	m.prompt.Open = false
}

// Asks says whether a line is typed, and whether something lies over the picture that has keys of its own.
func (m *Model) Asks() (typed, covered bool) {
	_, answers := m.answering()
	return m.prompt.Open, m.top() != nil && !answers
}

// Knows says whether a key does anything in free play.
func (m *Model) Knows(key string) bool { return key == ":" || m.find(key) != nil }

// Watching says whether a film is played.
func (m *Model) Watching() bool { return m.film.Playing() }

// Cut ends the film.
func (m *Model) Cut() { m.endFilm() }

// Halt ends the film where it is: the program stands at the moment that was seen last.
func (m *Model) Halt() error {
	if !m.film.Playing() {
		return nil
	}
	seen := m.film.Ghost().Pos()
	m.endFilm()
	err := m.s.Seek(seen)
	m.settle()
	return err
}

// Run lets time run, from where the session is.
func (m *Model) Run() { m.play.running, m.play.shown = true, m.s.Now() }

// Report says what went wrong.
func (m *Model) Report(err error) { m.report(err) }

// Look is in which colours and in which language the program speaks.
func (m *Model) Look() (*theme.Theme, i18n.Lang) { return &m.th, m.lang }

// Resize gives the picture another size.
func (m *Model) Resize(w, h int) { m.w, m.h, m.dirty = w, h, true }

// Frame is the picture. It changes with the next call.
func (m *Model) Frame() *frame.Frame {
	if m.dirty {
		m.draw()
		if m.ASCII() {
			m.f.Replace(theme.Twins())
		}
		m.dirty = false
	}
	return m.f
}

// Pass lets a moment of the viewer's time pass, and says whether the picture still moves. How fast a film goes depends
// on the picture before.
func (m *Model) Pass(wall time.Duration) bool {
	if m.moves() {
		m.advance(wall)
		m.dirty = true
	}
	return m.moves()
}

// Session is what is seen.
func (m *Model) Session() *session.Session { return m.s }

// Own is the session of a user who plays freely; nil: another one is shown.
func (m *Model) Own() *session.Session {
	if m.screen.Home() || m.lesson != nil || m.guide != nil {
		return nil
	}
	return m.s
}

// Typing says whether the user writes a text.
func (m *Model) Typing() bool { return m.prompt.Open }

// Lesson is the page of the lesson, if one is played.
func (m *Model) Lesson() (v lessons.PlayerView, ok bool) {
	if m.lesson == nil {
		return v, false
	}
	return m.lesson.View(), true
}

// Says is the sentence of the stage, in a language, also while a pane is seen.
func (m *Model) Says(l i18n.Lang) string {
	if !m.onStage() {
		m.stage.Look(m.stageInput())
	}
	return m.stage.Sentence(l, m.seen.Names)
}

// Replay goes back to an event, and lets time run. A pane tells nothing that has to be read, so time goes as fast there
// as it must to be back soon.
func (m *Model) Replay(from uint64) error {
	end := m.s.Now()
	err := m.s.Seek(from)
	m.settle()
	m.play.running = true
	for runs := float64(end - m.s.Now()); !m.onStage() && m.play.pace < fastest; m.play.pace++ {
		if runs <= replaySeconds*float64(perSecond)*exp2(m.play.pace) {
			break
		}
	}
	return err
}

const replaySeconds = 20 // that a run in a pane may take, if it can

// Do gives a command, however long it takes. What it opens lies over the picture until the next one.
func (m *Model) Do(line string) error {
	m.dialogs = nil
	m.refused = nil
	m.s.SetEventBudget(0)
	m.give(line)
	m.s.SetEventBudget(m.patience)
	m.notice = notice{}
	return m.refused
}

// Play is Do, and what it lets happen is then seen as a film.
func (m *Model) Play(line string) error {
	from := m.s.Pos()
	if err := m.Do(line); err != nil {
		return err
	}
	if m.other.twin == nil { // two runs have no film
		m.filmFrom(from)
	}
	return nil
}
