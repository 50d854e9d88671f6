package tui

import (
	"errors"
	"sync"

	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/raft"
	"etcdscope/tui/dialog"
	"etcdscope/tui/frame"
	"etcdscope/tui/settings"
)

// App is the interactive program. It is not safe for concurrent use: its methods must be called from one goroutine,
// normally the one that runs the EventLoop.
type App struct {
	opt     Options
	session *session.Session
	title   string

	look      appearance
	notices   notices
	dialogs   dialog.Stack
	prompt    prompt
	display   display
	clock     playClock
	exec      executor
	keys      keyMap
	explainer explainer
	menu      menu

	mode   mode
	twin   twinController
	server serverController
	driver driverController
	web    webController

	frame *frame.Frame
	w, h  int
	dirty bool // whether frame is out of date

	escClosed bool // whether the previous key was an esc that closed a dialog or overlay
	effects   effects
}

// effects holds the side effects that an App asks its EventLoop to perform.
type effects struct {
	quit      bool
	clipboard string // text to copy, or ""
	clip      *Clip  // clip to record, or nil
}

// New returns an App configured by o. It returns an error if the first session cannot be opened.
func New(o Options) (*App, error) {
	if o.Env == nil {
		o.Env = func(string) string { return "" }
	}
	a := &App{opt: o, frame: frame.New(0, 0), dirty: true, look: newAppearance(&o)}
	a.notices.look = &a.look
	a.prompt.app, a.clock.app, a.explainer.app = a, a, a
	a.twin.app, a.server.app, a.driver.app, a.web.app = a, a, a, a
	a.display = display{app: a, main: newPanel(), projector: o.Projector}
	a.exec = executor{app: a, eventBudget: defaultEventBudget}
	a.menu = menu{app: a, course: sync.OnceValue(lessons.Course), progress: settings.LoadProgress(o.ProgressPath)}
	a.setMode(&freePlay{app: a})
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
	a.web.request = 0
	a.dialogs, a.dirty = nil, true
	a.notices.clear()
	a.notices.report(err)
}

func (a *App) setMode(m mode) {
	a.mode = m
	a.keys.bind(m.bindings(), a.twin.bindings(), globalBindings(a))
}

// Close closes the session and releases the App's other resources.
func (a *App) Close() error {
	a.clock.endPlayback()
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

// confirmQuit quits, asking for confirmation first if unsaved commands would be lost.
func (a *App) confirmQuit() {
	if _, asking := a.dialogs.Top().(*dialog.Confirm); asking || !a.mode.unsaved() {
		a.Quit()
		return
	}
	a.prompt.Open = false
	a.dialogs.Open(&dialog.Confirm{Text: a.look.t("notice.quit-unsaved"), Yes: a.Quit})
}

// confirmLeave calls leave, a function that closes the current session. If the session has unsaved commands,
// confirmLeave first asks the user for confirmation.
func (a *App) confirmLeave(leave func()) {
	if !a.mode.unsaved() {
		leave()
		return
	}
	a.dialogs.Open(&dialog.Confirm{Text: a.look.t("notice.leave-unsaved"), Yes: leave})
}

func (a *App) showText(title, body string) { a.dialogs.Open(&dialog.Text{Title: title, Body: body}) }

// dialogHost returns the callbacks for dialogs that open further dialogs.
func (a *App) dialogHost() dialog.Host {
	return dialog.Host{
		Open: a.dialogs.Open, Close: a.dialogs.Close, Notify: a.notices.info, Message: a.look.t, Appearance: a.Appearance,
	}
}

// Session returns the session that is shown.
func (a *App) Session() *session.Session { return a.session }

// UserSession returns the session if the user is in free play, and nil in every other mode.
func (a *App) UserSession() *session.Session {
	if _, ok := a.mode.(*freePlay); !ok || a.driver.active() {
		return nil
	}
	return a.session
}

// ShowError shows err to the user. A nil error is ignored.
func (a *App) ShowError(err error) {
	a.notices.report(err)
	a.dirty = true
}

// SaveSetting applies change to the settings file.
func (a *App) SaveSetting(change func(s *settings.Settings)) {
	s := settings.LoadSettings(a.opt.SettingsPath)
	change(&s)
	a.notices.report(settings.SaveSettings(a.opt.SettingsPath, s))
}
