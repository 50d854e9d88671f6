package tui

import (
	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/serving"
	"etcdscope/tui/theme"
	"etcdscope/tui/twin"
)

// Options configure an App. The zero value starts at the home screen. Otherwise the first of Start, Lesson, Session and
// Sandbox that is set decides what is shown.
type Options struct {
	Start func(a *App) error // opens a session and sets a Driver

	Lesson   *lessons.Lesson
	Step     string // ID of the step at which Lesson starts; empty to resume where the learner stopped
	TakeOver bool   // whether to start free play at the end of Lesson, which must be a demo

	Session *session.Session // closed by the App
	Twin    *twin.Twin       // second run shown next to Session, or nil; closed by the App
	Title   string           // name of Session in the status bar
	Serve   bool             // whether to serve the gRPC API of Session from the start

	Sandbox bool          // whether to start free play with a new cluster
	Config  config.Config // configuration of the sandbox; the home screen uses its seed

	View      string // name of the first view, as in the show command; empty for the cluster view
	Member    uint64 // ID of the member that is selected at first, or 0
	Projector bool   // whether to start in projector mode
	Notice    string // warning to show at the start

	Theme         *theme.Theme        // nil to choose one that suits the terminal
	Env           func(string) string // looks up environment variables; may be nil
	Lang          i18n.Lang
	ReducedMotion bool
	ASCII         bool
	SimpleWording bool // whether to use simplified narration for beginners, as on the web page
	Buttons       bool // whether the frontend shows ScreenText's choices as buttons, in place of the key bar

	Sessions     session.Options // options for every session that the App creates
	Loop         *EventLoop      // the loop that runs the App; nil if the caller drives the App directly
	ProgressPath string          // file for the learner's progress; empty to keep it in memory
	SettingsPath string          // file for the settings; empty to save none
	SiteURL      string          // base URL for share links; empty to share codes instead

	Onboarding    func(a *App) error    // starts the onboarding when it is chosen in the menu
	Presentations func() []Presentation // lists the presentations for the menu; may be nil
	ServerConfig  *serving.Config       // gRPC server settings; nil if the platform cannot listen on ports

	// Record renders a clip and returns the name of the file. It is called on its own goroutine and may be nil.
	Record func(Clip) (file string, err error)
}

// Presentation is a menu entry that opens a session and sets a Driver.
type Presentation struct {
	Title i18n.String
	Open  func(a *App) error
}
