package film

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

// Tell makes a story of the film that has just begun.
func (f *Film) Tell(v *Viewer, shots []lessons.ShotView) { f.beginShot(v, shots, 0) }

// beginShot lets the film go on to the end of a shot.
func (f *Film) beginShot(v *Viewer, shots []lessons.ShotView, at int) {
	f.story = story{shots: shots, at: at}
	f.aim(v, shots[at].Ends)
}

// rollStory plays the story on. With reduced motion it is a row of stills: the last picture of each shot.
func (f *Film) rollStory(v *Viewer, wall time.Duration) (over bool, err error) {
	s := &f.story
	s.seen += wall
	switch shot := &s.shots[s.at]; {
	case s.until == 0 && (v.Stills || f.wind(v, wall)):
		// Not by time: the next shot begins at the very time at which this one ends.
		err = f.ghost.Seek(shot.To)
		f.shown, s.until = f.to, max(s.seen, i18n.ReadingTime(shot.Text.In(v.Lang)))+leastStill
	case s.until == 0 || s.seen < s.until:
	case s.at+1 < len(s.shots):
		f.beginShot(v, s.shots, s.at+1)
	default:
		over = true
	}
	return over, err
}

// Shot is the number of the shot that is seen, and that shot; 0: no story is told.
func (f *Film) Shot() (int, lessons.ShotView) {
	if s := &f.story; len(s.shots) > 0 {
		return s.at + 1, s.shots[s.at]
	}
	return 0, lessons.ShotView{}
}

// Tells says whether the film is a story.
func (f *Film) Tells() bool { return len(f.story.shots) > 0 }

// Waits says whether the last picture of a shot stands, until its sentence has been read.
func (f *Film) Waits() bool { return f.story.until > 0 }

// Cue lets the stage say the sentence of the shot. While the picture waits, the headline is what the shot led to.
func (f *Film) Cue(d *stage.Input, lang i18n.Lang) {
	s := &f.story
	shot := &s.shots[s.at]
	d.Cue = &stage.Cue{Words: i18n.Narration{Text: shot.Text.In(lang)}, Hall: true, Story: true}
	d.Since, d.Ends, d.Paused = shot.From, f.Waits(), f.Waits()
}
