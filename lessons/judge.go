package lessons

import (
	"math"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/locale"
	"etcdscope/cluster/predicate"
	"etcdscope/lessons/i18n"
)

// stepRun is how far the learner is in one step.
type stepRun struct {
	begun      bool
	film       moment      // where the film of the step begins
	chosen     []moment    // before each of the learner's choices
	choice     i18n.String // the last of them
	start      moment
	startAt    clock.Time
	commands   int    // of the world, on the branch, at the start
	checked    moment // up to which keep and never have been judged
	conditions []bool // which conditions of the goal hold at the present moment
	hints      []bool // which hints are on the screen
	answer     string // a letter, or what was typed
	told       bool   // ShowMe answered
	watched    bool   // the solution of a step without an action was played
	met        bool   // the goal was reached, at metAt
	metAt      moment
	proved     bool // when the goal was reached, the question's verify held
	failure    Failure
	story      []ShotView
}

func newStepRun(s *Step) stepRun {
	return stepRun{begun: true, conditions: make([]bool, len(s.Goal.Conditions)), hints: make([]bool, len(s.Hints))}
}

// Failure is why a step cannot succeed any more without going back.
type Failure struct {
	Text  i18n.String
	Line  int
	event uint64
}

// Failed says whether there is a failure.
func (f Failure) Failed() bool { return f.Line > 0 }

// waits says whether the question of the step comes first.
func (r *stepRun) waits(s *Step) bool { return s.Question != nil && r.answer == "" }

// Check judges the step: the conditions of its goal and its hints at the present moment, keep and never at every moment
// since the last Check. Run, Exec and RunTo do it; a caller that moves the session in another way calls it afterwards.
func (p *Player) Check() error {
	step, run, prog, ok := p.step()
	if !ok {
		return nil
	}
	now := p.now()
	if run.failure.event > now.event {
		run.failure = Failure{}
	}
	j := judge{p: p, w: p.Session().PredicateState()}
	if len(prog.keep)+len(prog.never) > 0 && now.event > run.checked.event+1 && p.shares(run.checked) {
		j.err = j.walk(run.checked.event, now.event, step, run, prog)
	}
	run.checked = now
	j.rules(step, run, prog)
	all := !step.Watched() || run.watched
	for i, c := range prog.goal {
		run.conditions[i] = j.holds(c, step.Goal.Conditions[i])
		all = all && run.conditions[i]
	}
	if all && !run.met && !run.waits(step) && !run.failure.Failed() && j.err == nil {
		run.met, run.metAt = true, now
		if prog.verify != nil {
			run.proved = j.holds(prog.verify, step.Question.Verify)
		}
	}
	if !run.met {
		j.hints(step, run, prog)
	}
	return j.err
}

// judge evaluates predicates; its first error sticks.
type judge struct {
	p   *Player
	w   predicate.Env
	err error
}

func (j *judge) holds(c *predicate.Predicate, at Line) bool {
	if j.err != nil {
		return false
	}
	ok, err := c.Eval(j.w)
	if err != nil {
		j.err = Problems{{j.p.lesson.File, at.At, i18n.FormatAll(i18n.Text("fix.because"), "why", err)}}
	}
	return ok && err == nil
}

// rules judges keep, never, within and budget at the present moment. What was reached stays reached.
func (j *judge) rules(step *Step, run *stepRun, prog *stepProgram) {
	if run.met || run.failure.Failed() {
		return
	}
	g := &step.Goal
	fail := func(line int, key string, what any) {
		words := i18n.Text(key)
		text := locale.Build(func(l i18n.Lang) string { return words.With(l, "what", what) })
		run.failure = Failure{Text: text, Line: line, event: j.p.Session().Pos()}
	}
	for i, c := range prog.never {
		if j.holds(c, g.Never[i]) {
			fail(g.Never[i].At, "goal.never", g.Never[i].Text)
		}
	}
	for i, c := range prog.keep {
		if !j.holds(c, g.Keep[i]) && j.err == nil {
			fail(g.Keep[i].At, "goal.keep", g.Keep[i].Text)
		}
	}
	if g.Within > 0 && j.p.ticks() > int64(g.Within) {
		fail(g.At, "goal.within", g.Within)
	}
	if g.Budget >= 0 && j.p.Session().Faults() > g.Budget {
		fail(g.At, "goal.budget", g.Budget)
	}
}

// ticks is how much virtual time the step has taken.
func (p *Player) ticks() int64 {
	s := p.Session()
	return int64((s.View().At - p.runs[p.at].startAt) / s.Config().Timing.Tick)
}

// hints brings up the hints that the state or the number of commands asks for. One about a state goes with it.
func (j *judge) hints(step *Step, run *stepRun, prog *stepProgram) {
	for i, h := range step.Hints {
		switch h.Kind {
		case HintWhen:
			run.hints[i] = j.holds(prog.hints[i], h.When)
		case HintAfter:
			run.hints[i] = run.hints[i] || commandCount(j.w) >= h.After
		}
	}
}

// hinted says whether hint i is on the screen. Of several that speak of the state only the last does: what an earlier
// one said of an older mistake is still so, but no longer the point.
func (r *stepRun) hinted(step *Step, i int) bool {
	if !r.hints[i] || step.Hints[i].Kind != HintWhen {
		return r.hints[i]
	}
	for later := i + 1; later < len(r.hints); later++ {
		if r.hints[later] && step.Hints[later].Kind == HintWhen {
			return false
		}
	}
	return true
}

// Hint brings up the next hint that is not on the screen, and says whether there was one. A hint that waits for a
// state comes only with that state: it would speak of what is not so.
func (p *Player) Hint() bool {
	step, run, _, ok := p.step()
	if !ok {
		return false
	}
	for i, shown := range run.hints {
		if !shown && step.Hints[i].Kind != HintWhen {
			run.hints[i] = true
			return true
		}
	}
	return false
}

func commandCount(w predicate.Env) (n int) {
	for _, s := range command.Specs() {
		n += w.Commands(s.Name)
	}
	return n
}

// walk goes from one event of the present branch to another and judges the rules of the step behind each.
func (j *judge) walk(from, to uint64, step *Step, run *stepRun, prog *stepProgram) error {
	s := j.p.Session()
	if err := s.Seek(from); err != nil {
		return err
	}
	for s.Pos() < to {
		if _, err := s.RunTo(math.MaxInt64, 1); err != nil {
			return err
		}
		j.rules(step, run, prog)
	}
	return j.err
}
