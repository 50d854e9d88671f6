package fuzz

import (
	"embed"
	"fmt"
	"strings"

	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
)

// RuleScenario demonstrates the purpose of a rule: its outcome is different when the rule is disabled.
type RuleScenario struct {
	Rule, Description string
	Config            config.Config // may disable a second rule that would hide the effect of the tested one
	Lines             []string      // command lines, or the directives described at Play
	Consequence
}

// ruleFiles holds the scenarios, each with its expected outcomes with and without the rule.
//
//go:embed rules
var ruleFiles embed.FS

// RuleScenarios returns the built-in scenarios, in file order.
func RuleScenarios() (all []RuleScenario, err error) {
	files, err := ruleFiles.ReadDir("rules")
	if err != nil {
		return nil, err
	}
	for _, f := range files {
		text, err := ruleFiles.ReadFile("rules/" + f.Name())
		if err != nil {
			return nil, err
		}
		for part := range strings.SplitSeq(string(text), "\n\n") {
			if s, ok := parseRuleScenario(part); ok {
				all = append(all, s)
			}
		}
	}
	return all, nil
}

// parseRuleScenario parses a description in comments, a header such as "rule NAME nodes=5 seed=2 profile=etcd", the
// lines up to "----", and the outcomes that follow.
func parseRuleScenario(text string) (s RuleScenario, ok bool) {
	s.Config = config.Config{Nodes: 3, Seed: 1}
	text, outcomes, ok := strings.Cut(text, "\n----")
	for line := range strings.SplitSeq(strings.TrimSpace(text), "\n") {
		why, comment := strings.CutPrefix(line, "# ")
		head, rule := strings.CutPrefix(line, "rule ")
		switch {
		case comment && s.Rule == "":
			s.Description = strings.TrimSpace(s.Description + " " + why)
		case rule && s.Rule == "":
			name, args, _ := strings.Cut(head, " ")
			s.Rule = name
			for arg := range strings.FieldsSeq(args) {
				s.set(arg)
			}
		default:
			s.Lines = append(s.Lines, line)
		}
	}
	s.parseOutcomes(outcomes, s.Lines)
	return s, ok && s.Rule != ""
}

// set applies one NAME=VALUE argument of the header.
func (s *RuleScenario) set(arg string) {
	switch name, value, _ := strings.Cut(arg, "="); name {
	case "nodes":
		_, _ = fmt.Sscan(value, &s.Config.Nodes) // a malformed scenario would fail TestRules
	case "seed":
		_, _ = fmt.Sscan(value, &s.Config.Seed)
	case "profile":
		s.Config.Profile = value
	case "shows":
		s.Invariant = value
	case "covered":
		s.Config.Off = []string{value}
	}
}

// Comparison holds the outcomes of a scenario with its rule enabled and disabled.
type Comparison struct {
	*RuleScenario
	With, Without *Outcome
}

// Compare plays the scenario with and without its rule.
func (s *RuleScenario) Compare(dir string) (*Comparison, error) {
	with, err := s.Play(dir)
	if err != nil {
		return nil, err
	}
	without, err := s.Play(dir, s.Rule)
	return &Comparison{s, with, without}, err
}

// FirstViolation returns the first invariant violation that occurs without the rule, or nil.
func (m *Comparison) FirstViolation() *session.Violation {
	if len(m.Without.Violations) == 0 {
		return nil
	}
	return &m.Without.Violations[0]
}
