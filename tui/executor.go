package tui

import (
	"slices"
	"strings"

	"etcdscope/cluster/command"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/reply"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/manual"
	"etcdscope/mvcc/auth"
	"etcdscope/tui/twin"
)

// defaultEventBudget limits one command to about a second of work while there is no EventLoop to interrupt it.
const defaultEventBudget = 300_000

// executor runs lines of the command language and shows their results.
type executor struct {
	*runs
	display   *display
	clock     *playClock
	responses *responses

	eventBudget int    // maximum number of events per command; 0 for no limit
	current     string // the running command line if it is interruptible, or ""
	fromKey     bool   // whether a key or a click issued the command

	batch []issued // commands issued by the last key press; undo reverts them together
}

func (x *executor) reset() {
	x.responses.reset()
	x.batch = nil
}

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
	call, err := twin.Parse(x.twinRun, x.session, line)
	switch {
	case err != nil:
		x.reject(line, err)
	case call == nil: // the line is a comment
		x.notices.info(":" + line)
	default:
		for _, c := range x.controllers {
			if c.beforeCommand(line, call) {
				return
			}
		}
		x.execute(line, call)
		for _, c := range x.controllers {
			c.afterCommand()
		}
	}
}

// execute runs a call in the current mode.
func (x *executor) execute(line string, call *command.Call) {
	before := x.unsyncedMembers()
	var result reply.Result
	hit, err := x.session.WithBreakpoints(func() (err error) {
		result, err = x.mode.run(call)
		return err
	})
	defer x.clock.stopAt(hit)
	switch call.Action {
	case command.Step, command.Back, command.TickForward, command.TickBack, command.Next, command.Previous, command.Goto,
		command.RunFor, command.RunUntil, command.SwitchBranch:
		x.clock.pause() // pause so that the user can inspect the new position
	case command.Recreate, command.Load: // the cluster was replaced
		x.reset()
		x.display.deselect()
	}
	x.notices.clear()
	x.clock.sync()
	switch {
	case err != nil && call.Spec.Group == "time":
		x.notices.report(err)
	case err != nil:
		x.reject(line, err)
	case slices.ContainsFunc(x.controllers, func(c controller) bool { return c.showResult(call) }):
	case call.Action == command.Show:
		x.display.show(call.Name)
	case call.Action == command.Help:
		x.print(line, manual.Explain(x.look.lang, call.Name))
	default:
		x.printResult(line, &result, before)
	}
}

// printResult shows the result of a command. If fsync is disabled, unsynced holds the members' states from before the
// command; otherwise unsynced is nil.
func (x *executor) printResult(line string, result *reply.Result, unsynced []*state.MemberView) {
	x.print(line, i18n.Result(x.look.lang, result))
	e := x.session.Event(x.session.Pos())
	if e != nil && e.HasChange(fault.PowerLost) {
		// Unsynced data may survive a power loss because the disk happened to flush it. Tell the user that this is not
		// guaranteed.
		if survivors := explain.UnsyncedSurvivors(unsynced, x.unsyncedMembers()); len(survivors) > 0 {
			x.notices.info(x.look.t("result-more.lucky-disk", "members", i18n.Members(x.look.lang, survivors)))
		}
	}
	x.responses.track(e, x.fromKey)
	x.responses.show()
}

// reject shows the error of a failed command line. Commands execute in the left run of a twin pair, so if the right run
// has the focus, the message states that the error comes from the left run.
func (x *executor) reject(line string, err error) {
	x.notices.report(err)
	if x.fromKey && x.focused() != x.session {
		x.notices.warn(i18n.RejectedInRun(x.look.lang, auth.Redact(line), false) + x.notices.text)
	}
}

// print shows a command's output as a notice if the output fits, and otherwise in a dialog. If there is no output,
// print shows the command line itself.
func (x *executor) print(line, output string) {
	line, output = auth.Redact(line), strings.TrimRight(output, "\n")
	multiline := strings.Contains(output, "\n")
	switch {
	// Do not replace a notice that the command triggered: the notice matters more than one line of output.
	case x.notices.text != "" && !multiline:
		return
	case output == "":
		x.notices.info(":" + line)
	case multiline, !fitsRow(output, x.w):
		x.showText(line, output)
		return
	default:
		x.notices.info(output)
	}
	x.notices.echo = x.fromKey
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
	if err == nil && !a.hasTwin() {
		a.clock.playFrom(from)
	}
	return err
}

// unsyncedMembers returns the members of whichever run (the session or its twin) has fsync disabled, or nil if neither
// has.
func (x *executor) unsyncedMembers() []*state.MemberView {
	if s := x.twinRun.WithoutFsync(x.session); s != nil {
		return slices.Clone(s.View().Members)
	}
	return nil
}
