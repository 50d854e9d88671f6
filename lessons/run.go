package lessons

import (
	"etcdscope/cluster/clock"
)

// RunTo advances to simulated time t, by at most maxEvents events (0 for no limit), evaluating the step after each. It
// stops early if the step succeeds or fails, and reports whether t was reached.
func (p *Player) RunTo(t clock.Time, maxEvents int) (bool, error) {
	step, run, _, ok := p.step()
	if !ok {
		return p.Session().RunTo(t, maxEvents)
	}
	if run.waits(step) && !p.lesson.UsesEtcdctl { // etcdctl requests must be served even before the answer
		return false, ErrUnanswered
	}
	before := p.verdict()
	for n := 0; maxEvents == 0 || n < maxEvents; n++ {
		reached, err := p.Session().RunTo(t, 1)
		if err == nil {
			err = p.Check()
		}
		if reached || err != nil {
			return reached, err
		}
		if p.verdict() != before {
			return false, nil
		}
	}
	return false, nil
}

// verdict is the status of a step.
type verdict struct{ met, failed bool }

func (p *Player) verdict() verdict {
	_, run, _, ok := p.step()
	return verdict{ok && run.met, ok && run.failure.Failed()}
}
