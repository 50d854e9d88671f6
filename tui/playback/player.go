// Package playback decides how fast virtual time passes for a viewer. A [Pacer] gives every situation as long as its
// sentence takes to read and shortens waiting. A [Player] shows a stretch of history in a clone of the session, so the
// session itself never moves.
//
// The package draws nothing and reads no clock; the caller says how much wall time has passed. All rates are in
// microseconds of virtual time per second of wall time.
package playback

import (
	"math"
	"time"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
)

// MaxEventsPerFrame bounds the work for one frame. The remainder is done in the next one.
const MaxEventsPerFrame = 20_000

// Player plays back a stretch of history. The zero value is not playing.
type Player struct {
	clone   *session.Session // nil unless playing
	pacer   Pacer
	now     clock.Time
	end     clock.Time
	rate    float64       // fixed rate, negative when going back; 0 to let the pacer decide
	elapsed time.Duration // wall time since end was set
	demo    demo
}

// Viewer is the context of one frame of a playback.
type Viewer struct {
	Session       *session.Session  // the original, which is at the end of the playback
	Situation     explain.Situation // what the banner is about
	Lang          i18n.Lang
	ReducedMotion bool

	// Interruptibly calls run, which may be stopped early so that a key is answered in time.
	Interruptibly func(run func() (bool, error)) (reached bool, err error)
}

// Playing reports whether a playback is in progress.
func (p *Player) Playing() bool { return p.clone != nil }

// Session returns the clone that is shown, or nil.
func (p *Player) Session() *session.Session { return p.clone }

// Now returns the displayed time.
func (p *Player) Now() clock.Time { return p.now }

// Play starts playing clone from its current time until end, at a readable pace. Stop closes clone.
func (p *Player) Play(clone *session.Session, end clock.Time) {
	*p = Player{clone: clone, pacer: p.pacer, now: clone.Now(), end: end}
}

const leapDuration = 1100 * time.Millisecond

// Leap is like Play, but goes forward or backward at a constant rate and takes the same time for any distance.
func (p *Player) Leap(clone *session.Session, end clock.Time) {
	p.Play(clone, end)
	p.rate = float64(end-p.now) / leapDuration.Seconds()
}

// Advance lets wall time pass and reports whether the playback is over, in which case the caller must call Stop.
func (p *Player) Advance(v *Viewer, wall time.Duration) (done bool, err error) {
	if len(p.demo.segments) > 0 {
		return p.advanceDemo(v, wall)
	}
	return p.move(v, wall), nil
}

// Stop ends the playback, which must be in progress.
func (p *Player) Stop() error {
	err := p.clone.Close()
	p.clone, p.demo = nil, demo{}
	return err
}

// move advances the displayed time and reports whether it has reached the end.
func (p *Player) move(v *Viewer, wall time.Duration) (done bool) {
	rate, limit := p.rate, clock.Time(math.MaxInt64)
	if rate == 0 {
		idle := p.idleTime(v.Session)
		rate, limit = p.readableRate(v, idle, wall), max(idle, clock.Microsecond) // no frame skips a key event
	}
	p.now += min(limit, clock.Time(rate*wall.Seconds()))
	if p.rate >= 0 && p.now >= p.end || p.rate < 0 && p.now <= p.end {
		return true
	}
	_, err := v.Interruptibly(p.seek)
	return err != nil
}

const (
	maxIdleSeconds = 3.0 // longest that a stretch without key events takes
	hurrySeconds   = 4.0 // a playback that takes longer speeds up
)

func (p *Player) readableRate(v *Viewer, idle clock.Time, wall time.Duration) float64 {
	state := p.clone.View()
	rate := max(p.pacer.Rate(state, v.Situation, v.Lang, wall), float64(idle)/maxIdleSeconds)
	if overdue := p.pacer.shown - p.pacer.reading; overdue > 0 { // the sentence has been read
		rate *= 1 + 2*overdue.Seconds()
	}
	if n, segment := p.Segment(); n > 0 {
		rate = max(rate, segmentRate(state, v.Situation, segment.From, idle))
	}
	p.elapsed += wall
	return rate * max(1, p.elapsed.Seconds()/hurrySeconds)
}

// idleTime returns the virtual time until the next key event in the history of s, or until the end.
func (p *Player) idleTime(s *session.Session) clock.Time {
	for id := p.clone.Pos() + 1; id <= s.Pos(); id++ {
		if e := s.Event(id); e != nil && e.Level >= event.LevelSummary {
			return min(e.At, p.end) - p.now
		}
	}
	return p.end - p.now
}

// seek brings the clone to the displayed time.
func (p *Player) seek() (reached bool, err error) {
	if p.rate >= 0 {
		return p.clone.RunTo(p.now, MaxEventsPerFrame)
	}
	id := p.clone.Pos()
	for id > p.clone.Oldest()+1 && p.clone.Event(id).At > p.now {
		id--
	}
	return true, p.clone.Seek(id)
}
