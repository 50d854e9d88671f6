package tui

import (
	"time"

	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/stage"
)

// story is how far the film of a demo has come. It is told shot by shot: each sentence stands while what it tells
// happens, and the picture then waits until it has been read.
type story struct {
	shots []lessons.ShotView // empty: the film tells none
	at    int
	seen  time.Duration // of this shot
	until time.Duration // when the next one begins; 0: this one still moves
}

// leastStill is how long the last picture of a shot stands: the eyes were on the sentence.
const leastStill = 1200 * time.Millisecond

// beginShot lets the film go on to the end of a shot.
func (m *Model) beginShot(shots []lessons.ShotView, at int) {
	m.film.story = story{shots: shots, at: at}
	m.aim(shots[at].Ends)
}

// rollStory plays the story on. With reduced motion it is a row of stills: the last picture of each shot.
func (m *Model) rollStory(wall time.Duration) {
	f, s := &m.film, &m.film.story
	s.seen += wall
	switch shot := &s.shots[s.at]; {
	case s.until == 0 && (m.opt.ReducedMotion || m.wind(wall)):
		// Not by time: the next shot begins at the very time at which this one ends.
		m.report(f.ghost.Seek(shot.To))
		f.shown, s.until = f.to, max(s.seen, i18n.ReadingTime(shot.Text.In(m.lang)))+leastStill
	case s.until == 0 || s.seen < s.until:
	case s.at+1 < len(s.shots):
		m.beginShot(s.shots, s.at+1)
	default:
		m.endFilm()
	}
}

// cue lets the stage say the sentence of the shot. While the picture waits, the headline is what the shot led to.
func (s *story) cue(d *stage.Input, lang string) {
	shot := &s.shots[s.at]
	d.Cue = &stage.Cue{Words: i18n.Words{Text: shot.Text.In(lang)}, Hall: true, Story: true}
	d.Since, d.Ends, d.Still = shot.From, s.until > 0, s.until > 0
}

// Shot is the number and the sentence of the shot that is seen; 0: no story is told.
func (m *Model) Shot() (int, lessons.Text) {
	if s := &m.film.story; len(s.shots) > 0 {
		return s.at + 1, s.shots[s.at].Text
	}
	return 0, lessons.Text{}
}
