package fuzz

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/invariant"
	"etcdscope/cluster/session"
	"etcdscope/cluster/state"
)

// Failure is a violation of an invariant, or of one of this package's own checks.
type Failure struct {
	invariant.Violation
	Counterexample Run // commands that lead to the violation
	LinesExecuted  int // number of lines of the run executed before the violation
	OriginalNodes  int // cluster size before shrinking
}

// Result is the result of checking one run.
type Result struct {
	Seed     uint64
	Failures []Failure // violations that no Exemption covers
	Exempted []Failure
	Coverage
}

// Failed reports whether the run has a failure with the given name.
func (v *Result) Failed(name string) bool {
	return slices.ContainsFunc(v.Failures, func(b Failure) bool { return b.Name == name })
}

// checker holds the state of a run that is being checked.
type checker struct {
	*harness
	Result
	faultHistory
	violationsSeen int
	now            clock.Time
	middle         position
	waited         int    // length of the last wait, in ticks
	linesRun       int    // number of lines of the run executed so far
	stopAt         string // name of the failure that ends the check early, or ""
}

// position identifies a point in a run's history, with the event and state hashes at that point.
type position struct{ pos, events, state uint64 }

// maxEventsPerLine is the number of events after which a line is considered not to terminate. Most lines take about
// 100.
const maxEventsPerLine = 100_000

// Check executes the run, repairs all faults, and checks that the cluster recovers and that its history can be
// replayed. Temporary files go in dir, or in the system's default if dir is "". An error means that the check itself
// could not run, for example because the real disk is full.
func (r *Run) Check(dir string) (*Result, error) { return r.CheckUntil(dir, "") }

// CheckUntil is like Check, but returns as soon as there is a failure named stopAt.
func (r *Run) CheckUntil(dir, stopAt string) (v *Result, err error) {
	t := &checker{stopAt: stopAt}
	t.Seed = r.Config.Seed
	if t.harness, err = r.newHarness(session.Options{Dir: dir, Window: -1}); err != nil {
		return nil, err
	}
	defer func() {
		if p := recover(); p != nil { // the session recovers from panics inside events itself
			t.fail("panic", invariant.Violation{Kind: invariant.Panicked, Text: fmt.Sprint(p)})
			v = &t.Result
		}
		err = errors.Join(err, t.cleanup())
	}()
	t.SetEventBudget(maxEventsPerLine)
	for i, line := range r.Lines {
		if i == len(r.Lines)/2 {
			t.middle = t.position()
		}
		t.linesRun++
		if _ = t.exec(line); t.halted() { // rejected lines are skipped
			return &t.Result, nil
		}
	}
	if t.checkRecovery(); !t.halted() {
		t.checkReplay(dir)
	}
	return &t.Result, nil
}

// halted reports whether the check should end early.
func (t *checker) halted() bool {
	endless := slices.ContainsFunc(t.Exempted, func(b Failure) bool { return b.Name == "ends" })
	return t.Failed("panic") || t.Failed("ends") || endless || t.Failed(t.stopAt)
}

// fail records a violation. A violation that an Exemption covers is recorded as exempted rather than as a failure.
func (t *checker) fail(name string, how invariant.Violation) {
	how.Name = name
	run := Run{t.Config(), slices.Clone(t.accepted)}
	b := Failure{how, run, t.linesRun, run.Config.Nodes}
	switch {
	case t.exempt(name):
		t.Exempted = append(t.Exempted, b)
	case !t.Failed(name): // keep only the first failure of each name
		t.Failures = append(t.Failures, b)
	}
}

// exec executes one line and checks the events that it produced.
func (t *checker) exec(line string) error {
	before, pos := t.View(), t.Pos()
	call, err := t.runLine(line)
	t.collectViolations()
	if err != nil || call == nil {
		return err
	}
	if t.Pos() >= pos+maxEventsPerLine {
		t.fail("ends", invariant.Violation{Kind: invariant.EventLimitExceeded, Text: line, N: maxEventsPerLine})
	}
	t.countCommand(call)
	t.scanEvents(pos, before)
	return nil
}

// collectViolations records the invariant violations found since the last call.
func (t *checker) collectViolations() {
	all := t.Violations()
	for _, v := range all[min(t.violationsSeen, len(all)):] {
		t.fail(v.Name, v)
	}
	t.violationsSeen = len(all)
}

// scanEvents examines the events whose IDs are greater than after. It checks that their times never decrease, and
// records their faults and fault effects.
func (t *checker) scanEvents(after uint64, before *state.View) {
	for id := after + 1; id <= t.Pos(); id++ {
		e := t.Event(id)
		if e.At < t.now {
			t.fail("time", invariant.Violation{Kind: invariant.TimeRegressed, Conflict: id})
		}
		t.now = e.At
		for i := range e.Changes {
			t.faultHistory.record(&e.Changes[i], t.View())
		}
		t.countEffects(e, before)
	}
	t.now = t.Now()
}

func (t *harness) position() position { return positionOf(t.Session) }

func positionOf(s *session.Session) position { return position{s.Pos(), s.EventHash(), s.StateHash()} }

// checkReplay checks that seeking to the middle and back to the end, and saving and loading the session, reproduce the
// same hashes.
func (t *checker) checkReplay(dir string) {
	end := t.position()
	for _, m := range []position{t.middle, end} {
		if err := t.Seek(m.pos); m.events != 0 && (err != nil || t.position() != m) {
			t.fail("seek", invariant.Violation{Kind: invariant.SeekMismatch, Conflict: m.pos})
			return
		}
	}
	var file bytes.Buffer
	if err := t.Save(&file); err != nil {
		t.fail("load", invariant.Violation{Kind: invariant.SaveFailed, Text: err.Error()})
		return
	}
	s, err := session.Load("the saved run", &file, session.Options{Dir: dir, NoCheck: true})
	if err != nil {
		t.fail("load", invariant.Violation{Kind: invariant.LoadFailed, Text: err.Error()})
		return
	}
	if found := positionOf(s); found != end {
		t.fail("load", invariant.Violation{Kind: invariant.LoadMismatch})
	}
	if err := s.Close(); err != nil {
		t.fail("load", invariant.Violation{Kind: invariant.LoadFailed, Text: err.Error()})
	}
}
