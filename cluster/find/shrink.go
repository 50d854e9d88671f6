package find

import (
	"errors"
	"slices"
	"strings"

	"etcdscope/cluster/clock"
)

// maxShrinkRuns bounds the time that shrinking takes.
const maxShrinkRuns = 1500

// An edit returns a simpler variant of a list of steps, or nil if it does not apply. It does not change its argument.
type edit func([]step) []step

// shrinker simplifies a successful run, one attempt at a time. It works in passes, and repeats them all until none
// helps. It does so first with roles and then with the members that had them, because each form allows deletions that
// the other does not.
type shrinker struct {
	base     *trial
	best     []step
	edits    []edit // what remains of the current pass
	pass     int    // index in passes of the next pass
	improved bool   // whether a pass of this round has helped
	resolved bool   // whether roles have been replaced by members
	runs     int
}

// passes returns the edits of each pass for a run of n steps.
var passes = []func(n int) []edit{deleteBlocks, simplifySteps, deletePairs}

func newShrinker(base *trial, steps []step) *shrinker { return &shrinker{base: base, best: steps} }

func (s *shrinker) done() bool { return s.runs >= maxShrinkRuns }

// step tries the next edit that applies.
func (s *shrinker) step() error {
	for !s.done() {
		if len(s.edits) == 0 {
			s.nextPass()
			continue
		}
		candidate := s.edits[0](s.best)
		if s.edits = s.edits[1:]; candidate != nil {
			return s.try(candidate)
		}
	}
	return nil
}

func (s *shrinker) nextPass() {
	switch {
	case s.improved && s.pass >= len(passes)-1: // the last pass is expensive, so it waits until the others are exhausted
		s.pass, s.improved = 0, false
	case s.pass < len(passes):
	case s.resolved:
		s.runs = maxShrinkRuns
		return
	default:
		s.best, s.pass, s.resolved = slices.Clone(s.best), 0, true
		for i := range s.best {
			s.best[i].line = s.best[i].resolved
		}
	}
	s.edits = passes[s.pass](len(s.best))
	s.pass++
}

// try replays the candidate, and keeps it if it still satisfies the condition and is simpler.
func (s *shrinker) try(candidate []step) error {
	s.runs++
	t, err := s.base.clone()
	if err != nil {
		return err
	}
	if t.replay(candidate); t.found() && complexity(t.steps) < complexity(s.best) {
		s.best, s.improved = t.steps, true
	}
	return errors.Join(t.err, t.sim.Close())
}

// complexity measures how hard a run is to read. Commands count most, and a plain duration is easier to understand than
// most events.
func complexity(steps []step) (n int) {
	for _, s := range steps {
		switch {
		case s.line != "":
			n += 1000 + 10*strings.Count(s.line, " ")
		case s.until != "":
			n += 105
		default:
			n += 100
		}
	}
	return n
}

func without(steps []step, from, to int) []step {
	if to > len(steps) {
		return nil
	}
	return slices.Delete(append([]step{}, steps...), from, to)
}

// deleteBlocks deletes consecutive steps, halving their number down to one, as in delta debugging.
func deleteBlocks(n int) (edits []edit) {
	for size := (n + 1) / 2; size > 0; size /= 2 {
		for at := n - size; at >= 0; at -= max(1, size/2) {
			edits = append(edits, func(steps []step) []step { return without(steps, at, at+size) })
		}
	}
	return edits
}

// deletePairs deletes two steps that are not adjacent, such as a crash and its restart.
func deletePairs(n int) (edits []edit) {
	const maxSteps = 20
	for i := 0; i < n && n <= maxSteps; i++ {
		for j := i + 2; j < n; j++ {
			edits = append(edits, func(steps []step) []step { return without(without(steps, j, j+1), i, i+1) })
		}
	}
	return edits
}

// simplifySteps removes the optional flags of commands, and replaces waits for an event with waits for a round time.
func simplifySteps(n int) (edits []edit) {
	for i := range n {
		for _, simplify := range []func(step) step{withoutFlag("--via"), withoutFlag("--by"), timed} {
			edits = append(edits, func(steps []step) []step {
				if i >= len(steps) || simplify(steps[i]) == steps[i] {
					return nil
				}
				steps = slices.Clone(steps)
				steps[i] = simplify(steps[i])
				return steps
			})
		}
	}
	return edits
}

func withoutFlag(flag string) func(step) step {
	return func(s step) step {
		words := strings.Fields(s.line)
		if at := slices.Index(words, flag); at > 0 {
			s.line = strings.Join(slices.Delete(words, at, at+2), " ")
		}
		return s
	}
}

// timed turns a wait for an event into a wait for as long as it took, rounded up. It keeps the waits that tell a reader
// why the next command comes when it does.
func timed(s step) step {
	const round = 10 * clock.Millisecond
	if s.until == "" || s.took < s.limit && (s.until == "elected" || s.until == "client_response") {
		return s
	}
	return step{limit: max(1, (s.took+round-1)/round) * round}
}
