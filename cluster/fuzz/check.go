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

// Failure is a promise that a run has broken: of an invariant or of this package.
type Failure struct {
	invariant.Violation
	Counterexample Run // what led to it, for etcdscope run
	Consumed       int // as many of the run that was judged
	OriginalNodes  int // of the run of the seed
}

// Result is what a run has shown.
type Result struct {
	Seed     uint64
	Failures []Failure // what nothing excuses
	Exempted []Failure
	Coverage
}

// Failed says whether a run broke a promise.
func (v *Result) Failed(name string) bool {
	return slices.ContainsFunc(v.Failures, func(b Failure) bool { return b.Name == name })
}

// checker is a run that is judged.
type checker struct {
	*harness
	Result
	faultHistory   // what went wrong in it
	violationsSeen int
	now            clock.Time
	middle         position
	waited         int    // ticks of the last wait
	linesRun       int    // lines of the run
	stopAt         string // the promise whose end ends the trial; "": it goes on to its end
}

// position is a place in the history of a run, to be found again.
type position struct{ pos, events, state uint64 }

// maxEventsPerLine is how many events a line may take; most take a thousandth of it.
const maxEventsPerLine = 100_000

// Check executes the run, repairs all faults, and checks that the cluster recovers and that its history can be replayed.
// Temporary files go in dir, or in the system's default if dir is "". An error means that the check itself could not
// run, for example because the real disk is full.
func (r *Run) Check(dir string) (*Result, error) { return r.CheckUntil(dir, "") }

// CheckUntil plays a run to its end, lets all faults stop and lets the cluster recover. It ends early when the promise want
// is broken. dir is where its files may be; "" leaves that to the system.
func (r *Run) CheckUntil(dir, stopAt string) (v *Result, err error) {
	t := &checker{stopAt: stopAt}
	t.Seed = r.Config.Seed
	if t.harness, err = r.newHarness(session.Options{Dir: dir, Window: -1}); err != nil {
		return nil, err
	}
	defer func() {
		if p := recover(); p != nil { // inside of an event the session catches it
			t.fail("panic", invariant.Violation{Breach: invariant.Panicked, Text: fmt.Sprint(p)})
			v = &t.Result
		}
		err = errors.Join(err, t.cleanup())
	}()
	t.SetPatience(maxEventsPerLine)
	for i, line := range r.Lines {
		if i == len(r.Lines)/2 {
			t.middle = t.position()
		}
		t.linesRun++
		if _ = t.exec(line); t.halted() { // what is refused is left out
			return &t.Result, nil
		}
	}
	if t.checkRecovery(); !t.halted() {
		t.checkReplay(dir)
	}
	return &t.Result, nil
}

// halted says that there is no use in going on.
func (t *checker) halted() bool {
	endless := slices.ContainsFunc(t.Exempted, func(b Failure) bool { return b.Name == "ends" })
	return t.Failed("panic") || t.Failed("ends") || endless || t.Failed(t.stopAt)
}

// fail takes a broken promise down, and whether something excuses it.
func (t *checker) fail(name string, how invariant.Violation) {
	how.Name = name
	run := Run{t.Config(), slices.Clone(t.accepted)}
	b := Failure{how, run, t.linesRun, run.Config.Nodes}
	switch {
	case t.exempt(name):
		t.Exempted = append(t.Exempted, b)
	case !t.Failed(name): // the first time says enough
		t.Failures = append(t.Failures, b)
	}
}

// exec carries out a line and looks at what it brought.
func (t *checker) exec(line string) error {
	before, pos := t.View(), t.Pos()
	call, err := t.runLine(line)
	t.collectViolations()
	if err != nil || call == nil {
		return err
	}
	if t.Pos() >= pos+maxEventsPerLine {
		t.fail("ends", invariant.Violation{Breach: invariant.NeverEnds, Text: line, N: maxEventsPerLine})
	}
	t.countCommand(call)
	t.scanEvents(pos, before)
	return nil
}

// collectViolations takes over what the invariants found.
func (t *checker) collectViolations() {
	all := t.Violations()
	for _, v := range all[min(t.violationsSeen, len(all)):] {
		t.fail(v.Name, v)
	}
	t.violationsSeen = len(all)
}

// scanEvents looks at what has happened behind an event.
func (t *checker) scanEvents(after uint64, before *state.View) {
	for id := after + 1; id <= t.Pos(); id++ {
		e := t.Event(id)
		if e.At < t.now {
			t.fail("time", invariant.Violation{Breach: invariant.GoesBackInTime, Other: id})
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

// checkReplay goes back to the middle of the run and to its end again, and loads what it saves.
func (t *checker) checkReplay(dir string) {
	end := t.position()
	for _, m := range []position{t.middle, end} {
		if err := t.Seek(m.pos); m.events != 0 && (err != nil || t.position() != m) {
			t.fail("seek", invariant.Violation{Breach: invariant.PastDiffers, Other: m.pos})
			return
		}
	}
	var file bytes.Buffer
	if err := t.Save(&file); err != nil {
		t.fail("load", invariant.Violation{Breach: invariant.CannotSave, Text: err.Error()})
		return
	}
	s, err := session.Load("the saved run", &file, session.Options{Dir: dir, NoCheck: true})
	if err != nil {
		t.fail("load", invariant.Violation{Breach: invariant.CannotLoad, Text: err.Error()})
		return
	}
	if found := positionOf(s); found != end {
		t.fail("load", invariant.Violation{Breach: invariant.LoadsDifferently})
	}
	if err := s.Close(); err != nil {
		t.fail("load", invariant.Violation{Breach: invariant.CannotLoad, Text: err.Error()})
	}
}
