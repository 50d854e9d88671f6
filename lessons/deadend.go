package lessons

import "errors"

// IsDeadEnd reports whether the step's solution can no longer reach the goal from the current state. It runs the
// solution in a clone of the session and ignores errors from commands that were already issued. It always returns false
// for lessons with ports, because requests from etcdctl cannot be undone, and for puzzles, which have other
// solutions.
func (p *Player) IsDeadEnd() (bool, error) {
	step, run, prog, ok := p.step()
	if !ok || run.met || run.waits(step) || step.WatchOnly() || p.now() == run.start || p.lesson.UsesEtcdctl {
		return false, nil
	}
	if len(step.Moves) > 0 {
		return false, nil
	}
	clone, err := p.Session().Clone()
	if err != nil {
		return false, err
	}
	j := evaluator{p: p, w: clone.PredicateState()}
	reaches := func() bool {
		for i, c := range prog.goal {
			if !j.holds(c, step.Goal.Conditions[i]) {
				return false
			}
		}
		return true
	}
	reached := false
	done := func() bool {
		_ = clone.ForkIfRewound() // cannot fail, because a clone has no branches yet
		reached = reached || reaches()
		return reached
	}
	err = tryLines(clone, step.expandedSolution(), done)
	stuck := err == nil && !done()
	return stuck, errors.Join(err, clone.Close())
}
