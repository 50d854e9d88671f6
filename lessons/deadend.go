package lessons

// Astray says whether the solution of the step no longer reaches its goal from here. It tries that in a copy of the
// world; what was done already is refused there a second time, which does no harm. What etcdctl has done cannot be
// undone, so a lesson with ports leaves that to its hints.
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
		_ = ghost.ForkIfRewound() // as act does; a copy has room for branches
		astray = !reaches()
	}
	return astray, ghost.Close()
}
