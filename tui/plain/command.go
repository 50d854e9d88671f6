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
	"etcdscope/tui/twin"
)

// command executes a line of the command language, prints the result and suggests what to type next.
func (t *talk) command(line string) {
	if t.obey(line) && t.live() == nil { // advice is about advancing time, which a served session does itself
		t.advise()
	}
}

// execute is command without the advice. It reports whether advice is appropriate.
func (t *talk) obey(line string) bool {
	call, err := twin.Parse(t.twin, t.s, line)
	if err != nil || call == nil {
		t.complain(suggestWord(line, err))
		return false
	}
	if call.Action == command.Twin && t.lesson == nil {
		t.orderTwin(call)
		return false
	}
	if call.Action == command.Help && call.Spec.Name == "rule" {
		t.rules()
		return false
	}
	if !t.agreed(call) {
		return false
	}
	defer t.tellRestore()
	t.spoke, t.ends, t.warned, t.sent = false, false, false, false
	before, was := t.forgetting(), t.about()
	err = t.carryOut(call)
	for n := 0; n < quietStops && t.quiet(call, was) && err == nil; n++ {
		err = t.carryOut(call)
	}
	t.noteAsked()
	if err == nil {
		err = t.shell()
	}
	t.answers()
	switch {
	case errors.Is(err, errdefs.NoActivity) && t.lesson != nil && !t.lesson.View().Met:
		t.say("plain.no-news")
	case errors.Is(err, errdefs.NoActivity):
		t.say("plain.nothing-happens")
	case err != nil:
		t.complain(err)
	case !t.spoke:
		t.present(call)
	}
	t.beside()
	t.differs()
	if t.given(call).HasChange(fault.PowerLost) {
		t.luck(before)
	}
	t.afterMove()
	if call.Command != nil {
		t.afterRequest()
	}
	return true
}

// quietStops is the maximum number of uneventful stops that next and prev skip.
const quietStops = 12

// quiet reports whether the command c led to nothing new, given the previous description was. It is always false in a
// lesson.
func (t *talk) quiet(c *command.Call, was string) bool {
	switch {
	case t.lesson != nil:
		return false
	case c.Action == command.Previous:
		return t.s.Pos() > 0 && t.about() == was
	}
	return c.Action == command.Next && !t.ends
}

// describeCurrent describes the situation after the current event.
func (t *talk) about() string {
	m := explain.AfterEvent(t.scene())
	return t.moment(&m)
}

// runAndReport runs call and narrates its effects.
func (t *talk) carryOut(call *command.Call) error {
	before := t.s.Pos()
	brought, err := t.run(call)
	switch {
	case !goesOn(call) || t.s.Pos() < before:
		if t.s.Event(t.s.Pos()) != t.last {
			t.elsewhere()
		}
	case t.detail < event.LevelSummary:
		t.protocol(before)
	default:
		t.narrate(before)
	}
	switch {
	case err != nil:
	case call.Action == command.Follow:
		t.hearAll(Way(t.lang(), t.s, brought.Text))
	case call.Action == command.Requests:
		t.hearAll(Requests(t.lang(), t.s))
	default:
		if out := t.brief(call, &brought); out != "" {
			t.print(out)
		}
	}
	return err
}

// run passes call to the lesson, if there is one, or else to the session.
func (t *talk) run(call *command.Call) (reply.Result, error) {
	if t.lesson == nil {
		return t.s.Run(call)
	}
	brought, err := t.lesson.Run(call)
	t.s = t.lesson.Session()
	if err == nil && call.Command != nil {
		t.notePrinted()
		err = t.outcome()
	}
	return brought, err
}

// brief returns the part of a command's result that the narration does not already cover.
func (t *talk) brief(call *command.Call, brought *reply.Result) string {
	out := i18n.Result(t.lang(), brought)
	switch {
	case call.Action == command.Help:
		out = manual.Explain(t.lang(), call.Name)
	case !call.Message.Empty():
		out = call.Message.In(t.opt.Lang)
	case call.Command != nil || out == "":
		return ""
	case t.detail < event.LevelSummary:
	case brought.Code == reply.Undone:
		return t.pick("plain.taken-back") + brought.Text + t.pick("word.full-stop")
	case brought.Code == reply.Moved:
		return ""
	case brought.Code == reply.Interrupted, brought.Code == reply.ConditionNotMet:
		return i18n.ResultSummary(t.lang(), brought) + t.pick("word.full-stop")
	}
	t.spoke = true
	return out
}

// movesForward reports whether c can advance from the current position, so that the events in between can be narrated.
func goesOn(c *command.Call) bool {
	switch c.Action {
	case command.None, command.Step, command.TickForward, command.Next, command.RunFor, command.RunUntil, command.Goto:
		return true
	}
	return false
}

// commandEvent returns the event of call, or an empty event if call did not act on the cluster.
func (t *talk) given(call *command.Call) *event.Event {
	all := t.s.CommandEvents()
	if call.Command == nil || len(all) == 0 {
		return &event.Event{}
	}
	return all[len(all)-1]
}

// reportQuiet responds to a command that produced no narration. It prints the command's effect, the current state, or
// that nothing has changed.
func (t *talk) present(call *command.Call) {
	sc, e, changes := t.scene(), t.s.Event(t.s.Pos()), t.given(call).Changes
	m := t.reader.Steady(sc)
	switch {
	case call.IsCue():
		t.say("plain.ok", "text", call.Text)
	case call.Action == command.Previous:
		if m = explain.AfterEvent(sc); t.s.Pos() == 0 {
			t.say("plain.beginning")
		}
		text := t.moment(&m)
		if m.Kind == explain.UserCommand { // the banner text abbreviates the command
			text = i18n.Event(t.lang(), e) + t.pick("word.full-stop")
		}
		t.utter(text, &m)
	case len(changes) == 1 && changes[0].Rule != "":
		t.rule(changes[0].Rule)
	case call.Command != nil && e.Op != 0:
		if m = explain.AfterEvent(sc); m.Kind != explain.WriteRequested {
			if t.sent = t.lesson == nil; t.sent { // lessons advance time automatically
				t.say("plain.request-sent-next")
			} else {
				t.say("plain.request-sent")
			}
			return
		}
		t.utter(t.moment(&m), &m)
	case call.Command != nil:
		t.say("plain.ok", "text", call.Text)
	case t.moment(&m) != t.stood:
		t.stands(&m)
	case call.Action == command.TickForward || call.Action == command.TickBack:
		t.timers(t.s.View(), true)
	case e != nil && (call.Action == command.Step || call.Action == command.Next):
		t.sentence(i18n.Event(t.lang(), e) + t.pick("word.full-stop"))
	default:
		t.say("plain.nothing-new")
	}
}

// rule prints whether a rule is enabled and what it requires.
func (t *talk) rule(name string) {
	is := t.pick("plain.on")
	if !t.s.View().Config.On(name) {
		is = t.pick("plain.off")
	}
	t.say("plain.rule-says", "name", name, "is", is, "says", i18n.Rule(t.lang(), name))
}

// suggestWord adds a built-in as the suggestion to an unknown-command error that has none.
func suggestWord(line string, err error) error {
	var wrong *errdefs.CommandError
	first, _, _ := strings.Cut(strings.TrimSpace(line), " ")
	if errors.As(err, &wrong) && wrong.Suggestion == "" && !command.IsCommandWord(first) {
		var names []string
		for _, w := range words() {
			names = append(names, w.name)
		}
		wrong.Suggestion = suggest.Word(first, names)
	}
	return err
}

// setDetail prints or changes the level of detail, which also determines how far step goes.
func (t *talk) setDetail(level string) {
	for l := event.LevelBytes; l <= event.LevelSummary; l++ {
		if l.String() == level {
			t.detail = l
			t.s.SetDetail(l)
		}
	}
	if now := t.detail.String(); level == "" || level == now {
		t.print(t.pick("plain.detail") + now)
		return
	}
	t.fail("plain.no-such-detail", "level", strconv.Quote(level))
}
