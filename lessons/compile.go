package lessons

import (
	"errors"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/budget"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/predicate"
	"etcdscope/lessons/i18n"
)

// program is a lesson whose predicates are compiled and whose commands are known to parse.
type program struct {
	steps []stepProgram
}

// stepProgram holds the compiled predicates of a step, in source order.
type stepProgram struct {
	goal, keep, never, observe []*predicate.Predicate
	hints                      []*predicate.Predicate // nil for hints without a predicate
	verify                     *predicate.Predicate   // nil if the step has no question
}

// compiler checks the commands and predicates of a lesson.
type compiler struct {
	lesson   *Lesson
	scene    *Scene // scene currently in effect
	joined   int    // highest member ID added by a command
	work     int64  // estimated number of events caused by the commands so far
	problems Problems
	memory   *budget.Account // charged for the values that the commands expand to
}

// compile checks commands and compiles predicates. If it reports no problems, the lesson is safe to run.
func compile(l *Lesson) (*program, Problems) {
	c := &compiler{lesson: l, scene: &l.Scene, memory: budget.NewAccount(budget.Lesson)}
	p := &program{steps: make([]stepProgram, len(l.Steps))}
	c.lines(l.Scene.Commands)
	for i := range l.Steps {
		p.steps[i] = c.step(&l.Steps[i])
	}
	for i := range l.Review {
		if v := l.Review[i].Verify; v.Text != "" {
			c.problem(v.LineNumber, i18n.Text("fix.review-verify"))
		}
	}
	return p, c.problems.sorted()
}

func (c *compiler) problem(at int, words i18n.String, args ...any) {
	c.problems = append(c.problems, Problem{c.lesson.File, at, i18n.FormatAll(words, args...)})
}

func (c *compiler) step(s *Step) stepProgram {
	if s.Scene != nil {
		c.scene, c.joined = s.Scene, 0
		c.lines(s.Scene.Commands)
	}
	p := stepProgram{
		goal: c.predicates(s.Goal.Conditions), keep: c.predicates(s.Goal.Keep),
		never: c.predicates(s.Goal.Never), observe: c.predicates(s.Assertions),
	}
	c.lines(s.Prelude)
	for i := range s.Choices {
		c.lines(s.Choices[i].Commands)
	}
	c.script(s, s.Solution)
	c.shell(s)
	if b := s.Violates; b != nil {
		c.violation(b)
	}
	for _, h := range s.Hints {
		var when *predicate.Predicate
		if h.Kind == HintWhen {
			when = c.predicate(h.When)
		}
		p.hints = append(p.hints, when)
	}
	for _, m := range s.Mistakes {
		c.script(s, m.Commands)
	}
	if s.Question != nil {
		p.verify = c.predicate(s.Question.Verify)
	}
	c.names(s.Allow)
	c.names(s.Deny)
	return p
}

// script checks the lines of a solution or mistake, in which "pick a" selects one of the step's choices.
func (c *compiler) script(s *Step, lines []Line) {
	for _, l := range lines {
		option, picks := strings.CutPrefix(l.Text, "pick ")
		switch {
		case !picks:
			c.lines([]Line{l})
		case len(option) != 1 || int(option[0])-'a' >= len(s.Choices) || option[0] < 'a':
			c.problem(l.LineNumber, i18n.Text("fix.no-pick"), "option", option)
		}
	}
}

// violation checks that the invariant and rule named by b exist.
func (c *compiler) violation(b *ExpectedViolation) {
	if _, err := command.CompilePredicate("violated(" + b.Invariant + ")"); err != nil {
		c.problem(b.LineNumber, i18n.Text("fix.because"), "why", err)
	}
	var names []string
	for _, r := range config.Rules() {
		names = append(names, r.Name)
	}
	if b.Rule != "" && !slices.Contains(names, b.Rule) {
		c.problem(b.LineNumber, unlisted(i18n.Text("part.rule"), b.Rule, names))
	}
}

func (c *compiler) predicates(lines []Line) []*predicate.Predicate {
	out := make([]*predicate.Predicate, len(lines))
	for i, l := range lines {
		out[i] = c.predicate(l)
	}
	return out
}

func (c *compiler) predicate(l Line) *predicate.Predicate {
	p, err := command.CompilePredicate(l.Text)
	if err != nil {
		c.problem(l.LineNumber, i18n.Text("fix.because"), "why", err)
	}
	return p
}

// lines parses commands for the current scene. The leader is not known yet, so n1 is assumed.
func (c *compiler) lines(lines []Line) {
	for _, l := range lines {
		call, err := command.ParseWithin(c.memory, l.Text, max(c.scene.Nodes, c.joined), 1)
		switch {
		case err != nil:
			c.problem(l.LineNumber, i18n.Text("fix.because"), "why", err)
			if errors.Is(err, errdefs.OutOfMemory) {
				return // the remaining lines would only repeat this
			}
		case call == nil:
		case slices.Contains(forbiddenActions(), call.Action):
			c.problem(l.LineNumber, i18n.Text("fix.not-for-lessons"), "command", call.Spec.Name)
		default:
			c.join(call.Command)
			c.charge(call, l.LineNumber)
		}
	}
}

// join records members added by a command, so that later lines may refer to them.
func (c *compiler) join(w *control.Command) {
	if w == nil || w.ClientAction == nil {
		return
	}
	for _, id := range api.TraitsOf(w.ClientAction.Body).Members {
		c.joined = max(c.joined, int(id))
	}
}

// forbiddenActions returns the actions that lessons, which are untrusted, may not use. Snapshots are allowed because
// they go to a private directory.
func forbiddenActions() []command.Action {
	return []command.Action{
		command.Save, command.Load, command.Export, command.Recreate, command.Reset, command.Share, command.SwitchBranch,
		command.DropBranch, command.Twin, command.Repeat,
	}
}

// untilLimit is the duration of "run until" without an explicit limit.
const untilLimit = 60 * clock.Second

// charge adds the estimated number of events that a command causes to the lesson's total. The estimate is one event per
// member and tick, and about as many messages.
func (c *compiler) charge(call *command.Call, at int) {
	tick := c.tick()
	ticks := int64(0)
	switch call.Action {
	case command.TickForward:
		ticks = int64(call.N)
	case command.Step:
		c.spend(int64(call.N), at)
	case command.RunFor, command.RunUntil:
		ticks = int64(call.N)
		if call.Duration > 0 {
			ticks = int64(call.Duration / tick)
		}
		if call.Action == command.RunUntil && ticks == 0 {
			ticks = int64(untilLimit / tick)
		}
	}
	c.spend(ticks*2*int64(c.scene.Nodes), at)
}

func (c *compiler) spend(events int64, at int) {
	before := c.work
	c.work += events
	if before <= MaxEvents && c.work > MaxEvents {
		c.problem(at, i18n.Text("fix.runs-too-long"))
	}
}

// tick returns the tick duration of the current scene.
func (c *compiler) tick() clock.Time {
	config, err := config.Config{Nodes: c.scene.Nodes, Profile: c.scene.Profile}.Complete()
	if err != nil {
		return 10 * clock.Millisecond
	}
	return config.Timing.Tick
}

// names checks that each line names an existing command.
func (c *compiler) names(lines []Line) {
	for _, l := range lines {
		if _, ok := command.Lookup(l.Text); !ok {
			var known []string
			for _, s := range command.Specs() {
				known = append(known, s.Name)
			}
			c.problem(l.LineNumber, unlisted(i18n.Text("part.command"), l.Text, known))
		}
	}
}
