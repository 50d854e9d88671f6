package tui

import (
	"errors"
	"slices"
	"sync"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/etcdctl"
	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/dialog"
	"etcdscope/tui/film"
	"etcdscope/tui/frame"
	"etcdscope/tui/layout"
	"etcdscope/tui/pane"
	"etcdscope/tui/serving"
	"etcdscope/tui/settings"
	"etcdscope/tui/stage"
	"etcdscope/tui/terminal"
	"etcdscope/tui/theme"
	"etcdscope/tui/twin"
)

// Options say how the program starts; the zero value is the home screen.
type Options struct {
	Config        config.Config    // of the sandbox, and of the cluster behind the menu
	Session       *session.Session // open this one instead of the menu; the model closes it
	Twin          *twin.Twin       // that runs beside Session, or nil; the model closes it
	Lesson        *lessons.Lesson  // open this one instead of the menu
	Step          string           // at which Lesson begins; "": where the learner stopped
	TakeOver      bool             // Lesson is a demo that the user has seen: begin with free play at its end
	Sandbox       bool             // begin with free play instead of the menu
	Scene         string           // what the status bar calls the session
	Show          string           // the stage, or the pane that Session begins with; see cue.Screens
	Sessions      session.Options
	Owner         *Owner       // whose Turn the sessions ask; nil: long work makes keys wait
	Theme         *theme.Theme // nil: chosen by the terminal
	Env           func(string) string
	Lang          i18n.Lang
	ReducedMotion bool
	ASCII         bool
	Near          bool                 // the user sits right before the screen, as of a web page
	Buttons       bool                 // the front makes buttons of ScreenText: the picture has no key bar
	ProgressPath  string               // file of the learner's progress; empty keeps it in memory
	SettingsPath  string               // file of what the next start remembers; empty: nothing
	Page          string               // the address of the web pages, to which links lead; "": not known
	Notice        string               // a line to begin with
	Lead          func(m *Model) error // opens something and leads the program through it, instead of the menu
	First         func(m *Model) error // does so with the first minute, when the user chooses it
	Scenes        func() []Scene       // to choose from in the menu; nil: none

	Ports *serving.Offer // how real programs are let in; nil: they cannot be
	Serve bool           // let them into Session from the start

	Film func(Souvenir) (file string, err error) // makes a film and returns its name; it runs beside the program
}

// Scene is something to look at that others lead the program through.
type Scene struct {
	Title i18n.String
	Open  func(m *Model) error
}

// Model is the whole program on screen; everything it shows it asks of a session. One goroutine
// may call it: that of its Owner, or of whoever drives it without one.
type Model struct {
	opt    Options
	w, h   int
	f      *frame.Frame
	dirty  bool
	th     theme.Theme
	lang   i18n.Lang
	scene  string
	s      *session.Session
	lesson *lessons.Player // nil: free play
	names  i18n.Names      // of the clients: those of the lesson, also when the user plays on with its cluster
	breaks string          // the promise that the lesson before was about: it is told before others that are broken
	play   playback
	screen layout.Screen
	wishes
	work

	wordless bool // the front writes the words beside the picture
	narrow   bool // the terminal draws signs too wide: ASCII is drawn instead

	selected   raft.ID // None is the normal state: keys then act on the leader
	pressed    string  // the key that is being carried out
	eased      bool    // the key before was esc, and it closed something
	answered   string  // the key that has just answered a question: once more it does nothing
	message    uint64
	batch      batch
	asked      []api.OpRange // operations of the user that have no answer yet
	violations int
	etcdctl    etcdctl.Screen // what was typed as for etcdctl
	halted     uint64         // the event at which time stopped for a broken promise
	dialogs    dialog.Stack
	prompt     dialog.Prompt
	notice     notice
	refused    error // the last one that was reported
	data       pane.Input
	goalMet    bool
	acted      clock.Time // until when time runs on after an action in a lesson; 0: it does not
	stage      stage.Stage
	seen       stage.Input
	pressedFor uint64    // the event in which a button made the last read or write
	byKey      bool      // a key carries out a command, and the user did not type it
	film       film.Film // how time is shown on the stage
	guide      *Guide    // of a recording, a talk or the first minute; nil: the user alone
	other      besideRun
	door       *serving.Door            // nil: closed
	agreed     bool                     // the user knows that the line changes what programs were told
	course     func() []lessons.Chapter // which takes a moment to read
	progress   *lessons.Progress
}

// wishes are what the program wants of its owner.
type wishes struct {
	ended  bool      // the user has quit
	copied string    // for the clipboard; "": nothing
	keeps  *Souvenir // that shall become a film; nil: none
}

// work is what may take long, and who may end it.
type work struct {
	line     string // that is carried out: esc ends it; "": none
	brief    bool   // time passes: any key ends that until the next picture
	patience int    // events that one line may take; 0: as many as it wants
}

// notice is the one line under the panes that says how the last command went. What it has no room for lies over the
// panes in lines, until the next key.
type notice struct {
	text  string
	lines []string
	bad   bool
	echo  bool // it only repeats what was asked for, which the stage shows
}

// New builds the program. It fails only when the first session cannot be made.
func New(o Options) (*Model, error) {
	if o.Env == nil {
		o.Env = func(string) string { return "" }
	}
	m := &Model{
		opt: o, f: frame.New(0, 0), dirty: true, lang: o.Lang, screen: layout.New(),
		progress: settings.LoadProgress(o.ProgressPath), course: sync.OnceValue(lessons.Course),
		work: work{patience: patience},
	}
	if o.Theme != nil {
		m.setTheme(*o.Theme)
	} else {
		m.setTheme(theme.Choose(o.Env, terminal.Profile(o.Env), true))
	}
	var err error
	switch {
	case o.Lead != nil:
		err = o.Lead(m)
	case o.Lesson != nil:
		if err = m.startLesson(o.Lesson, o.Step); err == nil && o.TakeOver {
			m.playOn()
		}
	case o.Session != nil:
		m.attach(o.Session, o.Scene)
		if o.Buttons && slices.ContainsFunc(o.Session.View().Ops, lessons.IsSeat) { // a reload, or a link: no run keeps names
			m.names = lessons.Guests(nil)
		}
		m.screen.Show(o.Show)
		if o.Twin != nil {
			m.putBeside(o.Twin)
		}
		if m.play.running = o.Serve; o.Serve {
			err = m.openDoor(0)
		}
	case o.Sandbox:
		err = m.openSandbox()
	default:
		err = m.Menu()
	}
	if err != nil {
		return nil, errors.Join(err, m.Close())
	}
	if o.Notice != "" {
		m.warn(o.Notice)
	}
	return m, nil
}

// Close releases the session.
func (m *Model) Close() error {
	m.endFilm()
	m.closeDoor()
	err := m.endTwin()
	if m.lesson != nil {
		err = errors.Join(err, m.lesson.Close())
		m.lesson, m.s = nil, nil
		return err
	}
	if m.s == nil {
		return err
	}
	err = errors.Join(err, m.s.Close())
	m.s = nil
	return err
}

// patience is how many events one typed line may take where nobody could end it: about a second's work.
const patience = 300_000

// End ends the program.
func (m *Model) End() { m.ended = true }

// Ended says whether the user has quit.
func (m *Model) Ended() bool { return m.ended }

// attach shows a session.
func (m *Model) attach(s *session.Session, scene string) {
	s.SetEventBudget(m.patience)
	m.s, m.scene, m.stage, m.names, m.pressedFor = s, scene, stage.Stage{}, nil, 0
	m.play, m.acted, m.breaks = playback{shown: s.Now()}, 0, ""
	m.screen.Begin(false)
	m.message, m.selected = 0, raft.None
	m.violations = len(s.Violations())
	m.batch, m.asked = nil, nil
	m.dialogs, m.notice, m.dirty = nil, notice{}, true
}

// leave closes what is shown before something else takes its place.
func (m *Model) leave() {
	m.report(m.Close())
	m.goalMet = false
}

// say shows a line; warn shows one that is about something that did not work.
func (m *Model) say(text string) { m.notice, m.dirty = notice{text: text}, true }

// fits says whether a line has room under the panes.
func (m *Model) fits(line string) bool { return frame.Width(frame.Safe(line)) <= m.w-2 }

func (m *Model) warn(text string) { m.notice, m.dirty = notice{text: text, bad: true}, true }

// report shows an error, if there is one.
func (m *Model) report(err error) {
	if err == nil {
		return
	}
	m.refused = err
	if errors.Is(err, errdefs.NoActivity) {
		m.warn(m.word("notice.nothing-happens"))
		return
	}
	m.warn(i18n.Error(m.lang, err))
}

// word is an entry of the book, with its arguments.
func (m *Model) word(key string, args ...any) string { return m.text(i18n.Text(key), args...) }

// text is a pair in the language of the screen. Where that is English, signs may be all ASCII.
func (m *Model) text(p i18n.String, args ...any) string {
	l := m.lang
	if m.ASCII() && (l == i18n.English || p[i18n.English] == p[i18n.Chinese]) {
		p[l] = i18n.ASCII(p[l])
	}
	return p.With(l, args...)
}
