package tui

import (
	"math"
	"time"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/stage"
)

// Time on the stage is a film: what matters takes as long as its sentence takes to read, and waiting is cut short.

// film is how time is shown.
type film struct {
	pacer stage.Pacer

	ghost  *session.Session // a copy of the world that plays the way to where the learner is now; nil: none
	played time.Duration    // for how long
	shown  clock.Time
	to     clock.Time
	pace   float64 // microseconds of virtual time a second; 0: as much as each moment needs
	story  story
}

// filmTime is for how long the way to another moment is shown.
const filmTime = 1100 * time.Millisecond

// playTo does something that moves the learner to another moment, and shows the way there as a film.
func (m *Model) playTo(move func()) {
	if m.film.ghost != nil { // a second press ends the film
		m.endFilm()
		return
	}
	if m.opt.ReducedMotion || !m.onStage() || m.other.twin != nil {
		move()
		return
	}
	ghost, err := m.s.Clone()
	if err != nil {
		move()
		return
	}
	from := ghost.Now()
	move()
	to := m.s.Now()
	if to == from || m.notice.bad {
		m.report(ghost.Close())
		return
	}
	m.film.ghost, m.film.shown, m.film.to = ghost, from, to
	m.film.pace = float64(to-from) / filmTime.Seconds()
}

// roll plays the film on.
func (m *Model) roll(wall time.Duration) {
	if len(m.film.story.shots) > 0 {
		m.rollStory(wall)
	} else if m.wind(wall) {
		m.endFilm()
	}
}

// paneFilmTime is how long a film takes in a pane.
const paneFilmTime = 4 * time.Second

// aim lets the film go on to a time.
func (m *Model) aim(to clock.Time) {
	f := &m.film
	f.to, f.pace, f.played = to, 0, 0
	if !m.onStage() { // the panes tell nothing that has to be read
		f.pace = float64(f.to-f.shown) / paneFilmTime.Seconds()
	}
}

// wind moves the picture, and says whether it has come to the time at which the film aims.
func (m *Model) wind(wall time.Duration) (over bool) {
	f := &m.film
	pace, most := f.pace, clock.Time(math.MaxInt64)
	if pace == 0 {
		most = max(m.quiet(), clock.Microsecond) // no picture leaps over what is told, however fast the network is
		text := i18n.Moment(i18n.Named(m.lang), new(m.stage.Moment())).Text
		pace = max(f.pacer.Rate(f.ghost.View(), m.stage.Moment(), text, wall), float64(m.quiet())/quietSeconds)
		if bored := f.pacer.Since() - i18n.ReadingTime(text); bored > 0 { // the sentence was read, and nothing new is said
			pace *= 1 + 2*bored.Seconds()
		}
		if s := &f.story; len(s.shots) > 0 {
			pace = max(pace, stage.StoryRate(f.ghost.View(), m.stage.Moment(), s.shots[s.at].From, m.quiet()))
		}
		f.played += wall
		pace *= max(1, f.played.Seconds()/patientSeconds) // a long film hurries to its end
	}
	f.shown += min(most, clock.Time(pace*wall.Seconds()))
	over = f.pace >= 0 && f.shown >= f.to || f.pace < 0 && f.shown <= f.to
	if !over {
		_, err := m.forNow(f.show)
		over = err != nil
	}
	return over
}

// patientSeconds is how long a film may take its time.
const patientSeconds = 4.0

// quietSeconds is how long a stretch of a film may last in which nothing is told.
const quietSeconds = 3.0

// quiet is how long nothing will be told in the film: it knows what comes.
func (m *Model) quiet() clock.Time {
	for id := m.film.ghost.Pos() + 1; id <= m.s.Pos(); id++ {
		if e := m.s.Event(id); e != nil && e.Salience >= event.Story {
			return min(e.At, m.film.to) - m.film.shown
		}
	}
	return m.film.to - m.film.shown
}

// show brings the ghost to the moment of the film.
func (f *film) show() (reached bool, err error) {
	if f.pace >= 0 {
		return f.ghost.RunTo(f.shown, frameEvents)
	}
	id := f.ghost.Pos()
	for id > f.ghost.Oldest()+1 && f.ghost.Event(id).At > f.shown {
		id--
	}
	return true, f.ghost.Seek(id)
}

// endFilm shows where the learner is.
func (m *Model) endFilm() {
	if m.film.ghost == nil {
		return
	}
	err := m.film.ghost.Close()
	m.film.ghost, m.film.story = nil, story{}
	m.report(err)
	m.dirty = true
}

// sameNews is how many moments that say the same are passed over.
const sameNews = 5

// toNews moves until the headline says something else. In a lesson every press is one move, because moves are counted.
func (m *Model) toNews(move func()) {
	if m.lesson != nil || !m.onStage() {
		move()
		return
	}
	kind, who, value := m.headline()
	move()
	for range sameNews {
		if k, w, v := m.headline(); k != kind || w != who || v != value || m.notice.bad || m.s.Pos() == 0 {
			break
		}
		move()
	}
}

// headline is what a still of the present moment is about.
func (m *Model) headline() (kind explain.Kind, who raft.ID, value explain.Value) {
	now := m.stageInput()
	now.Still = true
	told := explain.Told(&now.Instant)
	return told.Kind, told.Who, told.Value
}

// parted says whether the network is in parts, so that it matters which member is asked.
func (m *Model) parted() bool { return m.onStage() && m.stage.Connectivity().Groups > 1 }
