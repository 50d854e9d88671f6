package tui

import (
	"errors"
	"slices"
	"time"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/playback"
)

// maxFrameGap is the maximum wall time by which one frame advances the clock, so that virtual time does not jump after
// the process has stalled.
const maxFrameGap = 100 * time.Millisecond

// playClock advances virtual time as wall time passes. It either runs the session, or plays back a range of the
// session's history while the session stays at the end of that range.
type playClock struct {
	*runs
	display   *display
	responses *responses

	player    playback.Player
	pacer     playback.Pacer
	twinPacer playback.Pacer

	running     bool
	speed       playback.Speed
	playsScript bool // whether playScript started the playback

	shown     clock.Time // displayed time, at or after that of the session's last event
	fraction  float64    // fraction of a microsecond not yet added to shown
	lastFrame time.Time  // wall time of the previous frame; zero after a pause

	violations    int    // number of invariant violations at the previous position
	pausedAt      uint64 // ID of the event at which a violation paused the run
	interruptible bool   // whether a key press may suspend the simulation until the next frame
}

// reset pauses the clock at the current position of a new session.
func (c *playClock) reset() {
	s := c.session
	*c = playClock{
		runs: c.runs, display: c.display, responses: c.responses, shown: s.Now(), violations: len(s.Violations()),
	}
}

func (c *playClock) pause()         { c.running = false }
func (c *playClock) resume()        { c.running = true }
func (c *playClock) runIf(run bool) { c.running = run }

func (c *playClock) toggle() { c.running = !c.running }

func (c *playClock) setSpeed(s playback.Speed) {
	c.speed = s.Clamp()
	c.notices.info(c.look.t("notice.speed") + c.speed.String())
}

// shownSession returns the session that is on the screen and its displayed time.
func (c *playClock) shownSession() (*session.Session, clock.Time) {
	if c.player.Playing() {
		return c.player.Session(), c.player.Now()
	}
	return c.session, c.shown
}

// animating reports whether the frame changes without input.
func (c *playClock) animating() bool {
	if c.tooSmall() && !c.listeners.Connected() {
		return false
	}
	return c.player.Playing() || c.advancing() || c.driver.busy()
}

// advancing reports whether the session's virtual time is advancing. An open dialog pauses the session unless an
// external client is connected.
func (c *playClock) advancing() bool {
	listeners, top := c.listeners, c.dialogs.Top()
	return listeners.MustRun() || c.running && (top == nil || !top.Pauses() || listeners.Connected())
}

func (c *playClock) frameTime() time.Duration {
	if c.opt.ReducedMotion {
		return time.Second / 4
	}
	return time.Second / 30
}

// nextTick returns the wall time of the next call to tick, which draws a frame or serves external clients. due is false
// if no call is needed.
func (c *playClock) nextTick() (at time.Time, due bool) {
	if due = c.animating(); due {
		at = c.lastFrame.Add(c.frameTime())
	} else {
		c.lastFrame = time.Time{}
	}
	if serveAt, ok := c.listeners.NextWakeup(c.advancing(), c.shown); ok && (!due || serveAt.Before(at)) {
		return serveAt, true
	}
	return at, due
}

// advance advances the playback or the session, and the driver, by the given wall time.
func (c *playClock) advance(wall time.Duration) {
	switch {
	case c.player.Playing():
		done, err := c.player.Advance(c.frameContext(), c.driver.scale(wall))
		if c.notices.report(err); done {
			c.endPlayback()
		}
	case c.advancing():
		c.runSession(wall)
	}
	c.driver.advance(wall)
}

// runSession runs the session for the virtual time that corresponds to the given wall time.
func (c *playClock) runSession(wall time.Duration) {
	micros := wall.Seconds()*c.rate(wall) + c.fraction
	step := clock.Time(micros)
	c.fraction = micros - float64(step)
	target := c.shown + step
	reached := false
	hit, err := c.session.WithBreakpoints(func() (err error) {
		reached, err = c.runInterruptibly(func() (bool, error) { return c.mode.runTo(target) })
		return err
	})
	if !reached {
		target = c.session.View().At
	}
	c.running = c.running && err == nil
	c.notices.report(err)
	c.shown = max(target, c.session.View().At)
	c.afterMove()
	c.responses.show()
	c.stopAt(hit)
}

// rate returns the microseconds of virtual time per second of wall time.
func (c *playClock) rate(wall time.Duration) float64 {
	readable := func() float64 {
		v := c.session.View()
		rate := c.pacer.Rate(v, c.display.main.Situation(), c.look.lang, wall)
		if c.inFreePlay() && !c.isServing() {
			rate = c.pacer.Accelerate(v, rate, wall)
		}
		if c.hasTwin() { // the viewer must be able to follow both runs
			rate = min(rate, c.twinPacer.Rate(c.twinRun.Right().View(), c.display.right.Situation(), c.look.lang, wall))
		}
		return rate
	}
	if c.isServing() {
		return c.listeners.Rate(readable, c.speed.Factor())
	}
	return readable() * c.speed.Factor()
}

// runInterruptibly calls run and allows a queued key press to interrupt it. An interruption is not an error.
func (c *playClock) runInterruptibly(run func() (bool, error)) (reached bool, err error) {
	c.interruptible = true
	reached, err = run()
	c.interruptible = false
	if errors.Is(err, errdefs.Aborted) {
		err = nil
	}
	return reached, err
}

// stopAt pauses the run if a breakpoint was hit, and says which.
func (c *playClock) stopAt(hit *session.Breakpoint) {
	if hit != nil {
		c.running = false
		c.notices.info(i18n.Result(c.look.lang, hit.Hit()))
	}
}

// sync sets the displayed time to the session's time after a step or a jump.
func (c *playClock) sync() {
	c.shown, c.fraction = c.session.Now(), 0
	c.closeExplanation()
	c.afterMove()
}

// afterMove updates the selection, the violation count and the controllers after the session's position changes.
func (c *playClock) afterMove() {
	// While external clients are served, time keeps advancing, so an open explanation must survive moves.
	if c.dirty = true; !c.isServing() {
		c.closeExplanation()
	}
	// The selected member has not joined yet at this position.
	if int(c.display.selection.Member) > len(c.session.View().Members) {
		c.display.deselect()
	}
	all := c.session.Violations()
	if len(all) > c.violations && c.mode.pausesFor(all[:c.violations], all[c.violations:]) {
		c.running, c.pausedAt = false, c.session.Pos()
	}
	c.violations = len(all)
	for _, ctl := range c.controllers {
		ctl.afterMove()
	}
}

func (c *playClock) frameContext() *playback.FrameContext {
	return &playback.FrameContext{
		Session: c.session, Situation: c.display.main.Situation(), Lang: c.look.lang,
		ReducedMotion: c.opt.ReducedMotion, Interruptibly: c.runInterruptibly,
	}
}

// playFrom starts an animated playback of the history from the event with the given ID to the current position.
func (c *playClock) playFrom(id uint64) {
	clone, err := c.session.Clone()
	if err != nil {
		c.notices.report(err)
		return
	}
	if err = clone.Seek(id); err != nil || clone.Now() == c.session.Now() {
		c.notices.report(errors.Join(err, clone.Close()))
		return
	}
	c.endPlayback()
	c.player.Play(clone, c.session.Now())
}

// playScript is like playFrom for a script that the user asked to see. It skips the wait for the first command.
func (c *playClock) playScript(from uint64) {
	commands := c.session.CommandEvents()
	if i := slices.IndexFunc(commands, func(e *event.Event) bool { return e.ID > from }); i >= 0 {
		from = max(from, commands[i].ID-1)
	}
	c.playFrom(from)
	c.playsScript = c.player.Playing()
}

// scripted reports whether a playback started by a lesson, a driver or playScript is in progress. Keys skip it.
func (c *playClock) scripted() bool { return c.player.Playing() && (c.playsScript || !c.inFreePlay()) }

// endPlayback stops the playback, if any, so that the session's current position is displayed.
func (c *playClock) endPlayback() {
	if c.playsScript = false; c.player.Playing() {
		c.notices.report(c.player.Stop())
		c.dirty = true
	}
}

// Advance advances the App by the given wall time and reports whether the App is still animating. It is meant for
// callers without an EventLoop. The ratio of virtual time to wall time depends on what the most recent frame showed.
func (a *App) Advance(wall time.Duration) bool {
	if a.clock.animating() {
		a.clock.advance(wall)
		a.dirty = true
	}
	return a.clock.animating()
}

// Run resumes the simulation from the session's current position.
func (a *App) Run() { a.clock.running, a.clock.shown = true, a.session.Now() }

// Replay seeks to the event with the given ID and resumes the simulation.
func (a *App) Replay(id uint64) error {
	err := a.session.Seek(id)
	a.clock.sync()
	a.clock.resume()
	return err
}

// Playing reports whether a playback is in progress.
func (a *App) Playing() bool { return a.clock.player.Playing() }

// SkipPlayback jumps to the end of the playback, if there is one.
func (a *App) SkipPlayback() { a.clock.endPlayback() }

// StopPlayback ends the playback, if there is one, and moves the session to the position that was shown last.
func (a *App) StopPlayback() error {
	if !a.Playing() {
		return nil
	}
	pos := a.clock.player.Session().Pos()
	a.clock.endPlayback()
	err := a.session.Seek(pos)
	a.clock.sync()
	return err
}

// DemoSegment returns the 1-based number and the caption of the current demo segment. The number is 0 if no demo is
// playing.
func (a *App) DemoSegment() (int, i18n.String) {
	n, segment := a.clock.player.Segment()
	return n, segment.Text
}

// tick advances the clock by the wall time since the previous frame, and serves external clients. The first call after
// a pause only records now.
func (a *App) tick(now time.Time) {
	c, server := &a.clock, &a.server
	if !c.animating() {
		c.lastFrame = time.Time{}
		server.serve(now)
		return
	}
	if !c.lastFrame.IsZero() {
		elapsed := min(now.Sub(c.lastFrame), max(maxFrameGap, 2*c.frameTime()))
		c.advance(server.serveWithin(elapsed, now))
	}
	server.serve(now)
	if c.lastFrame, a.dirty = now, true; !c.animating() {
		c.lastFrame = time.Time{}
	}
}
