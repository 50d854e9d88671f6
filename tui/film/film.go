// Package film shows the way from one moment of a run to another: what matters takes as long as its sentence takes to
// read, and waiting is cut short. A copy of the session goes that way; the learner's own is never moved. It draws
// nothing and reads no clock: its caller says how much time has passed.
//
// Start reading at Film.Roll, then story.go.
package film

import (
	"math"
	"time"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/stage"
)

// FrameEvents bounds the work of one frame; what is left comes with the next.
const FrameEvents = 20_000

// Film is how time is shown. The zero value plays nothing.
type Film struct {
	Pacer stage.Pacer // also of the time that runs between films

	ghost  *session.Session // a copy of the world that plays the way to where the learner is now; nil: none
	played time.Duration    // for how long
	shown  clock.Time
	to     clock.Time
	pace   float64 // microseconds of virtual time a second; 0: as much as each moment needs
	story  story
}

// Viewer is who watches, as things are now.
type Viewer struct {
	Session *session.Session  // stands where the film ends
	Moment  explain.Situation // that the stage tells
	OnStage bool
	Stills  bool // the viewer wants no motion
	Lang    i18n.Lang

	// ForNow does work of which the rest may come with the next picture.
	ForNow func(run func() (bool, error)) (reached bool, err error)
}

// Playing says whether there is a film.
func (f *Film) Playing() bool { return f.ghost != nil }

// Ghost is the copy of the world that is seen, or nil.
func (f *Film) Ghost() *session.Session { return f.ghost }

// Shown is the time that is seen.
func (f *Film) Shown() clock.Time { return f.shown }

// Play begins the way from where ghost stands to where the viewer does. End closes ghost.
func (f *Film) Play(v *Viewer, ghost *session.Session) {
	f.ghost, f.shown = ghost, ghost.Now()
	f.aim(v, v.Session.Now())
}

// leapTime is for how long the way to another moment is shown.
const leapTime = 1100 * time.Millisecond

// Leap is Play at one pace, forwards or backwards, and takes the same time however far it is.
func (f *Film) Leap(ghost *session.Session, to clock.Time) {
	f.ghost, f.shown, f.to = ghost, ghost.Now(), to
	f.pace = float64(to-f.shown) / leapTime.Seconds()
}

// Roll plays the film on, and says whether it is time for End.
func (f *Film) Roll(v *Viewer, wall time.Duration) (over bool, err error) {
	if f.Tells() {
		return f.rollStory(v, wall)
	}
	return f.wind(v, wall), nil
}

// End ends the film that is playing.
func (f *Film) End() error {
	err := f.ghost.Close()
	f.ghost, f.story = nil, story{}
	return err
}

// paneTime is how long a film takes in a pane.
const paneTime = 4 * time.Second

// aim lets the film go on to a time.
func (f *Film) aim(v *Viewer, to clock.Time) {
	f.to, f.pace, f.played = to, 0, 0
	if !v.OnStage { // the panes tell nothing that has to be read
		f.pace = float64(f.to-f.shown) / paneTime.Seconds()
	}
}

// wind moves the picture, and says whether it has come to the time at which the film aims.
func (f *Film) wind(v *Viewer, wall time.Duration) (over bool) {
	pace, most := f.pace, clock.Time(math.MaxInt64)
	if pace == 0 {
		most = max(f.quiet(v.Session), clock.Microsecond) // no picture leaps over what is told, however fast the network is
		text := i18n.Situation(v.Lang, &v.Moment).Text
		pace = max(f.Pacer.Rate(f.ghost.View(), v.Moment, text, wall), float64(f.quiet(v.Session))/quietSeconds)
		if bored := f.Pacer.Since() - i18n.ReadingTime(text); bored > 0 { // the sentence was read, and nothing new is said
			pace *= 1 + 2*bored.Seconds()
		}
		if s := &f.story; len(s.shots) > 0 {
			pace = max(pace, stage.StoryRate(f.ghost.View(), v.Moment, s.shots[s.at].From, f.quiet(v.Session)))
		}
		f.played += wall
		pace *= max(1, f.played.Seconds()/patientSeconds) // a long film hurries to its end
	}
	f.shown += min(most, clock.Time(pace*wall.Seconds()))
	over = f.pace >= 0 && f.shown >= f.to || f.pace < 0 && f.shown <= f.to
	if !over {
		_, err := v.ForNow(f.show)
		over = err != nil
	}
	return over
}

// patientSeconds is how long a film may take its time.
const patientSeconds = 4.0

// quietSeconds is how long a stretch of a film may last in which nothing is told.
const quietSeconds = 3.0

// quiet is how long nothing will be told in the film: it knows what comes.
func (f *Film) quiet(s *session.Session) clock.Time {
	for id := f.ghost.Pos() + 1; id <= s.Pos(); id++ {
		if e := s.Event(id); e != nil && e.Level >= event.LevelSummary {
			return min(e.At, f.to) - f.shown
		}
	}
	return f.to - f.shown
}

// show brings the ghost to the moment of the film.
func (f *Film) show() (reached bool, err error) {
	if f.pace >= 0 {
		return f.ghost.RunTo(f.shown, FrameEvents)
	}
	id := f.ghost.Pos()
	for id > f.ghost.Oldest()+1 && f.ghost.Event(id).At > f.shown {
		id--
	}
	return true, f.ghost.Seek(id)
}
