package plain

import (
	"errors"
	"strconv"
	"strings"

	"etcdscope/cluster/command"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/reply"
	"etcdscope/cluster/suggest"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/manual"
	"etcdscope/mvcc/auth"
	"etcdscope/tui/twin"
)

// command executes a line of the command language, prints the result and suggests what to type next.
func (t *repl) command(line string) {
	// Advice tells the user how to advance time, which is unnecessary in a session that runs in real time.
	if t.execute(line) && t.live() == nil {
		t.advise()
	}
}

// execute executes a line of the command language and prints the result. It reports whether the caller should then
// suggest what to type next.
func (t *repl) execute(line string) bool {
	line = t.s.ConcealLine(line)
	call, err := twin.Parse(t.twin, t.s, line)
	if err != nil || call == nil {
		t.printError(suggestWord(line, err))
		return false
	}
	if call.Action == command.Twin && t.lesson == nil {
		t.execTwin(call)
		return false
	}
	if call.Action == command.Help && call.Spec.Name == "rule" {
		t.rules()
		return false
	}
	if t.search(call) || !t.confirmed(call) {
		return false
	}
	defer t.reportRestore()
	t.spoke, t.ends, t.warned, t.sent = false, false, false, false
	before, was := t.membersWithoutFsync(), t.describeCurrent()
	hit, err := t.runAndReport(call)
	for n := 0; n < quietStops && t.quiet(call, was) && err == nil && !hit; n++ {
		hit, err = t.runAndReport(call)
	}
	t.trackRequests()
	if err == nil {
		err = t.shell()
	}
	t.printResponses()
	switch {
	case errors.Is(err, errdefs.NoActivity) && t.lesson != nil && !t.lesson.View().GoalMet:
		t.say("plain.no-news")
	case errors.Is(err, errdefs.NoActivity):
		t.say("plain.nothing-happens")
	case err != nil:
		t.printError(err)
	case !t.spoke:
		t.reportQuiet(call)
	}
	t.followTwin()
	t.reportDeviation()
	if t.commandEvent(call).HasChange(fault.PowerLost) {
		t.reportSurvivingData(before)
	}
	t.afterMove()
	if call.Command != nil {
		t.afterRequest()
	}
	return true
}

// quietStops is the maximum number of uneventful stops that next and prev skip.
const quietStops = 12

// quiet reports whether the next or prev command c stopped at a position with nothing new to report. The parameter was
// holds the description of the previous position. quiet is always false in a lesson.
func (t *repl) quiet(c *command.Call, was string) bool {
	switch {
	case t.lesson != nil:
		return false
	case c.Action == command.Previous:
		return t.s.Pos() > 0 && t.describeCurrent() == was
	}
	return c.Action == command.Next && !t.ends
}

// describeCurrent describes the situation after the current event.
func (t *repl) describeCurrent() string {
	m := explain.SituationAfterEvent(t.instant())
	return t.situationText(&m)
}

// runAndReport runs call and narrates its effects. It reports whether the run stopped at a breakpoint.
func (t *repl) runAndReport(call *command.Call) (stopped bool, err error) {
	before, result := t.s.Pos(), reply.Result{}
	hit, err := t.s.WithBreakpoints(func() (err error) {
		result, err = t.run(call)
		return err
	})
	switch {
	case !movesForward(call) || t.s.Pos() < before:
		if t.s.Event(t.s.Pos()) != t.last {
			t.resetNarration()
		}
	case t.detail < event.LevelSummary:
		t.protocol(before)
	default:
		t.narrate(before)
	}
	switch {
	case err != nil:
	case hit != nil:
		t.sentence(i18n.Result(t.lang(), hit.Hit()) + t.text("word.full-stop"))
		t.spoke = true
	case call.Action == command.Follow:
		t.printLines(RequestPath(t.lang(), t.s, result.Text))
	case call.Action == command.Requests:
		t.printLines(Requests(t.lang(), t.s))
	default:
		if out := t.brief(call, &result); out != "" {
			t.print(out)
		}
	}
	return hit != nil, err
}

// run passes call to the lesson, if there is one, or else to the session.
func (t *repl) run(call *command.Call) (reply.Result, error) {
	if t.lesson == nil {
		return t.s.Run(call)
	}
	result, err := t.lesson.Run(call)
	t.s = t.lesson.Session()
	if err == nil && call.Command != nil {
		t.notePrinted()
		err = t.outcome()
	}
	return result, err
}

// brief returns the part of a command's result that the narration does not already cover.
func (t *repl) brief(call *command.Call, result *reply.Result) string {
	out := i18n.Result(t.lang(), result)
	switch {
	case call.Action == command.Help:
		out = manual.Explain(t.lang(), call.Name)
	case !call.Message.Empty():
		out = call.Message.In(t.opt.Lang)
	case call.Command != nil || out == "":
		return ""
	case t.detail < event.LevelSummary:
	case result.Code == reply.Undone:
		return t.text("plain.taken-back") + result.Text + t.text("word.full-stop")
	case result.Code == reply.Moved:
		return ""
	case result.Code == reply.Interrupted, result.Code == reply.ConditionNotMet:
		return i18n.ResultSummary(t.lang(), result) + t.text("word.full-stop")
	}
	t.spoke = true
	return out
}

// movesForward reports whether c can advance from the current position, so that the events in between can be narrated.
func movesForward(c *command.Call) bool {
	switch c.Action {
	case command.None, command.Step, command.TickForward, command.Next, command.RunFor, command.RunUntil, command.Goto:
		return true
	}
	return false
}

// commandEvent returns the event of call, or an empty event if call did not act on the cluster.
func (t *repl) commandEvent(call *command.Call) *event.Event {
	all := t.s.CommandEvents()
	if call.Command == nil || len(all) == 0 {
		return &event.Event{}
	}
	return all[len(all)-1]
}

// reportQuiet responds to a command that produced no narration. It prints the command's effect, the current state, or
// that nothing has changed.
func (t *repl) reportQuiet(call *command.Call) {
	sc, e, changes := t.instant(), t.s.Event(t.s.Pos()), t.commandEvent(call).Changes
	m := t.reader.SteadyState(sc)
	switch {
	case call.IsCue():
		t.say("plain.ok", "text", call.Text)
	case call.Action == command.Previous:
		if m = explain.SituationAfterEvent(sc); t.s.Pos() == 0 {
			t.say("plain.beginning")
		}
		text := t.situationText(&m)
		if m.Kind == explain.UserCommand { // the banner text abbreviates the command
			text = i18n.Event(t.lang(), e) + t.text("word.full-stop")
		}
		t.announce(text, &m)
	case len(changes) == 1 && changes[0].Rule != "":
		t.rule(changes[0].Rule)
	case call.Command != nil && e.Op != 0:
		if m = explain.SituationAfterEvent(sc); m.Kind != explain.WriteRequested {
			if t.sent = t.lesson == nil; t.sent { // lessons advance time automatically
				t.say("plain.request-sent-next")
			} else {
				t.say("plain.request-sent")
			}
			return
		}
		t.announce(t.situationText(&m), &m)
	case call.Command != nil:
		t.say("plain.ok", "text", auth.Redact(call.Text))
	case t.situationText(&m) != t.lastState:
		t.reportState(&m)
	case call.Action == command.TickForward || call.Action == command.TickBack:
		t.timers(t.s.View(), true)
	case e != nil && (call.Action == command.Step || call.Action == command.Next):
		t.sentence(i18n.Event(t.lang(), e) + t.text("word.full-stop"))
	default:
		t.say("plain.nothing-new")
	}
}

// rule prints whether a rule is enabled and what it requires.
func (t *repl) rule(name string) {
	is := t.text("plain.on")
	if !t.s.View().Config.On(name) {
		is = t.text("plain.off")
	}
	t.say("plain.rule-says", "name", name, "is", is, "says", i18n.Rule(t.lang(), name))
}

// suggestWord adds a built-in as the suggestion to an unknown-command error that has none.
func suggestWord(line string, err error) error {
	var wrong *errdefs.CommandError
	first, _, _ := strings.Cut(strings.TrimSpace(line), " ")
	if errors.As(err, &wrong) && wrong.Suggestion == "" && !command.IsCommandWord(first) {
		var names []string
		for _, w := range builtins() {
			names = append(names, w.name)
		}
		wrong.Suggestion = suggest.Word(first, names)
	}
	return err
}

// setDetail prints or changes the level of detail, which also determines how far step goes.
func (t *repl) setDetail(level string) {
	for l := event.LevelBytes; l <= event.LevelSummary; l++ {
		if l.String() == level {
			t.detail = l
			t.s.SetDetail(l)
		}
	}
	if now := t.detail.String(); level == "" || level == now {
		t.print(t.text("plain.detail") + now)
		return
	}
	t.fail("plain.no-such-detail", "level", strconv.Quote(level))
}
