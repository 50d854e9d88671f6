package whatif

import (
	"errors"
	"math/bits"
	"slices"
	"strconv"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
)

// Verdict is the kind of answer that a Search gives. Its value is part of a message catalog key.
type Verdict string

// The verdicts. Their comments refer to Finding.Faults.
const (
	Unknown    Verdict = "unknown"    // nothing has been shown yet
	NoSymptom  Verdict = "no-symptom" // there is nothing to explain, such as a request that takes its normal time
	NoFaults   Verdict = "no-faults"  // no fault preceded the symptom
	NotAFault  Verdict = "no-cause"   // the symptom also occurs without any of the faults
	OneCause   Verdict = "one"        // the symptom goes away without the one fault
	JointCause Verdict = "joint"      // the symptom goes away without any one of the faults
	EachEnough Verdict = "each"       // each of the faults causes the symptom by itself
	Redundant  Verdict = "redundant"  // the symptom goes away only without all of these faults at once
	Timing     Verdict = "timing"     // the symptom depends on exact timing, so no fault could be singled out
	TooLarge   Verdict = "too-large"  // the cluster holds too much data to be replayed; see session.Session.Large
)

// Finding is the result of a Search.
type Finding struct {
	Verdict  Verdict
	Faults   []Fault // the causes, oldest first
	Omitted  []Fault // the causes without which Outcome was observed
	Outcome  Outcome
	CutShort bool // whether the search was canceled or reached a limit, so that there may be further causes
	Replays  int  // number of replays so far
}

// Outcome is what happens instead of the symptom in a replay without its cause.
type Outcome struct {
	Kind   OutcomeKind
	Member raft.ID
	Time   clock.Time // time of the election for LeaderElected, and latency for RequestSucceeds
}

// OutcomeKind classifies an Outcome. Its value is part of a message catalog key.
type OutcomeKind string

// The kinds of outcomes.
const (
	DoesNotHappen   OutcomeKind = "nothing"
	LeaderStays     OutcomeKind = "stays"
	LeaderElected   OutcomeKind = "elected"
	MemberFollows   OutcomeKind = "follows"
	MemberRuns      OutcomeKind = "runs"
	RequestSucceeds OutcomeKind = "succeeds"
	InvariantHolds  OutcomeKind = "holds"
)

// TwinCommand returns the command line that shows the run without f.Omitted as a twin, or "" if there is none.
func (f *Finding) TwinCommand() string {
	if len(f.Omitted) == 1 && f.Omitted[0].Event == 0 {
		return "twin rule " + f.Omitted[0].Rule + " on"
	}
	if len(f.Omitted) == 0 || f.Omitted[0].Event == 0 {
		return ""
	}
	line := "twin without"
	for _, x := range f.Omitted {
		line += " @" + strconv.FormatUint(x.Event, 10)
	}
	return line
}

// Next returns the ID of the event to explain after a, or 0. The recorded causes of an event come first, because they
// show how a fault led to it. Where they end, and for a lasting state, it is the latest of the causes in f.
func (f *Finding) Next(a *explain.Explanation) uint64 {
	m := &a.Situation
	recorded := m.Event != 0 && m.Kind != explain.WriteTimedOut && m.Kind != explain.ReadTimedOut
	if len(f.Faults) == 0 || recorded && a.Cause != 0 {
		return a.Cause
	}
	if id := f.Faults[len(f.Faults)-1].Event; id != m.Event {
		return id
	}
	return 0
}

// maxWork is the number of replayed events after which a search gives up.
const maxWork = 2_000_000

// setupWork is the cost of starting a replay, in events.
const setupWork = 300

// Search looks for the faults that caused one situation. Between its steps the run may continue, but its history must
// not change.
type Search struct {
	run      *session.Session
	pos      uint64         // last event of run that the question covers
	commands []*event.Event // commands up to pos
	timing   *config.Timing
	symptom  symptom
	checked  bool // whether the replays check invariants

	suspects []suspect      // newest first
	index    map[uint64]int // position in suspects by event ID
	partial  bool           // whether some faults are not among the suspects

	results map[trial]*observation
	needed  *trial  // first trial that decide asked for and that has no result
	current *replay // the trial in progress, or nil
	work    int
	done    bool
	finding Finding
}

// NewSearch prepares a search for the cause of the situation m, which describes the run s at the instant at. It returns
// nil if m is not a symptom of a fault, such as a successful write. It replays nothing yet. The caller must call Step
// until the search is done, or Cancel.
func NewSearch(s *session.Session, at *explain.Instant, m *explain.Situation) *Search {
	x := &Search{run: s, timing: &at.View.Config.Timing, results: map[trial]*observation{}, index: map[uint64]int{}}
	if x.symptom, x.pos = symptomOf(s, at, m); x.symptom == nil {
		return nil
	}
	x.checked = m.Kind == explain.InvariantViolated
	x.commands = slices.DeleteFunc(Commands(s), func(e *event.Event) bool { return e.ID > x.pos })
	x.suspects, x.partial = suspectsOf(s, x.commands, at.View)
	for i := range x.suspects {
		x.index[x.suspects[i].Event] = i
	}
	if x.finding.Verdict = Unknown; s.Large() {
		x.finding.Verdict, x.done = TooLarge, true
	}
	return x
}

// Finding returns what the search has shown so far.
func (x *Search) Finding() *Finding {
	x.finding.Replays = len(x.results)
	return &x.finding
}

// Step replays about the given number of events and reports whether the search is done. An error, such as history that
// has been trimmed in the meantime, cuts the search short.
func (x *Search) Step(events int) (done bool, err error) {
	for limit := x.work + events; !x.done && x.work < limit && err == nil; {
		if x.current == nil {
			err = x.nextTrial()
		} else {
			err = x.continueTrial()
		}
	}
	if err != nil || x.work > maxWork {
		err = errors.Join(err, x.Cancel())
	}
	return x.done, err
}

// nextTrial starts the replay that the verdict depends on next, or ends the search if there is none.
func (x *Search) nextTrial() (err error) {
	x.needed = nil
	if x.decide(); x.needed == nil {
		x.done = true
		return nil
	}
	x.work += setupWork
	x.current, err = x.begin(*x.needed)
	return err
}

func (x *Search) continueTrial() error {
	r := x.current
	x.work++
	if done, err := r.step(); !done || err != nil {
		return err
	}
	seen := r.seen
	if r.trial == (trial{}) {
		x.symptom.calibrate(&seen)
	}
	seen.present = x.symptom.present(&seen, x.testedAt(r.trial))
	seen.leader = raft.ID(r.s.View().LeaderID())
	x.results[r.trial], x.current = &seen, nil
	return r.s.Close()
}

// testedAt returns the time of the latest fault that the trial t is about.
func (x *Search) testedAt(t trial) clock.Time {
	switch {
	case t.salt != 0:
		return x.suspects[t.from].At
	case t.without != 0:
		return x.suspects[bits.TrailingZeros64(uint64(t.without))].At
	}
	return 0
}

// Cancel ends the search and releases its replay. The causes that have been proved remain in the Finding.
func (x *Search) Cancel() error {
	x.finding.CutShort = x.finding.CutShort || !x.done
	r := x.current
	if x.done, x.current = true, nil; r == nil {
		return nil
	}
	return r.s.Close()
}
