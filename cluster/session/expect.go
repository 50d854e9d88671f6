package session

import (
	"etcdscope/cluster/command"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/predicate"
	"etcdscope/cluster/reply"
)

// expect returns an error unless p holds at the current position.
func (s *Session) expect(p *predicate.Predicate) error {
	holds, err := p.Eval(s.PredicateState())
	if holds || err != nil {
		return err
	}
	return &errdefs.CommandError{
		Reason: errdefs.AssertionFailed, Text: p.Source, Detail: p.FormatOperands(s.PredicateState()),
	}
}

// execRepeat executes the lines of a repeat command. All iterations share one event budget.
func (s *Session) execRepeat(c *command.Call) (a reply.Result, err error) {
	budget := s.eventBudget
	defer func() { s.eventBudget = budget }()
	for range c.N {
		for _, line := range c.Lines {
			from := s.pos
			if a, err = s.Exec(line); err != nil || a.Code == reply.Interrupted {
				return a, err
			}
			if budget > 0 && s.pos > from {
				s.eventBudget = max(1, s.eventBudget-int(s.pos-from))
			}
		}
	}
	return a, nil
}
