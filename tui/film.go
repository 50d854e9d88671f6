package tui

import (
	"time"

	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/film"
)

// viewer is the user as a film sees them.
func (m *Model) viewer() *film.Viewer {
	return &film.Viewer{
		Session: m.s, Moment: m.stage.Moment(), OnStage: m.onStage(), Stills: m.opt.ReducedMotion, Lang: m.lang,
		ForNow: m.forNow,
	}
}

// playTo does something that moves the learner to another moment, and shows the way there as a film.
func (m *Model) playTo(move func()) {
	if m.film.Playing() { // a second press ends the film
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
	m.film.Leap(ghost, to)
}

// roll plays the film on.
func (m *Model) roll(wall time.Duration) {
	over, err := m.film.Roll(m.viewer(), wall)
	if m.report(err); over {
		m.endFilm()
	}
}

// Shot is the number and the sentence of the shot that is seen; 0: no story is told.
func (m *Model) Shot() (int, i18n.String) {
	n, shot := m.film.Shot()
	return n, shot.Text
}

// endFilm shows where the learner is.
func (m *Model) endFilm() {
	if !m.film.Playing() {
		return
	}
	m.report(m.film.End())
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
	now.Paused = true
	told := explain.AfterEvent(&now.Instant)
	return told.Kind, told.Who, told.Value
}

// parted says whether the network is in parts, so that it matters which member is asked.
func (m *Model) parted() bool { return m.onStage() && m.stage.Connectivity().Groups > 1 }
