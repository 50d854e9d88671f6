package tui

import (
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command"
	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/reply"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/manual"
	"etcdscope/mvcc/auth"
	"etcdscope/tui/twin"
	"etcdscope/tui/view"
)

// defaultEventBudget limits one command to about a second of work while there is no EventLoop to interrupt it.
const defaultEventBudget = 300_000

// executor runs lines of the command language and shows their results.
type executor struct {
	app         *App
	eventBudget int    // maximum number of events per command; 0 for no limit
	current     string // the running command line if it is interruptible, or ""
	fromKey     bool   // whether a key or a click issued the command

	responses responses
	batch     []issued // commands issued by the last key press; undo reverts them together
}

func (x *executor) reset() { x.responses, x.batch = responses{}, nil }

// byKey calls f and marks the commands that f runs as issued by a key rather than typed.
func (x *executor) byKey(f func()) {
	defer func(before bool) { x.fromKey = before }(x.fromKey)
	x.fromKey = true
	f()
}

// run executes a command line, allowing the user to interrupt it.
func (x *executor) run(line string) {
	x.current = line
	x.dispatch(line)
	x.current = ""
}

// dispatch parses a command line and passes it to a controller or to the current mode.
func (x *executor) dispatch(line string) {
	a := x.app
	call, err := twin.Parse(a.twin.run, a.session, line)
	switch {
	case err != nil:
		x.reject(line, err)
	case call == nil: // the line is a comment
		a.notices.info(":" + line)
	case call.Action == command.Help && call.Spec.Name != "help": // "rule" without arguments
		faults{a}.openRules()
	case call.Action == command.Share && a.opt.SiteURL != "":
		history{a}.share()
	case call.Action == command.Follow:
		x.follow(call)
	default:
		for _, c := range a.controllers() {
			if c.beforeCommand(line, call) {
				return
			}
		}
		x.execute(line, call)
		for _, c := range a.controllers() {
			c.afterCommand()
		}
	}
}

// execute runs a call in the current mode.
func (x *executor) execute(line string, call *command.Call) {
	a := x.app
	before := faults{a}.unsyncedMembers()
	result, err := a.mode.run(call)
	switch call.Action {
	case command.Step, command.Back, command.TickForward, command.TickBack, command.Next, command.Previous, command.Goto,
		command.RunFor, command.RunUntil, command.SwitchBranch:
		a.clock.running = false // pause so that the user can inspect the new position
	case command.Recreate, command.Load: // the cluster was replaced
		x.reset()
		a.display.deselect()
		a.clock.breakpoint = nil
	}
	a.notices.clear()
	a.clock.sync()
	switch {
	case err != nil && call.Spec.Group == "time":
		a.notices.report(err)
	case err != nil:
		x.reject(line, err)
	case call.Action == command.Glossary:
		glossaryLookup{a}.define(call.Name)
	case call.Action == command.Requests:
		a.display.jump(cue.Clients, a.explainer.notableRequest())
	case call.Action == command.Show:
		a.display.show(call.Name)
	case call.Action == command.Help:
		x.print(line, manual.Explain(a.look.lang, call.Name))
	default:
		x.printResult(line, &result, before)
	}
}

// printResult shows the result of a command. If fsync is disabled, unsynced holds the members' states from before the
// command; otherwise unsynced is nil.
func (x *executor) printResult(line string, result *reply.Result, unsynced []*state.MemberView) {
	a := x.app
	x.print(line, i18n.Result(a.look.lang, result))
	e := a.session.Event(a.session.Pos())
	if e != nil && e.HasChange(fault.PowerLost) {
		// Unsynced data may survive a power loss because the disk happened to flush it. Tell the user that this is not
		// guaranteed.
		if survivors := explain.UnsyncedSurvivors(unsynced, faults{a}.unsyncedMembers()); len(survivors) > 0 {
			a.notices.info(a.look.t("result-more.lucky-disk", "members", i18n.Members(a.look.lang, survivors)))
		}
	}
	if asked := x.responses.etcdctl.Track(e); asked != (api.OpRange{}) && !(x.fromKey && a.web.trackRequest()) {
		x.responses.await(asked, x.fromKey)
	}
	x.showResponses()
}

func (x *executor) showResponses() { x.responses.show(x.app.session.View(), &x.app.notices, x.app.w) }

// reject shows the error of a failed command line. Commands execute in the left run of a twin pair, so if the right run
// has the focus, the message states that the error comes from the left run.
func (x *executor) reject(line string, err error) {
	a := x.app
	a.notices.report(err)
	if x.fromKey && a.twin.focused() != a.session {
		a.notices.warn(i18n.RejectedInRun(a.look.lang, auth.Redact(line), false) + a.notices.text)
	}
}

// follow shows the critical path of a request in the clients view. In a twin run it looks the request up in the run
// that has the focus, because the other run may not have that request.
func (x *executor) follow(call *command.Call) {
	a := x.app
	s := a.twin.focused()
	result, err := s.Run(call)
	a.notices.clear()
	if err != nil {
		a.notices.report(err)
		return
	}
	a.display.jump(cue.Clients, requestSelection(s.View().FindOp(result.Text)))
}

func requestSelection(op *api.Op) view.Selection {
	if op == nil {
		return view.Selection{}
	}
	return view.Selection{Kind: view.Request, Op: op.ID}
}

// print shows a command's output as a notice if the output fits, and otherwise in a dialog. If there is no output,
// print shows the command line itself.
func (x *executor) print(line, output string) {
	a := x.app
	line, output = auth.Redact(line), strings.TrimRight(output, "\n")
	multiline := strings.Contains(output, "\n")
	switch {
	// Do not replace a notice that the command triggered: the notice matters more than one line of output.
	case a.notices.text != "" && !multiline:
		return
	case output == "":
		a.notices.info(":" + line)
	case multiline, !fitsRow(output, a.w):
		a.showText(line, output)
		return
	default:
		a.notices.info(output)
	}
	a.notices.echo = x.fromKey
}

// Execute executes a command line with no limit on the number of simulated events, and returns any error instead of
// showing it. If the command opens a dialog, the dialog stays open until the next call.
func (a *App) Execute(line string) error {
	a.dialogs, a.notices.lastErr, a.dirty = nil, nil, true
	a.session.SetEventBudget(0)
	a.exec.dispatch(line)
	a.session.SetEventBudget(a.exec.eventBudget)
	a.notices.clear()
	return a.notices.lastErr
}

// ExecuteAndPlay executes a command line like Execute, and then plays back the events that the command caused as an
// animation. Twin runs have no playback.
func (a *App) ExecuteAndPlay(line string) error {
	from := a.session.Pos()
	err := a.Execute(line)
	if err == nil && !a.twin.active() {
		a.clock.playFrom(from)
	}
	return err
}
