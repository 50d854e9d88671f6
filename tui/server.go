package tui

import (
	"time"

	"etcdscope/cluster/command"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/tui/dialog"
	"etcdscope/tui/frame"
	"etcdscope/tui/serving"
)

// serverController serves the etcd gRPC API of the session to external clients such as etcdctl.
type serverController struct {
	noHooks
	*runs
	clock     *playClock
	exec      *executor
	responses *responses

	confirmed bool // whether the user confirmed a command that invalidates earlier responses
	serveNext bool // whether to serve queued requests after the running command
}

// open starts listening. port is the port of member n1; 0 selects the default.
func (c *serverController) open(port int) (err error) {
	if c.opt.ServerConfig == nil || c.opt.Loop == nil {
		return &errdefs.CommandError{Reason: errdefs.NotServing}
	}
	if c.isServing() && port == 0 {
		return nil
	}
	c.close()
	offer := c.opt.ServerConfig
	if c.mode.traits().servesGRPC {
		offer = offer.ForLessons
	}
	c.listeners, err = serving.Open(offer, c.session, port, c.opt.Loop.wake)
	return err
}

// openForLesson starts the gRPC listeners for a lesson. If the platform cannot listen on ports, the learner enters
// requests at the prompt instead. For a lesson from an untrusted file, openForLesson first asks the user for consent.
func (c *serverController) openForLesson(p *lessons.Player) {
	if c.opt.ServerConfig == nil || c.opt.Loop == nil {
		return
	}
	p.BeforeJump(func(s *session.Session) { c.listeners.Disconnect(s) })
	open := func() { c.notices.report(c.open(0)) }
	if p.Lesson().BuiltIn {
		open()
		return
	}
	c.dialogs.Open(&dialog.Confirm{Text: c.look.t("serve.lesson-asks"), Yes: open, GrantsAccess: true})
}

func (c *serverController) close() {
	c.listeners.Close()
	c.listeners = nil
}

// beforeCommand handles the serve command, and defers commands that need the user's confirmation.
func (c *serverController) beforeCommand(line string, call *command.Call) bool {
	switch {
	case call.Action == command.Serve:
		c.serveCommand(call)
		return true
	case call.Action == command.Twin:
	case c.confirm(call, func() { c.exec.run(line) }):
		return true
	case !c.confirmed || call.Command != nil:
		c.notices.report(c.listeners.BeforeCommand(call))
		c.serveNext = true
	}
	return false
}

func (c *serverController) afterCommand() {
	if c.serveNext {
		c.serveNext = false
		c.serve(time.Now())
	}
}

func (c *serverController) serveCommand(call *command.Call) {
	if call.Name == "off" {
		c.close()
		c.notices.info(c.look.t("serve.closed"))
		return
	}
	if err := c.open(call.N); err != nil {
		c.notices.report(err)
		return
	}
	c.mode.leaveHome()
	c.clock.resume()
	c.showText(c.look.t("serve.title"), c.listeners.Welcome(c.look.lang))
}

// confirm asks the user for confirmation if call would invalidate responses already sent to external clients, and
// reports whether it asked. It calls do if the user agrees. If one key press issues several such calls, a single dialog
// confirms them all.
func (c *serverController) confirm(call *command.Call, do func()) bool {
	if c.confirmed || !c.listeners.WouldDisconnect(call) {
		return false
	}
	earlier := func() {}
	if ask, ok := c.dialogs.Top().(*dialog.Confirm); ok && ask.GrantsAccess {
		earlier = ask.Yes
		c.dialogs.Close()
	}
	text := serving.Confirmation(c.look.lang, c.session, call, c.listeners.Connected())
	c.dialogs.Open(&dialog.Confirm{GrantsAccess: true, Text: text, Yes: func() {
		earlier()
		c.confirmed = true
		do()
		c.confirmed = false
		c.serve(time.Now())
	}})
	return true
}

// serve passes the queued requests of external clients to the session.
func (c *serverController) serve(now time.Time) {
	if !c.isServing() {
		return
	}
	c.dirty = true
	if c.mode.traits().servesGRPC {
		c.serveLesson(now)
		return
	}
	restored, err := c.listeners.Serve(c.session, now)
	if c.notices.report(err); restored != 0 {
		c.clock.sync()
		c.responses.pending = nil
		c.clock.resume()
		c.notices.info(c.look.t("serve.restored", "n", restored))
	}
}

// serveLesson serves requests from external clients during a lesson. Such a request counts as an action of the learner,
// so if the session was rewound, serveLesson first seeks to the end of the history.
func (c *serverController) serveLesson(now time.Time) {
	if c.listeners.HasLessonRequest() {
		c.clock.endPlayback()
		if c.session.Pos() < c.session.End() {
			c.notices.report(c.session.Seek(c.session.End()))
			c.clock.sync()
		}
		c.notices.clear()
		defer c.mode.runAfterMove()
	}
	_, err := c.listeners.Serve(c.session, now)
	c.notices.report(err)
}

// serveWithin advances the clock by all but 2 ms of the elapsed wall time, submits the queued external requests, and
// returns the unused wall time. The caller advances the clock by that remainder, so a fast request completes within the
// same tick instead of waiting for a coarse operating system timer.
func (c *serverController) serveWithin(wall time.Duration, now time.Time) time.Duration {
	const reserve = 2 * time.Millisecond
	if c.isServing() && wall > reserve {
		c.clock.advance(wall - reserve)
		wall = reserve
	}
	c.serve(now)
	return wall
}

// drawFooter shows the waiting clients or, if there are none, how to connect. During a gRPC lesson,
// lessonMode.drawFooter draws the footer instead.
func (c *serverController) drawFooter(r frame.Rect) frame.Rect {
	if c.mode.traits().servesGRPC && !c.externalText {
		return r
	}
	return c.listeners.Draw(c.frame, r, &c.look.theme, c.look.lang, c.clock.advancing())
}
