package whatif

import (
	"math/bits"
	"slices"
)

// The functions in this file reach a verdict as if every replay were available at once. When they need one that is not,
// they note it in Search.needed and go on with a placeholder, but record no further conclusions. The search then runs
// that replay and calls decide again.

// result returns what the trial t observed.
func (x *Search) result(t trial) *observation {
	if seen := x.results[t]; seen != nil {
		return seen
	}
	if x.needed == nil {
		x.needed = &t
	}
	return &observation{present: true}
}

// gone reports whether the symptom goes away in the run without the given faults, with its original timing.
func (x *Search) gone(without set) bool { return !x.result(trial{without: without}).present }

// decide updates the finding from the replays so far.
func (x *Search) decide() {
	all := only(len(x.suspects)) - 1
	switch {
	case x.gone(0):
		x.conclude(NoSymptom, 0, 0)
	case all == 0 && !x.partial:
		x.conclude(NoFaults, 0, 0)
	case x.findNecessary():
	case x.gone(all):
		x.concludeSufficient(all)
	case x.partial:
		x.finding.CutShort = x.needed == nil
	default:
		x.conclude(NotAFault, 0, 0)
	}
}

// conclude records a verdict, unless it rests on a replay that has not run yet.
func (x *Search) conclude(v Verdict, causes, omitted set) {
	if x.needed != nil {
		return
	}
	f := &x.finding
	f.Verdict, f.Faults, f.Omitted = v, x.faults(causes), x.faults(omitted)
	if omitted != 0 {
		f.Outcome = x.symptom.outcome(x.results[trial{without: omitted}], f.Omitted[0].At)
	}
}

// faults returns the members of s, oldest first.
func (x *Search) faults(s set) (list []Fault) {
	for i, f := range slices.Backward(x.suspects) {
		if s.has(i) {
			list = append(list, f.Fault)
		}
	}
	return list
}

// findNecessary looks for faults without any one of which the symptom goes away, and reports whether it found some.
func (x *Search) findNecessary() bool {
	var causes, open, unsafe set
	for i := range x.suspects {
		if x.suspects[i].unsafe {
			unsafe |= only(i)
		}
		if !x.gone(only(i)) || x.onlyPicksLeader(i, causes) {
			continue
		}
		switch x.compare(i, 0) {
		case proved:
			causes |= only(i)
			x.concludeNecessary(causes)
		case neverSeenWithout:
			open |= only(i)
		}
	}
	// A rare symptom hardly recurs with other timing. If it cannot occur by itself and only one candidate is left, that
	// one is the cause by elimination. A violation needs a fault that Raft does not tolerate.
	switch kind := x.symptom.requires(); {
	case kind == unsafeFault && causes&unsafe == 0 && bits.OnesCount64(uint64(open&unsafe)) == 1:
		causes |= open & unsafe
	case kind == anyFault && causes == 0 && bits.OnesCount64(uint64(open)) == 1:
		causes = open
	}
	x.concludeNecessary(causes)
	// A tolerated fault, such as a power loss, is only the trigger. Several unsafe ones may stand in for each other.
	if x.symptom.requires() == unsafeFault && causes != 0 && causes&unsafe == 0 && x.gone(unsafe) {
		if behind := x.findSufficient(unsafe); behind != 0 {
			x.conclude(Redundant, behind, behind)
		}
	}
	return causes != 0
}

func (x *Search) concludeNecessary(causes set) {
	switch newest := causes & -causes; {
	case causes == 0:
	case causes == newest:
		x.conclude(OneCause, causes, newest)
	default:
		x.conclude(JointCause, causes, newest)
	}
}

// onlyPicksLeader reports whether suspect i is over, and matters because it decided which member was the leader when
// one of the later causes struck. Without it that cause hits another role, which says nothing about suspect i.
func (x *Search) onlyPicksLeader(i int, causes set) bool {
	for later := range i {
		if causes.has(later) && leaders(x.suspects[later].roles) != 0 && !x.suspects[i].lasting &&
			x.result(trial{without: only(i)}).otherLeader.has(later) {
			return true
		}
	}
	return false
}

// concludeSufficient handles a symptom that no single removal ends, but that goes away without all of the faults.
func (x *Search) concludeSufficient(all set) {
	causes, verdict := x.findSufficient(all), EachEnough
	if causes == 0 {
		verdict = Timing
	}
	for i := range x.suspects {
		if causes.has(i) && x.gone(all&^only(i)) {
			verdict = Redundant
		}
	}
	x.conclude(verdict, causes, causes)
}

// findSufficient returns two or more of the given faults that must all be removed to end the symptom, or none. It puts
// back, oldest first, every fault that does not bring the symptom back. Each of those left must then be shown to cause
// it.
func (x *Search) findSufficient(faults set) set {
	for i := range slices.Backward(x.suspects) {
		if rest := faults &^ only(i); rest != 0 && rest != faults && x.reliablyGone(rest) {
			faults = rest
		}
	}
	for i := range x.suspects {
		if faults.has(i) && (faults == only(i) || x.compare(i, faults&^only(i)) != proved) {
			return 0
		}
	}
	return faults
}

// reliablyGone is like gone, but also tries a few other timings, starting at the latest of the omitted faults.
func (x *Search) reliablyGone(without set) bool {
	const timings = 3
	for salt := range uint64(timings + 1) {
		t := trial{without: without, salt: salt}
		if salt > 0 {
			t.from = bits.TrailingZeros64(uint64(without))
		}
		if x.result(t).present {
			return false
		}
	}
	return true
}

// evidence is the result of comparing replays with and without a fault.
type evidence uint8

const (
	coincidence      evidence = iota // the symptom occurs without the fault too
	neverSeenWithout                 // the symptom is too rare to tell
	proved                           // the symptom is significantly more frequent with the fault
)

// A comparison takes up to maxPairs pairs of replays, or rarePairs if the symptom does not recur at all. At the given
// significance, six pairs suffice for a fault that always causes the symptom.
const (
	maxPairs     = 48
	rarePairs    = 16
	significance = 0.002
)

// compare replays the run with and without suspect i, with new random timings from the moment of that fault. The faults
// in others are omitted from both.
func (x *Search) compare(i int, others set) evidence {
	with, without := 0, 0
	for n := 1; n <= maxPairs && x.needed == nil && (n <= rarePairs || with > 0); n++ {
		if x.result(trial{others, uint64(n), i}).present {
			with++
		}
		if x.result(trial{others | only(i), uint64(n), i}).present {
			without++
		}
		switch {
		case fisher(with, without, n) < significance:
			return proved
		case without >= 3 && with < 2*without:
			return coincidence
		}
	}
	if without > 0 {
		return coincidence
	}
	return neverSeenWithout
}

// fisher returns the one-sided p-value of Fisher's exact test: the probability that the first of two groups of n
// replays has at least a of the a+b occurrences, if the groups do not differ.
func fisher(a, b, n int) (p float64) {
	for k := a; k <= min(n, a+b); k++ {
		p += choose(n, k) * choose(n, a+b-k)
	}
	return p / choose(2*n, a+b)
}

func choose(n, k int) float64 {
	c := 1.0
	for i := range k {
		c = c * float64(n-i) / float64(i+1)
	}
	return c
}
