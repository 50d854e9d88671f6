package fuzz

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"etcdscope/cluster/session"
)

// Consequence is what a scenario shows when its rule is disabled: a violated invariant or a worse metric. Both are
// empty if the scenario shows a failure that no invariant detects.
type Consequence struct {
	Invariant     string // the one that the header names with "shows=", or else the first to be violated
	Metric        string
	With, Without int64 // values of the metric, or Never
}

// parseOutcomes fills in c from the expected output of a scenario, which TestRules keeps up to date. This way a menu
// can announce every consequence without running anything.
func (c *Consequence) parseOutcomes(text string, lines []string) {
	for _, line := range lines {
		if name, ok := strings.CutPrefix(line, "count "); ok {
			c.Metric = name
		}
	}
	value := &c.With
	for line := range strings.SplitSeq(text, "\n") {
		switch words := strings.Fields(line); {
		case line == "without it:":
			value = &c.Without
		case len(words) < 2:
		case words[0] == c.Metric+":":
			_, _ = fmt.Sscan(words[1], value) // a malformed outcome would fail TestRules
		case words[1] == "violated:" && c.Invariant == "" && c.Metric == "":
			c.Invariant = words[0]
		}
	}
}

// Counterexamples returns the first scenario of each rule, in file order.
func Counterexamples() ([]RuleScenario, error) {
	all, err := RuleScenarios()
	seen := map[string]bool{}
	return slices.DeleteFunc(all, func(s RuleScenario) bool {
		again := seen[s.Rule]
		seen[s.Rule] = true
		return again
	}), err
}

// Counterexample is a scenario that has been played without its rule.
type Counterexample struct {
	*RuleScenario
	Session   *session.Session   // the caller must close it
	Violation *session.Violation // the violation of Consequence.Invariant, or nil if that is empty
}

// OpenCounterexample plays the named rule's scenario in a new session with the rule disabled. The session is positioned
// at the event that violates the announced invariant, with the rest of the scenario in its future, or else at the end.
func OpenCounterexample(rule string, o session.Options) (*Counterexample, error) {
	all, err := Counterexamples()
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(all, func(s RuleScenario) bool { return s.Rule == rule })
	if i < 0 {
		return nil, fmt.Errorf("rule %q has no counterexample", rule)
	}
	c := &Counterexample{RuleScenario: &all[i]}
	cfg := c.Config
	cfg.Off, o.NoCheck = append(slices.Clip(cfg.Off), rule), false
	if c.Session, err = session.New(cfg, o); err != nil {
		return nil, err
	}
	if err := c.play(); err != nil {
		return nil, errors.Join(err, c.Session.Close())
	}
	c.Session.MarkSaved()
	return c, nil
}

func (c *Counterexample) play() error {
	p := &player{harness: &harness{Session: c.Session}}
	if err := p.execAll(c.RuleScenario); err != nil || c.Invariant == "" {
		return err
	}
	for _, v := range c.Session.Violations() {
		if v.Name == c.Invariant {
			c.Violation = &v
			return c.Session.Seek(v.Event)
		}
	}
	return fmt.Errorf("the counterexample of %s does not violate %s", c.Rule, c.Invariant)
}
