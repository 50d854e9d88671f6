package searchtext

import (
	"slices"

	"etcdscope/cluster/fuzz"
	"etcdscope/cluster/invariant"
	"etcdscope/lessons/i18n"
)

// titles holds the standard names of the invariants, and order lists them with those of the Raft paper first.
var titles, order = i18n.Texts("invariant-name.*"), i18n.Keys("invariant-name.*")

// InvariantTitle returns the standard name of an invariant, such as "Log Matching" for log_matching.
func InvariantTitle(l i18n.Lang, name string) string { return titles[name][l] }

// InvariantStatus describes an invariant and whether it has held so far.
type InvariantStatus struct {
	invariant.Info
	Title, Statement string
	Violation        *invariant.Violation // the first one, or nil
}

// Invariants returns all invariants that are checked, given the violations of a run.
func Invariants(l i18n.Lang, violations []invariant.Violation) (all []InvariantStatus) {
	for _, info := range invariant.Names() {
		s := InvariantStatus{Info: info, Title: InvariantTitle(l, info.Name), Statement: i18n.Invariant(l, info.Name)}
		if i := slices.IndexFunc(violations, func(v invariant.Violation) bool { return v.Name == info.Name }); i >= 0 {
			s.Violation = &violations[i]
		}
		all = append(all, s)
	}
	slices.SortStableFunc(all, func(a, b InvariantStatus) int {
		return slices.Index(order, a.Name) - slices.Index(order, b.Name)
	})
	return all
}

// InvariantLines is like Invariants, but returns one line of text for each invariant.
func InvariantLines(l i18n.Lang, violations []invariant.Violation) (lines []string) {
	for _, s := range Invariants(l, violations) {
		status := i18n.Text("invariants.holds")[l]
		if s.Violation != nil {
			status = i18n.Text("invariants.violated").With(l, "n", s.Violation.Event)
		}
		lines = append(lines, i18n.Text("invariants.line").In(l,
			"title", s.Title, "name", s.Name, "status", status, "statement", s.Statement))
	}
	return lines
}

// Announcement says in one sentence what a rule's counterexample will show.
func Announcement(l i18n.Lang, s *fuzz.RuleScenario) string {
	switch {
	case s.Invariant != "":
		return i18n.Text("counterexample.violates").In(l, "invariant", InvariantTitle(l, s.Invariant))
	case s.Metric != "":
		return i18n.RuleBenefit(l, s.Metric, s.With, s.Without)
	}
	return i18n.RuleViolation(l, s.Rule, nil)
}

// Conclusion says what a counterexample has shown.
func Conclusion(l i18n.Lang, c *fuzz.Counterexample) string {
	text := Announcement(l, c.RuleScenario)
	if c.Violation != nil {
		text = i18n.Text("counterexample.violated").In(l, "rule", c.Rule, "invariant", InvariantTitle(l, c.Invariant))
	}
	for _, other := range c.Config.Off {
		text += i18n.Text("counterexample.also-off").In(l, "rule", other)
	}
	return text
}
