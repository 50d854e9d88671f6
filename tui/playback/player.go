// Package playback controls the rate at which virtual time is displayed. A [Pacer] shows each situation long enough to
// read its banner text and speeds through idle periods. A [Player] replays a range of history in a clone of the
// session, leaving the session unchanged.
//
// The package draws nothing and reads no clock; the caller supplies the elapsed wall time. All rates are in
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

// MaxEventsPerFrame is the maximum number of events simulated per frame. Remaining events run in the next frame.
const MaxEventsPerFrame = 20_000

// Player plays back a range of history. The zero value is a stopped Player.
type Player struct {
	clone   *session.Session // nil unless playing
	pacer   Pacer
	now     clock.Time
	end     clock.Time
	rate    float64       // fixed rate, negative when going back; 0 to let the pacer decide
	elapsed time.Duration // wall time since end was set
	demo    demo
}

// FrameContext is the context of one frame of a playback.
type FrameContext struct {
	Session       *session.Session  // the original session, positioned at the end of the playback
	Situation     explain.Situation // the situation shown in the banner
	Lang          i18n.Lang
	ReducedMotion bool

	// Interruptibly calls run and may stop it early to handle a key press promptly.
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

const transitionDuration = 1100 * time.Millisecond

// Transition is like Play, but goes forward or backward at a constant rate and takes the same time for any distance.
func (p *Player) Transition(clone *session.Session, end clock.Time) {
	p.Play(clone, end)
	p.rate = float64(end-p.now) / transitionDuration.Seconds()
}

// Advance advances the playback by the given wall time. If done is true, the caller must call Stop.
func (p *Player) Advance(v *FrameContext, wall time.Duration) (done bool, err error) {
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
func (p *Player) move(v *FrameContext, wall time.Duration) (done bool) {
	rate, limit := p.rate, clock.Time(math.MaxInt64)
	if rate == 0 {
		idle := p.idleTime(v.Session)
		rate, limit = p.readableRate(v, idle, wall), max(idle, clock.Microsecond) // never skip a key event
	}
	p.now += min(limit, clock.Time(rate*wall.Seconds()))
	if p.rate >= 0 && p.now >= p.end || p.rate < 0 && p.now <= p.end {
		return true
	}
	_, err := v.Interruptibly(p.seek)
	return err != nil
}

const (
	maxIdleSeconds = 3.0 // maximum wall time for a period without key events
	hurrySeconds   = 4.0 // wall time after which a playback accelerates
)

func (p *Player) readableRate(v *FrameContext, idle clock.Time, wall time.Duration) float64 {
	state := p.clone.View()
	rate := max(p.pacer.Rate(state, v.Situation, v.Lang, wall), float64(idle)/maxIdleSeconds)
	if overdue := p.pacer.shown - p.pacer.reading; overdue > 0 { // the banner's reading time has passed
		rate *= 1 + 2*overdue.Seconds()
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
