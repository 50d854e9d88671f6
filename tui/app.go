package tui

import (
	"errors"
	"sync"

	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/settings"
)

// App is the interactive program. It is not safe for concurrent use: its methods must be called from one goroutine,
// normally the one that runs the EventLoop.
type App struct {
	*runs

	// Each component refers only to components that are listed before it.
	display         display
	responses       responses
	clock           playClock
	composer        composer
	exec            executor
	server          serverController
	twin            twinController
	faults          faults
	lab             faultLab
	messages        messages
	requests        requests
	stepper         stepper
	history         history
	glossary        glossaryLookup
	breakpoints     breakpointMenu
	finder          finder
	counterexamples counterexamples
	keys            keyMap
	keyBar          keyBar
	reader          lineReader
	explainer       explainer
	web             webController

	menu      menu
	escClosed bool // whether the previous key was an esc that closed a dialog or overlay
}

// New returns an App configured by o. It returns an error if the first session cannot be opened.
func New(o Options) (*App, error) {
	if o.Env == nil {
		o.Env = func(string) string { return "" }
	}
	a := &App{runs: &runs{ui: &ui{opt: o, frame: frame.New(0, 0), dirty: true, look: newAppearance(&o)}}}
	a.connect()
	a.menu = menu{app: a, course: sync.OnceValue(lessons.Course), progress: settings.LoadProgress(o.ProgressPath)}
	a.setMode(newFreePlay(a))
	if err := a.start(); err != nil {
		return nil, errors.Join(err, a.Close())
	}
	if o.View != "" {
		a.display.show(o.View)
	}
	if o.Member != 0 {
		a.display.selectMember(raft.ID(o.Member))
	}
	if o.Notice != "" {
		a.notices.warn(o.Notice)
	}
	return a, nil
}

// connect gives each component the others that it uses.
func (a *App) connect() {
	r, d, c, x := a.runs, &a.display, &a.clock, &a.exec
	a.notices.look, a.redraw = &a.look, a.draw
	a.display = display{runs: r, main: newPanel(), projector: a.opt.Projector}
	a.responses = responses{runs: r}
	a.clock = playClock{runs: r, display: d, responses: &a.responses}
	a.composer = composer{runs: r, display: d, clock: c}
	a.exec = executor{runs: r, display: d, clock: c, responses: &a.responses, eventBudget: defaultEventBudget}
	a.server = serverController{runs: r, clock: c, exec: x, responses: &a.responses}
	a.twin = twinController{runs: r, display: d, clock: c, composer: &a.composer}
	a.faults = faults{runs: r, display: d, exec: x}
	a.lab = faultLab{runs: r, display: d, clock: c, exec: x, faults: &a.faults}
	a.messages = messages{runs: r, display: d, exec: x}
	a.requests = requests{runs: r, display: d, exec: x}
	a.stepper = stepper{runs: r, clock: c, composer: &a.composer, exec: x}
	a.history = history{runs: r, display: d, exec: x, faults: &a.faults, server: &a.server}
	a.glossary = glossaryLookup{runs: r, display: d}
	a.breakpoints = breakpointMenu{runs: r, clock: c, exec: x}
	a.finder = finder{runs: r, display: d, clock: c, exec: x}
	a.counterexamples = counterexamples{runs: r, clock: c, exec: x, open: a.Open}
	a.keys = keyMap{runs: r, clock: c, exec: x, faults: &a.faults}
	a.keyBar = keyBar{runs: r, display: d, clock: c, faults: &a.faults, keys: &a.keys}
	a.reader = lineReader{runs: r, display: d, exec: x, keys: &a.keys}
	a.explainer = explainer{
		runs: r, display: d, clock: c, composer: &a.composer, exec: x, responses: &a.responses, keys: &a.keys,
		forwardKey: a.Key,
	}
	a.web = webController{
		runs: r, display: d, clock: c, composer: &a.composer, exec: x, responses: &a.responses, faults: &a.faults,
		keyBar: &a.keyBar, explainer: &a.explainer, openMenu: a.menu.open,
	}
}

func (a *App) start() error {
	switch o := &a.opt; {
	case o.Start != nil:
		return o.Start(a)
	case o.Lesson != nil:
		l, err := startLesson(a, o.Lesson, o.Step)
		if err == nil && o.TakeOver {
			l.takeOver()
		}
		return err
	case o.Session != nil:
		return resumeFreePlay(a)
	case o.Sandbox:
		return startSandbox(a)
	}
	return a.ShowHome()
}

// attach closes the current session and shows s, paused, under the control of m.
func (a *App) attach(s *session.Session, title string, m mode) {
	err := a.Close()
	s.SetEventBudget(a.exec.eventBudget)
	a.session, a.title = s, title
	a.setMode(m)
	a.clock.reset()
	a.display.reset()
	a.exec.reset()
	a.dialogs, a.dirty = nil, true
	a.notices.clear()
	a.notices.report(err)
}

func (a *App) setMode(m mode) {
	a.mode = m
	// The driver's caption overrides the banner text of the controllers before it, and an explanation overrides both.
	a.controllers = []controller{
		&a.breakpoints, &a.finder, &a.counterexamples,
		&a.faults, &a.history, &a.requests, &a.glossary, &a.server, m, &a.twin, &a.driver, &a.explainer,
		&a.lab,
	}
	a.keys.bind(m.bindings(), a.twin.bindings(a.escape), globalBindings(a))
}

// Close closes the session and releases the App's other resources.
func (a *App) Close() error {
	a.background.cancel()
	a.clock.endPlayback()
	a.display.saveView()
	a.server.close()
	err := a.twin.close()
	if a.session != nil {
		err = errors.Join(err, a.mode.close())
		a.session = nil
	}
	return err
}

// Quit asks the EventLoop to stop.
func (a *App) Quit() { a.effects.quit = true }

// Done reports whether the user has quit.
func (a *App) Done() bool { return a.effects.quit }

// Session returns the session that is shown.
func (a *App) Session() *session.Session { return a.session }

// ShowError shows err to the user. A nil error is ignored.
func (a *App) ShowError(err error) {
	a.notices.report(err)
	a.dirty = true
}

// UserSession returns the session if the user is in free play, and nil in every other mode.
func (a *App) UserSession() *session.Session {
	if !a.inFreePlay() {
		return nil
	}
	return a.session
}

// SaveSetting applies change to the settings file.
func (a *App) SaveSetting(change func(s *settings.Settings)) { a.saveSetting(change) }
