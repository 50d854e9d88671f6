package tui

import (
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/invariant"
	"etcdscope/cluster/reply"
	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/playback"
	"etcdscope/tui/screentext"
)

// freePlay is the sandbox mode, in which all commands are allowed.
type freePlay struct {
	noHooks
	*runs
	clock *playClock
	keys  *keyMap

	// These fields are set only if free play continues with the cluster of a demo.
	names     i18n.Names // client names; if set, the put key books seats as in the demo
	invariant string     // name of the invariant that the demo was about
}

func newFreePlay(a *App) *freePlay { return &freePlay{runs: a.runs, clock: &a.clock, keys: &a.keys} }

// startSandbox starts free play with a new cluster.
func startSandbox(a *App) error {
	s, err := session.New(a.opt.Config, a.opt.Sessions)
	if err != nil {
		return err
	}
	a.attach(s, a.look.t("menu.sandbox-title"), newFreePlay(a))
	a.display.restoreView()
	a.clock.resume()
	return nil
}

// resumeFreePlay starts free play with Options.Session.
func resumeFreePlay(a *App) error {
	o, p := &a.opt, newFreePlay(a)
	if o.Buttons && slices.ContainsFunc(o.Session.View().Ops, lessons.IsSeat) { // client names are not saved in sessions
		p.names = lessons.ClientNames(nil)
	}
	a.attach(o.Session, o.Title, p)
	a.display.restoreView()
	if o.Twin != nil {
		a.twin.set(o.Twin)
	}
	if a.clock.runIf(o.Serve); o.Serve {
		return a.server.open(0)
	}
	return nil
}

// Open closes the current session and shows s, paused, in the cluster view. The App takes ownership of s.
func (a *App) Open(s *session.Session, title string) {
	a.attach(s, title, newFreePlay(a))
	a.prompt.Open = false
}

func (p *freePlay) run(call *command.Call) (reply.Result, error) { return p.session.Run(call) }

func (p *freePlay) runTo(t clock.Time) (bool, error) {
	return p.session.RunTo(t, playback.MaxEventsPerFrame)
}

func (p *freePlay) close() error             { return p.session.Close() }
func (p *freePlay) unsaved() bool            { return p.session.Unsaved() }
func (p *freePlay) traits() traits           { return traits{} }
func (p *freePlay) blocksTime() string       { return "" }
func (p *freePlay) undoChoice() bool         { return false }
func (p *freePlay) runAfterMove()            {}
func (p *freePlay) leaveHome()               {}
func (p *freePlay) texts() []string          { return nil }
func (p *freePlay) page() screentext.Page    { return screentext.Page{} }
func (p *freePlay) lessonTitle() string      { return "" }
func (p *freePlay) bindings() []binding      { return nil }
func (p *freePlay) interceptKey(string) bool { return false }
func (p *freePlay) keyBar() []string         { return freePlayBar }
func (p *freePlay) locked() string           { return "" }
func (p *freePlay) hidesView(string) bool    { return false }
func (p *freePlay) clientNames() i18n.Names  { return p.names }

func (p *freePlay) nextPut(selected raft.ID) (string, raft.ID) {
	v, via := p.session.View(), lessons.PutTarget(nil, p.focused().View(), selected)
	if p.names != nil {
		return lessons.NextBooking(p.names, v, via), via
	}
	return lessons.NextPut(nil, v, via), via
}

// featured returns the violation of the demo's invariant if there is one, and otherwise the first violation.
func (p *freePlay) featured(all []session.Violation) session.Violation {
	if len(all) == 0 {
		return session.Violation{}
	}
	return all[max(0, slices.IndexFunc(all, func(v session.Violation) bool { return v.Name == p.invariant }))]
}

// featureLatest makes a violation in the latest event the featured one.
func (p *freePlay) featureLatest() {
	if all := p.session.Violations(); len(all) > 0 && all[len(all)-1].Event == p.session.Pos() {
		p.invariant = all[len(all)-1].Name
	}
}

// pausesFor implements mode. Free play pauses at the first invariant violation and at the first loss of an acknowledged
// write. Later violations do not pause the simulation, so that a user who disabled a rule can watch the consequences.
func (p *freePlay) pausesFor(earlier, added []session.Violation) bool {
	lost := func(v session.Violation) bool { return v.Kind == invariant.AckedWriteLost }
	return len(earlier) == 0 || slices.ContainsFunc(added, lost) && !slices.ContainsFunc(earlier, lost)
}

// drawFooter names the violated invariant in a footer, so that the violation stays visible after the banner has moved
// on to later events.
func (p *freePlay) drawFooter(r frame.Rect) frame.Rect {
	all := p.session.Violations()
	shown, _ := p.clock.shownSession() // during playback it lags behind the session
	if i := slices.IndexFunc(all, func(v session.Violation) bool { return v.Event > shown.Pos() }); i >= 0 {
		all = all[:i]
	}
	if len(all) == 0 || p.hasTwin() || p.externalText || p.driver.captioned() || p.explanation() != nil {
		return r
	}
	text := string(p.look.theme.Glyph.No) + p.look.t("screen.violated") + i18n.Invariant(p.look.lang, p.featured(all).Name)
	if p.clock.pausedAt == p.session.Pos() && !p.clock.animating() {
		text += p.look.t("screen.time-stopped")
	}
	rest, rows := drawStrip(p.frame, r, p.look.theme.Colors.Fault.Soft, text+p.look.t("screen.see-how"))
	if p.dialogs.Top() == nil && !p.prompt.Open {
		screentext.AddKeyRegion(p.frame, rows, p.keys.named("broken").keys[0])
	}
	return rest
}
