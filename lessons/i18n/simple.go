package i18n

import (
	"cmp"

	"etcdscope/cluster/invariant"
	"etcdscope/cluster/locale"
	"etcdscope/lessons/explain"
)

// Simple texts are for visitors who open a demo without having taken a lesson, and so do not know what a term or a
// commit is. Where the catalog has no simple text, the usual one applies.

var (
	simpleViolations = EnumTexts("plainly.*.broken", invariant.NumViolationKinds)
	buttonHints      = EnumTexts("plainly.*.button", explain.Kind(explain.NumKinds))
)

// simpleTemplate returns the simple narration of a situation. It is empty for special cases, which keep the usual text.
func simpleTemplate(l Lang, m *explain.Situation) Narration {
	switch {
	case m.Joint || m.OneWay || m.NoFsync || m.Uncertain || m.Disconnected || m.Value.Conditional || m.Voters < 2,
		m.Kind == explain.TwoLeaders && m.Term != 0, m.Kind == explain.LogTruncated && m.N > 1:
		return Narration{}
	case m.Kind == explain.FreshRead && m.Value.NotFound:
		return template(l, "plainly.not-found")
	case m.Partitioned:
		return template(l, "plainly.parted")
	case m.Kind == explain.NoQuorum && m.N == 0:
		return template(l, "plainly.nobody-runs")
	}
	return template(l, "plainly."+m.Kind.String())
}

// SimplifyHeadline replaces the headline in w with its simple version, if there is one.
func (n Names) SimplifyHeadline(l Lang, m *explain.Situation, w *Narration) {
	if m.Kind == explain.InvariantViolated {
		w.Headline = cmp.Or(simpleViolations[m.Violation.Kind][l], w.Headline)
	} else if plain := simpleTemplate(l, m); plain.Headline != "" {
		w.Name, w.Headline = locale.Format(plain.Name, n.arguments(l, m)...), plain.Headline
	}
}

// SimpleText returns the simple version of a situation's text, or "" if there is none.
func (n Names) SimpleText(l Lang, m *explain.Situation) string {
	return locale.Format(simpleTemplate(l, m).Text, n.arguments(l, m)...)
}

// ExplainSimply is like Explain, but prefers the simple texts and omits evidence that needs background knowledge.
func (n Names) ExplainSimply(l Lang, a *explain.Explanation) (Narration, []EvidenceLine) {
	w, evidence := n.Explain(l, a)
	m := &a.Situation
	n.SimplifyHeadline(l, m, &w)
	w.Text = cmp.Or(n.SimpleText(l, m), w.Text)
	if a.Reason == explain.LockHeld { // keep only the position in the queue
		evidence = evidence[max(0, len(evidence)-1):]
	}
	if m.Kind == explain.InvariantViolated && m.Diagnosis.Cause == explain.RuleDisabled {
		evidence = []EvidenceLine{{Text: Text("play.guarantee").In(l, "invariant", Invariant(l, m.Violation.Name))}}
	}
	if a.Reason == explain.DefaultReason && m.Kind == explain.AwaitingLeader {
		evidence = nil // the list of members that can win an election is too detailed here
	}
	if a.Reason == explain.DefaultReason || a.Reason == explain.LockHeld {
		w.Reason = cmp.Or(locale.Format(simpleTemplate(l, m).Reason, n.arguments(l, m)...), w.Reason)
	}
	return w, evidence
}

// ButtonHint is like Narration.Hint, but refers to a button instead of a key.
func ButtonHint(l Lang, k explain.Kind) string { return buttonHints[k][l] }
