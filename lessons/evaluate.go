package lessons

import (
	"math"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/locale"
	"etcdscope/cluster/predicate"
	"etcdscope/lessons/i18n"
)

// stepRun is the learner's progress in one step.
type stepRun struct {
	begun      bool
	prelude    position    // position before the step's Prelude
	chosen     []position  // position before each of the learner's choices
	choice     i18n.String // text of the latest choice
	start      position
	startAt    clock.Time
	commands   int      // number of commands on the branch at the start
	checked    position // position up to which Goal.Keep and Goal.Never have been checked
	conditions []bool   // which goal conditions currently hold
	hints      []bool   // which hints are shown
	answer     string   // option letter or free text
	revealed   bool     // whether ShowSolution supplied the answer
	watched    bool     // whether the solution of a watch-only step has been played
	met        bool     // whether the goal was reached, at metAt
	metAt      position
	proved     bool // whether the question's verify predicate held at metAt
	failure    Failure
	segments   []SegmentView
}

func newStepRun(s *Step) stepRun {
	return stepRun{begun: true, conditions: make([]bool, len(s.Goal.Conditions)), hints: make([]bool, len(s.Hints))}
}

// Failure is the reason why a step can no longer succeed without a rewind.
type Failure struct {
	Text  i18n.String
	Line  int
	event uint64
}

// Failed reports whether f describes a failure.
func (f Failure) Failed() bool { return f.Line > 0 }

// waits reports whether the step's question is still unanswered.
func (r *stepRun) waits(s *Step) bool { return s.Question != nil && r.answer == "" }

// Check evaluates the current step. It checks the goal conditions and hints at the current position, and Goal.Keep and
// Goal.Never at every event since the last check. Run, Exec and RunTo call Check; callers that advance the session
// directly must call it afterwards.
func (p *Player) Check() error {
	step, run, prog, ok := p.step()
	if !ok {
		return nil
	}
	now := p.now()
	if run.failure.event > now.event {
		run.failure = Failure{}
	}
	j := evaluator{p: p, w: p.Session().PredicateState()}
	if len(prog.keep)+len(prog.never) > 0 && now.event > run.checked.event+1 && p.shares(run.checked) {
		j.err = j.walk(run.checked.event, now.event, step, run, prog)
	}
	run.checked = now
	j.rules(step, run, prog)
	all := !step.WatchOnly() || run.watched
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

// evaluator evaluates predicates and retains the first error.
type evaluator struct {
	p   *Player
	w   predicate.Env
	err error
}

func (j *evaluator) holds(c *predicate.Predicate, at Line) bool {
	if j.err != nil {
		return false
	}
	ok, err := c.Eval(j.w)
	if err != nil {
		j.err = Problems{{j.p.lesson.File, at.LineNumber, i18n.FormatAll(i18n.Text("fix.because"), "why", err)}}
	}
	return ok && err == nil
}

// rules checks the goal's constraints (Keep, Never, Within and Budget) at the current position. It does nothing once
// the step has succeeded or failed.
func (j *evaluator) rules(step *Step, run *stepRun, prog *stepProgram) {
	if run.met || run.failure.Failed() {
		return
	}
	g := &step.Goal
	fail := func(line int, key string, what any) {
		words := i18n.Text(key)
		text := locale.Build(func(l i18n.Lang) string { return words.With(l, "what", what) })
		if reason := g.Reasons[line]; !reason.Empty() {
			text = reason
		}
		run.failure = Failure{Text: text, Line: line, event: j.p.Session().Pos()}
	}
	for i, c := range prog.never {
		if j.holds(c, g.Never[i]) {
			fail(g.Never[i].LineNumber, "goal.never", g.Never[i].Text)
		}
	}
	for i, c := range prog.keep {
		if !j.holds(c, g.Keep[i]) && j.err == nil {
			fail(g.Keep[i].LineNumber, "goal.keep", g.Keep[i].Text)
		}
	}
	if g.Within > 0 && j.p.ticks() > int64(g.Within) {
		fail(g.LineNumber, "goal.within", g.Within)
	}
	if g.Budget >= 0 && j.p.spent(step) > g.Budget {
		fail(g.LineNumber, "goal.budget", g.Budget)
	}
}

// ticks returns the simulated time since the start of the step, in ticks.
func (p *Player) ticks() int64 {
	s := p.Session()
	return int64((s.View().At - p.runs[p.at].startAt) / s.Config().Timing.Tick)
}

// hints activates the hints triggered by the state or the number of commands. A HintWhen hint is withdrawn when its
// predicate stops holding.
func (j *evaluator) hints(step *Step, run *stepRun, prog *stepProgram) {
	for i, h := range step.Hints {
		switch h.Kind {
		case HintWhen:
			run.hints[i] = j.holds(prog.hints[i], h.When)
		case HintAfter:
			run.hints[i] = run.hints[i] || commandCount(j.w) >= h.After
		}
	}
}

// hinted reports whether hint i is shown. Of several active HintWhen hints, only the last is shown, because it is the
// most specific.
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

// Hint reveals the next hidden hint and reports whether there was one. It skips HintWhen hints, which would be
// misleading unless their predicate holds.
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

// walk replays the current branch between two events and checks the step's rules after each event.
func (j *evaluator) walk(from, to uint64, step *Step, run *stepRun, prog *stepProgram) error {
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
