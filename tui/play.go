package tui

import (
	"errors"
	"time"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/predicate"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/film"
)

// At 1× a second of the learner's time is 15 ms of virtual time: one message flight of the paper profile.
const (
	perSecond = 15 * clock.Millisecond
	slowest   = -3 // 1/8×
	fastest   = 6  // 64×
	introPace = 5  // until the first leader is there

	longestGap = 100 * time.Millisecond
)

// playback is the relation of the learner's time to virtual time.
type playback struct {
	running bool
	pace    int        // log2 of the speed
	intro   bool       // run fast until there is a leader
	shown   clock.Time // what is on screen, at or after the session's present
	rest    float64    // fraction of a microsecond not yet shown
	last    time.Time  // wall time of the picture before; zero right after a stop
	until   *predicate.Predicate
	nextPut clock.Time // when the cluster behind the menu gets its next write
}

// speeds are the names of the paces from slowest to fastest.
var speeds = []string{"1/8x", "1/4x", "1/2x", "1x", "2x", "4x", "8x", "16x", "32x", "64x"}

func (p *playback) speed() string { return speeds[p.effective()-slowest] }

func (p *playback) effective() int {
	if p.intro {
		return introPace
	}
	return p.pace
}

// moves says whether time goes on by itself now.
func (m *Model) moves() bool {
	if m.tooSmall() && !m.door.Connected() {
		return false
	}
	return m.film.Playing() || m.flows() || m.guide != nil && m.guide.Busy
}

// flows says whether the time of the cluster runs. A real program does not wait while the user reads.
func (m *Model) flows() bool {
	return m.door.Insists() || m.play.running && (m.top() == nil || !m.top().Stops() || m.door.Connected())
}

// nextTurn is when there is something to do without the user: a picture, or what real programs ask.
func (m *Model) nextTurn() (time.Time, bool) {
	picture, moves := m.nextPicture()
	if at, due := m.door.Due(m.flows(), m.play.shown); due && (!moves || at.Before(picture)) {
		return at, true
	}
	return picture, moves
}

// nextPicture is when the next picture of what moves should be seen. Nothing is due while nothing moves.
func (m *Model) nextPicture() (at time.Time, moves bool) {
	if !m.moves() {
		m.play.last = time.Time{}
		return at, false
	}
	return m.play.last.Add(m.frameTime()), true
}

func (m *Model) frameTime() time.Duration { return time.Second / time.Duration(m.fps()) }

func (m *Model) fps() int {
	if m.opt.ReducedMotion {
		return 4
	}
	return 30
}

// tick advances the world by the wall time since the picture before. The first one after a stop only looks at the
// clock.
func (m *Model) tick(now time.Time) {
	if _, moves := m.nextPicture(); !moves {
		m.admit(now)
		return
	}
	if last := m.play.last; !last.IsZero() {
		gap := max(longestGap, 2*m.frameTime()) // with reduced motion, pictures are further apart than that
		m.advance(m.admitWithin(min(now.Sub(last), gap), now))
	}
	m.admit(now)
	m.play.last, m.dirty = now, true
	m.nextPicture() // it may have come to its end
}

// advance lets time pass for whatever moves.
func (m *Model) advance(wall time.Duration) {
	switch {
	case m.film.Playing():
		m.roll(m.paced(wall))
	case m.flows():
		m.flow(wall)
	}
	if m.guide != nil && m.guide.Pass != nil {
		m.guide.Pass(wall)
	}
}

// flow lets virtual time pass.
func (m *Model) flow(wall time.Duration) {
	p := &m.play
	scale := m.perSecond(wall)
	passed := wall.Seconds()*scale + p.rest
	step := clock.Time(passed)
	p.rest = passed - float64(step)
	target := p.shown + step
	if p.until != nil {
		target = m.advanceUntil(target)
	} else {
		reached, err := m.runTo(target)
		if !reached {
			target = m.s.View().At
		}
		if err != nil {
			p.running = false
		}
		m.report(err)
	}
	p.shown = max(target, m.s.View().At)
	m.autopilot()
	m.afterMove()
	m.tellAnswers()
	if p.intro && m.s.View().Leader() != nil {
		p.intro = false
	}
}

// perSecond is how much virtual time a second of the learner's takes, in microseconds: on the stage as much as the
// moment needs, beside the panes always the same.
func (m *Model) perSecond(wall time.Duration) float64 {
	told := func() float64 {
		if !m.onStage() {
			return 0
		}
		text := i18n.Situation(m.lang, new(m.stage.Moment())).Text
		rate := m.film.Pacer.Rate(m.s.View(), m.stage.Moment(), text, wall)
		if m.Own() != nil && m.door == nil {
			rate = m.film.Pacer.Hurry(m.s.View(), rate, wall)
		}
		return m.slowerOfBoth(rate, wall)
	}
	switch {
	case m.door != nil:
		return m.door.Rate(told, exp2(m.play.pace))
	case !m.onStage():
		return float64(perSecond) * exp2(m.play.effective())
	}
	return told() * exp2(m.play.pace)
}

// runTo lets the session, or the lesson that judges every event of it, go on to a time.
func (m *Model) runTo(target clock.Time) (reached bool, err error) {
	return m.forNow(func() (bool, error) {
		if m.lesson != nil {
			return m.lesson.RunTo(target, film.FrameEvents)
		}
		return m.s.RunTo(target, film.FrameEvents)
	})
}

// forNow goes on towards something of which the rest may come with the next picture, when a key wants an answer.
func (m *Model) forNow(run func() (bool, error)) (reached bool, err error) {
	m.brief = true
	reached, err = run()
	m.brief = false
	if errors.Is(err, errdefs.Aborted) {
		err = nil
	}
	return reached, err
}

// autopilotEvery is how often, in virtual time, a client writes in the cluster behind the menu.
const autopilotEvery = 180 * clock.Millisecond

// autopilot keeps the cluster behind the menu busy.
func (m *Model) autopilot() {
	v := m.s.View()
	if !m.screen.Home() || v.Leader() == nil || v.At < m.play.nextPut {
		return
	}
	m.play.nextPut = v.At + autopilotEvery
	_, err := m.s.Exec(lessons.NextValue(nil, v))
	m.report(err)
}

// advanceUntil runs to target but stops where the breakpoint holds, or where a lesson's step is decided, and returns
// how far it came.
func (m *Model) advanceUntil(target clock.Time) clock.Time {
	hit, err := m.runUntil(target)
	if err != nil || hit {
		m.play.running = false
	}
	if hit {
		m.s.SetMark("", "break")
		m.say(m.word("notice.broke-at") + m.play.until.Source)
		m.play.until = nil
	}
	m.report(err)
	return m.s.Now()
}

func (m *Model) runUntil(target clock.Time) (bool, error) {
	return m.forNow(func() (bool, error) {
		if m.lesson != nil {
			return m.lesson.RunUntil(m.play.until, target)
		}
		return m.s.RunUntil(m.play.until, max(target-m.s.Now(), clock.Microsecond))
	})
}

func exp2(n int) float64 {
	if n < 0 {
		return 1 / float64(int(1)<<-n)
	}
	return float64(int(1) << n)
}

// settle shows the session's present exactly, after a step or a jump.
func (m *Model) settle() {
	m.play.shown, m.play.rest = m.s.Now(), 0
	m.play.intro = false
	m.endAnswer()
	m.afterMove()
}

// afterMove reacts to what has become true: a violation stops time, a lesson looks at its goal.
func (m *Model) afterMove() {
	if m.dirty = true; m.door == nil { // for real programs time goes on behind an answer
		m.endAnswer()
	}
	if int(m.selected) > len(m.s.View().Members) {
		m.selected = raft.None // a member that joined later is not there yet
	}
	broken := m.s.Violations()
	if m.halts(broken) { // the stage says it, or the banner over the panes
		m.play.running, m.halted = false, m.s.Pos()
	}
	m.violations = len(broken)
	m.watchLesson()
	m.follow()
}
