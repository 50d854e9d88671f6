package tui

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/reply"
	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/screen"
	"etcdscope/tui/screentext"
)

// controller is a set of hooks that implements one mode or optional feature of the App. The App calls each hook on all
// controllers, in the order of runs.controllers. An implementation embeds noHooks and overrides the hooks it needs.
type controller interface {
	// beforeCommand is called before a parsed command runs. It reports whether the controller handled the command.
	beforeCommand(line string, call *command.Call) bool

	// showResult is called after a command has succeeded. It reports whether the controller presented the result.
	showResult(call *command.Call) bool

	// afterCommand is called after a command that no controller handled.
	afterCommand()

	// afterMove is called whenever the session's position has changed.
	afterMove()

	// decorate modifies the screen's input before the screen is drawn.
	decorate(in *screen.Input)

	// drawFooter draws into the last rows of r and returns the remaining space.
	drawFooter(r frame.Rect) frame.Rect
}

// noHooks implements controller by doing nothing.
type noHooks struct{}

func (noHooks) beforeCommand(string, *command.Call) bool { return false }
func (noHooks) showResult(*command.Call) bool            { return false }
func (noHooks) afterCommand()                            {}
func (noHooks) afterMove()                               {}
func (noHooks) decorate(*screen.Input)                   {}
func (noHooks) drawFooter(r frame.Rect) frame.Rect       { return r }

// mode is the controller that owns the session: free play, the home screen or a lesson. The App runs commands and
// advances time only through the current mode.
type mode interface {
	controller

	run(call *command.Call) (reply.Result, error)
	runTo(t clock.Time) (reached bool, err error)
	close() error

	traits() traits

	// unsaved reports whether closing the session would lose the user's work.
	unsaved() bool

	// bindings returns the mode's own keys, which take precedence over the global ones.
	bindings() []binding

	// interceptKey receives a key before the view does, and reports whether the mode handled the key.
	interceptKey(key string) bool

	// keyBar returns the names of the bindings that the key bar may offer now, in display order.
	keyBar() []string

	// locked returns the reason why keys that change or explain the cluster are disabled, or "" if they are enabled.
	locked() string

	// hidesView reports whether the named view is hidden because it would reveal the answer to a question.
	hidesView(name string) bool

	// clientNames returns the display names of the clients, or nil for the default names.
	clientNames() i18n.Names

	// nextPut returns the command line for the put key and the member that will receive the request.
	nextPut(selected raft.ID) (line string, via raft.ID)

	// featured selects, from all invariant violations of the run, the one to report in the banner. It returns the zero
	// value if there is none.
	featured(all []session.Violation) session.Violation

	// pausesFor reports whether the simulation should pause because of newly detected invariant violations (added).
	// earlier holds the violations that were already known.
	pausesFor(earlier, added []session.Violation) bool

	// blocksTime returns the reason why the "next" key may not advance time, or "".
	blocksTime() string

	// undoChoice reverts a step that the mode took for the user, and reports whether there was one.
	undoChoice() bool

	// runAfterMove is called after an external client has acted on the user's behalf.
	runAfterMove()

	// leaveHome switches from the home screen to free play with the same cluster. It does nothing in other modes.
	leaveHome()

	// texts returns the mode's own texts on the screen, in which the glossary looks for terms.
	texts() []string

	// page returns the text and choices of a guided mode, for the web page and screen readers.
	page() screentext.Page

	// lessonTitle returns the title of a guided mode, without the step.
	lessonTitle() string
}

// traits are the properties in which a mode differs from free play.
type traits struct {
	player *lessons.Player // the lesson or demo being played, or nil

	home       bool // the menu is part of the screen, and the cluster is only a backdrop
	guided     bool // the mode has its own text and counts the user's commands
	servesGRPC bool // the user acts through etcdctl in another terminal
}
