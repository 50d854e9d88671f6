package lessons

import (
	"errors"
	"io"
	"io/fs"
	"slices"
	"strings"

	"etcdscope/cluster/locale"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
)

// DefaultTicks is the total simulated time allowed for the solutions of all steps that have no "within:" limit.
const DefaultTicks = 2000

// Report is the result of Verify.
type Report struct {
	Lessons  []LessonStats
	Problems Problems // empty if all lessons passed
}

// LessonStats holds the statistics of one lesson that Verify played.
type LessonStats struct {
	ID     string
	File   string
	Steps  int
	Ticks  int64  // simulated time taken by the solutions
	Events uint64 // number of events in the longest run
}

// OK reports whether no problems were found.
func (r Report) OK() bool { return len(r.Problems) == 0 }

// In renders one line per lesson, then one per problem.
func (r Report) In(l i18n.Lang) string {
	var b strings.Builder
	for _, v := range r.Lessons {
		words := i18n.FormatAll(i18n.Text("fix.played-well"),
			"id", v.ID, "file", v.File, "steps", v.Steps, "ticks", v.Ticks, "events", v.Events)
		b.WriteString(words[l] + "\n")
	}
	for _, p := range r.Problems {
		b.WriteString(p.In(l) + "\n")
	}
	return b.String()
}

// Verify parses, lints and plays the named files without a terminal. For each step it checks that the goal is false at
// the start and true after the solution, that the prediction and observations then hold, that each mistake misses the
// goal and triggers its hint, that no invariant is violated unexpectedly, and that replaying the step reproduces the
// same state.
func Verify(files fs.FS, names []string) Report { return VerifyPictures(files, names, nil) }

// VerifyPictures is like Verify, but also checks with locate that everything highlighted is drawn.
func VerifyPictures(files fs.FS, names []string, locate Locator) Report {
	var r Report
	var lessons []*Lesson
	for _, name := range names {
		src, err := read(files, name)
		if err != nil {
			r.Problems = append(r.Problems, Problem{name, 0, i18n.FormatAll(i18n.Text("fix.unread"), "why", reason(err))})
			continue
		}
		l, err := Parse(name, src)
		if err != nil {
			r.add(name, err)
			continue
		}
		lessons = append(lessons, l)
	}
	r.Problems = append(r.Problems, order(lessons)...)
	for _, l := range lessons {
		if problems := Lint(l); len(problems) > 0 {
			r.Problems = append(r.Problems, problems...)
			continue
		}
		r.play(l, locate)
	}
	r.Problems = r.Problems.sorted()
	return r
}

// maxSource is the maximum number of bytes read from a lesson file.
const maxSource = 1 << 20

// read returns the contents of a lesson file, or an error if it exceeds maxSource.
func read(files fs.FS, name string) ([]byte, error) {
	f, err := files.Open(name)
	if err != nil {
		return nil, err
	}
	src, err := io.ReadAll(io.LimitReader(f, maxSource+1))
	if err = errors.Join(err, f.Close()); err == nil && len(src) > maxSource {
		err = localizedError{i18n.FormatAll(i18n.Text("fix.endless"), "of", maxSource)}
	}
	return src, err
}

func reason(err error) error {
	var pathError *fs.PathError
	if errors.As(err, &pathError) {
		return pathError.Err
	}
	return err
}

// add appends the Problems in err, or converts any other error to a Problem.
func (r *Report) add(file string, err error) {
	var ps Problems
	if !errors.As(err, &ps) {
		ps = Problems{{file, 0, i18n.FormatAll(i18n.Text("fix.because"), "why", err)}}
	}
	r.Problems = append(r.Problems, ps...)
}

// order checks that IDs are unique and that prerequisites exist, among lessons or in the course, and form no cycle.
func order(lessons []*Lesson) Problems {
	var ps Problems
	needs := map[string][]Line{}
	for _, c := range Course() {
		for _, l := range c.Lessons {
			needs[l.ID] = l.Prerequisites
		}
	}
	seen := map[string]string{}
	for _, l := range lessons {
		if other, ok := seen[l.ID]; ok {
			ps = append(ps, Problem{l.File, 1, i18n.FormatAll(i18n.Text("fix.two-ids"), "id", l.ID, "file", other)})
		}
		seen[l.ID], needs[l.ID] = l.File, l.Prerequisites
	}
	for _, l := range lessons {
		for _, n := range l.Prerequisites {
			switch _, known := needs[n.Text]; {
			case !known:
				ps = append(ps, Problem{l.File, n.LineNumber, i18n.FormatAll(i18n.Text("fix.no-need"), "id", n.Text)})
			case reaches(needs, n.Text, l.ID, nil):
				ps = append(ps, Problem{l.File, n.LineNumber, i18n.FormatAll(i18n.Text("fix.circle"), "other", n.Text, "id", l.ID)})
			}
		}
	}
	return ps
}

func reaches(needs map[string][]Line, from, to string, path []string) bool {
	if from == to {
		return true
	}
	if slices.Contains(path, from) {
		return false
	}
	return slices.ContainsFunc(needs[from], func(n Line) bool { return reaches(needs, n.Text, to, append(path, from)) })
}

// verifier plays one lesson for Verify.
type verifier struct {
	lesson   *Lesson
	player   *Player
	locate   Locator // may be nil
	verified LessonStats
	loose    int64 // ticks used by steps without their own limit
	breaks   bool  // whether the lesson has violated an invariant on purpose in this session
	problems Problems
}

func (r *Report) play(l *Lesson, locate Locator) {
	p, err := New(l, session.Options{})
	if err != nil {
		r.add(l.File, err)
		return
	}
	h := &verifier{lesson: l, player: p, verified: LessonStats{ID: l.ID, File: l.File, Steps: len(l.Steps)}}
	h.locate = locate
	err = h.steps()
	if closing := p.Close(); err == nil {
		err = closing
	}
	if err != nil {
		r.add(l.File, err)
	}
	r.Problems = append(r.Problems, h.problems...)
	r.Lessons = append(r.Lessons, h.verified)
}

func (h *verifier) problem(at int, words i18n.String, args ...any) {
	h.problems = append(h.problems, Problem{h.lesson.File, at, i18n.FormatAll(words, args...)})
}

// take appends the Problems in err, or converts any other error to a Problem at the given line.
func (h *verifier) take(err error, at int) {
	var ps Problems
	if !errors.As(err, &ps) {
		ps = Problems{{h.lesson.File, at, i18n.FormatAll(i18n.Text("fix.because"), "why", err)}}
	}
	h.problems = append(h.problems, ps...)
}

// steps plays each step. It stops at the first that fails, because the next would start from the wrong state.
func (h *verifier) steps() error {
	for i := range h.lesson.Steps {
		step := &h.lesson.Steps[i]
		if done, err := h.step(step, i); err != nil || !done {
			return err
		}
		if _, err := h.player.Next(); err != nil {
			return localizedError{i18n.FormatAll(i18n.Text("fix.at-step"), "step", step.ID, "why", err)}
		}
	}
	if h.loose > DefaultTicks {
		h.problem(0, i18n.Text("fix.ticks"), "n", h.loose, "of", DefaultTicks)
	}
	return nil
}

func (h *verifier) step(step *Step, i int) (bool, error) {
	run := &h.player.runs[i]
	if !step.WatchOnly() && (run.met || allTrue(run.conditions)) {
		h.problem(step.Goal.LineNumber, i18n.Text("fix.holds-before"), "step", step.ID)
	}
	h.drawn(step, step.Highlights)
	h.moves(step)
	for m := range step.Mistakes {
		if err := h.mistake(step, &step.Mistakes[m], run); err != nil {
			return false, err
		}
	}
	start := h.player.Session().StateHash()
	if !h.solve(step, run) {
		return false, nil
	}
	h.outcome(step, run, i)
	h.drawn(step, step.HighlightsAfter)
	return true, h.again(step, run, start)
}

func allTrue(list []bool) bool { return len(list) > 0 && !slices.Contains(list, false) }

// mistake plays a mistake from the start of the step, checks its result and restarts the step.
func (h *verifier) mistake(step *Step, m *Mistake, run *stepRun) error {
	p := h.player
	if step.Question != nil {
		if err := p.Answer(step.Question.right()); err != nil {
			return err
		}
	}
	if err := p.runLines(m.Commands); err != nil {
		h.take(err, m.LineNumber)
	}
	if run.met {
		h.problem(m.LineNumber, i18n.Text("fix.wrong-reach"), "step", step.ID)
	}
	if !run.hinted(step, m.Hint) && !run.met {
		h.problem(m.LineNumber, i18n.Text("fix.wrong-hint"), "line", step.Hints[m.Hint].LineNumber)
	}
	return p.Replay()
}

// solve plays the solution and reports whether it reached the goal.
func (h *verifier) solve(step *Step, run *stepRun) bool {
	p := h.player
	if err := p.ShowSolution(); err != nil {
		h.take(err, step.LineNumber)
		return false
	}
	if run.failure.Failed() {
		h.problem(run.failure.Line, i18n.Text("fix.solved-loses"), "step", step.ID,
			"why", run.failure.Text)
		return false
	}
	if run.met {
		return true
	}
	for i, met := range run.conditions {
		if !met {
			c := step.Goal.Conditions[i]
			h.problem(c.LineNumber, i18n.Text("fix.unreached"), "step", step.ID, "text", c.Text)
		}
	}
	return false
}

// outcome checks the state after the solution.
func (h *verifier) outcome(step *Step, run *stepRun, i int) {
	p := h.player
	s := p.Session()
	ticks := int64((s.View().At - run.startAt) / s.Config().Timing.Tick)
	h.verified.Ticks += ticks
	h.verified.Events = max(h.verified.Events, s.End())
	if step.Goal.Within == 0 {
		h.loose += ticks
	}
	if q := step.Question; q != nil && !run.proved {
		h.problem(q.Verify.LineNumber, i18n.Text("fix.unproved"), "step", step.ID, "text", q.Verify.Text)
	}
	j := evaluator{p: p, w: s.PredicateState()}
	for k, c := range p.program.steps[i].observe {
		if !j.holds(c, step.Assertions[k]) && j.err == nil {
			h.problem(step.Assertions[k].LineNumber, i18n.Text("fix.unseen"), "step", step.ID, "text", step.Assertions[k].Text)
		}
	}
	if j.err != nil {
		h.take(j.err, step.LineNumber)
	}
	if par := step.Goal.MinCommands; par > 0 && p.commands()-run.commands != par {
		h.problem(step.Goal.LineNumber, i18n.Text("fix.par"), "step", step.ID, "n", p.commands()-run.commands, "of", par)
	}
	h.invariants(step, i)
}

// invariants checks that an invariant is violated only where the lesson expects it, and that enabling the rule that the
// lesson blames prevents the violation. After an expected violation, further violations are tolerated, since one often
// causes more.
func (h *verifier) invariants(step *Step, i int) {
	h.breaks = h.breaks && step.Scene == nil
	if b := step.Violates; b != nil {
		h.breaks = true
		if !violated(h.player.Session(), b.Invariant) {
			h.problem(b.LineNumber, i18n.Text("fix.stands"), "step", step.ID, "invariant", b.Invariant)
		} else if b.Rule != "" && h.lesson.violatedWithRule(i, b) {
			h.problem(b.LineNumber, i18n.Text("fix.guiltless"), "step", step.ID, "invariant", b.Invariant, "rule", b.Rule)
		}
	}
	if h.breaks {
		return
	}
	for _, v := range h.player.Session().Violations() {
		h.problem(step.LineNumber, i18n.Text("fix.breaks"), "step", step.ID, "name", v.Name, "event", v.Event,
			"how", locale.Build(func(l i18n.Lang) string { return i18n.Violation(l, &v) }))
	}
}

// again restarts the step and solves it a second time, checking that the start state, end state and history are
// identical.
func (h *verifier) again(step *Step, run *stepRun, start uint64) error {
	p := h.player
	state, events := p.Session().StateHash(), p.Session().EventHash()
	if err := p.Replay(); err != nil {
		return err
	}
	if p.Session().StateHash() != start {
		h.problem(step.LineNumber, i18n.Text("fix.other-start"), "step", step.ID)
	}
	if !h.solve(step, run) {
		h.problem(step.LineNumber, i18n.Text("fix.other-way"), "step", step.ID)
		return nil
	}
	if p.Session().StateHash() != state || p.Session().EventHash() != events {
		h.problem(step.LineNumber, i18n.Text("fix.other-end"), "step", step.ID)
	}
	return nil
}
