package fuzz

import (
	"embed"
	"fmt"
	"strings"

	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
)

// RuleScenario shows what a rule is good for: it ends differently without it.
type RuleScenario struct {
	Rule, Description string
	Config            config.Config // with another rule off if that one covers this one
	Lines             []string      // of the command language, or as Play says
}

// ruleFiles hold the stories, each with what comes of it with its rule and without.
//
//go:embed rules
var ruleFiles embed.FS

// RuleScenarios lists the ready stories, by file and place.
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

// parseRuleScenario reads comments that say why, a head such as "rule NAME nodes=5 seed=2 profile=etcd", and lines up to ----.
func parseRuleScenario(text string) (s RuleScenario, ok bool) {
	s.Config = config.Config{Nodes: 3, Seed: 1}
	text, _, ok = strings.Cut(text, "\n----")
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
	return s, ok && s.Rule != ""
}

// set takes over a part of the configuration.
func (s *RuleScenario) set(arg string) {
	switch name, value, _ := strings.Cut(arg, "="); name {
	case "nodes":
		_, _ = fmt.Sscan(value, &s.Config.Nodes) // TestRules plays them all
	case "seed":
		_, _ = fmt.Sscan(value, &s.Config.Seed)
	case "profile":
		s.Config.Profile = value
	case "covered":
		s.Config.Off = []string{value}
	}
}

// Comparison is what becomes of a story with its rule and without.
type Comparison struct {
	*RuleScenario
	With, Without *Outcome
}

// Compare plays a story twice.
func (s *RuleScenario) Compare(dir string) (*Comparison, error) {
	with, err := s.Play(dir)
	if err != nil {
		return nil, err
	}
	without, err := s.Play(dir, s.Rule)
	return &Comparison{s, with, without}, err
}

// FirstViolation is the first promise that breaks without the rule, or nil.
func (m *Comparison) FirstViolation() *session.Violation {
	if len(m.Without.Violations) == 0 {
		return nil
	}
	return &m.Without.Violations[0]
}
