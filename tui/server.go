package tui

import (
	"time"

	"etcdscope/cluster/command"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/session"
	"etcdscope/tui/dialog"
	"etcdscope/tui/frame"
	"etcdscope/tui/serving"
)

// serverController serves the etcd gRPC API of the session to external clients such as etcdctl.
type serverController struct {
	noHooks
	app       *App
	listeners *serving.Listeners // nil while the ports are closed

	confirmed bool // whether the user confirmed a command that invalidates earlier responses
	serveNext bool // whether to serve queued requests after the running command
}

func (c *serverController) active() bool { return c.listeners != nil }

// lesson returns the current lesson if it uses gRPC, and nil otherwise.
func (c *serverController) lesson() *lessonMode {
	if l := c.app.lesson(); l != nil && l.usesGRPC() {
		return l
	}
	return nil
}

// open starts listening. port is the port of member n1; 0 selects the default.
func (c *serverController) open(port int) (err error) {
	a := c.app
	if a.opt.ServerConfig == nil || a.opt.Loop == nil {
		return &errdefs.CommandError{Reason: errdefs.NotServing}
	}
	if c.active() && port == 0 {
		return nil
	}
	c.close()
	offer := a.opt.ServerConfig
	if c.lesson() != nil {
		offer = offer.ForLessons
	}
	c.listeners, err = serving.Open(offer, a.session, port, a.opt.Loop.wake)
	return err
}

// openForLesson starts the gRPC listeners for a lesson. If the platform cannot listen on ports, the learner enters
// requests at the prompt instead. For a lesson from an untrusted file, openForLesson first asks the user for consent.
func (c *serverController) openForLesson(l *lessonMode) {
	a := c.app
	if a.opt.ServerConfig == nil || a.opt.Loop == nil {
		return
	}
	l.player.BeforeJump(func(s *session.Session) { c.listeners.Disconnect(s) })
	open := func() { a.notices.report(c.open(0)) }
	if l.player.Lesson().BuiltIn {
		open()
		return
	}
	a.dialogs.Open(&dialog.Confirm{Text: a.look.t("serve.lesson-asks"), Yes: open, GrantsAccess: true})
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
	case c.confirm(call, func() { c.app.exec.run(line) }):
		return true
	case !c.confirmed || call.Command != nil:
		c.app.notices.report(c.listeners.BeforeCommand(call))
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
	a := c.app
	if call.Name == "off" {
		c.close()
		a.notices.info(a.look.t("serve.closed"))
		return
	}
	if err := c.open(call.N); err != nil {
		a.notices.report(err)
		return
	}
	a.leaveHome()
	a.clock.running = true
	a.showText(a.look.t("serve.title"), c.listeners.Welcome(a.look.lang))
}

// confirm asks the user for confirmation if call would invalidate responses already sent to external clients, and
// reports whether it asked. It calls do if the user agrees. If one key press issues several such calls, a single dialog
// confirms them all.
func (c *serverController) confirm(call *command.Call, do func()) bool {
	a := c.app
	if c.confirmed || !c.listeners.WouldDisconnect(call) {
		return false
	}
	earlier := func() {}
	if ask, ok := a.dialogs.Top().(*dialog.Confirm); ok && ask.GrantsAccess {
		earlier = ask.Yes
		a.dialogs.Close()
	}
	text := serving.Confirmation(a.look.lang, a.session, call, c.listeners.Connected())
	a.dialogs.Open(&dialog.Confirm{GrantsAccess: true, Text: text, Yes: func() {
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
	a := c.app
	if !c.active() {
		return
	}
	a.dirty = true
	if l := c.lesson(); l != nil {
		c.serveLesson(l, now)
		return
	}
	restored, err := c.listeners.Serve(a.session, now)
	if a.notices.report(err); restored != 0 {
		a.clock.sync()
		a.exec.responses.pending, a.clock.running = nil, true
		a.notices.info(a.look.t("serve.restored", "n", restored))
	}
}

// serveLesson serves requests from external clients during a lesson. Such a request counts as an action of the learner,
// so if the session was rewound, serveLesson first seeks to the end of the history.
func (c *serverController) serveLesson(l *lessonMode, now time.Time) {
	a := c.app
	if c.listeners.HasLessonRequest() {
		a.clock.endPlayback()
		if a.session.Pos() < a.session.End() {
			a.notices.report(a.session.Seek(a.session.End()))
			a.clock.sync()
		}
		a.notices.clear()
		defer l.runAfterMove()
	}
	_, err := c.listeners.Serve(a.session, now)
	a.notices.report(err)
}

// serveWithin advances the clock by all but 2 ms of the elapsed wall time, submits the queued external requests, and
// returns the unused wall time. The caller advances the clock by that remainder, so a fast request completes within the
// same tick instead of waiting for a coarse operating system timer.
func (c *serverController) serveWithin(wall time.Duration, now time.Time) time.Duration {
	const reserve = 2 * time.Millisecond
	if c.active() && wall > reserve {
		c.app.clock.advance(wall - reserve)
		wall = reserve
	}
	c.serve(now)
	return wall
}

// drawFooter shows the waiting clients or, if there are none, how to connect. During a gRPC lesson,
// lessonMode.drawFooter draws the footer instead.
func (c *serverController) drawFooter(r frame.Rect) frame.Rect {
	a := c.app
	if c.lesson() != nil && !a.web.externalText {
		return r
	}
	return c.listeners.Draw(a.frame, r, &a.look.theme, a.look.lang, a.clock.advancing())
}
