package lessons

// DeadEnd reports whether the step's solution can no longer reach the goal from the current state. It runs the solution
// in a clone of the session and ignores errors from commands that were already issued. It always returns false for
// lessons with ports, because requests from etcdctl cannot be undone.
func (p *Player) Astray() (bool, error) {
	step, run, prog, ok := p.step()
	if !ok || run.met || run.waits(step) || step.Watched() || p.now() == run.start || p.lesson.Ports {
		return false, nil
	}
	ghost, err := p.Session().Clone()
	if err != nil {
		return false, err
	}
	j := judge{p: p, w: ghost.PredicateState()}
	reaches := func() bool {
		for i, c := range prog.goal {
			if !j.holds(c, step.Goal.Conditions[i]) {
				return false
			}
		}
		return true
	}
	astray := !reaches()
	for _, l := range step.way() {
		if !astray || bounded(ghost) != nil {
			break
		}
		_, _ = ghost.Exec(l.Text)
		_ = ghost.ForkIfRewound() // as in act; a clone has no branches yet
		astray = !reaches()
	}
	return astray, ghost.Close()
}
