package i18n

import (
	"cmp"

	"etcdscope/cluster/invariant"
	"etcdscope/cluster/locale"
	"etcdscope/lessons/explain"
)

// Who comes by a link has had no lesson, and does not know what a term is or what it means to commit. The usual words
// of a moment serve where the book has no plainer ones.

var (
	plainlyBroken = Each("plainly.*.broken", invariant.NumViolationKinds)
	plainlyButton = Each("plainly.*.button", explain.Kind(explain.NumKinds))
)

// plainLine are the plainer words of a moment. They do not tell the unusual cases, which so keep the usual ones.
func plainLine(l Lang, m *explain.Situation) Narration {
	switch {
	case m.Joint || m.NoFsync || m.Uncertain || m.Disconnected || m.Value.If || m.Voters < 2, m.Kind == explain.TwoLeaders && m.Term != 0,
		m.Kind == explain.LogTruncated && m.N > 1:
		return Narration{}
	case m.Kind == explain.FreshRead && m.Value.None:
		return template(l, "plainly.not-found")
	case m.Partitioned:
		return template(l, "plainly.parted")
	case m.Kind == explain.NoQuorum && m.N == 0:
		return template(l, "plainly.nobody-runs")
	}
	return template(l, "plainly."+m.Kind.String())
}

// PlainHead makes a headline say what happened, and not what that is called.
func (n Names) PlainHead(l Lang, m *explain.Situation, w *Narration) {
	if m.Kind == explain.InvariantViolated {
		w.Headline = cmp.Or(plainlyBroken[m.Violation.Kind][l], w.Headline)
	} else if plain := plainLine(l, m); plain.Headline != "" {
		w.Name, w.Headline = locale.Format(plain.Name, n.arguments(l, m)...), plain.Headline
	}
}

// Plainly is the plainer sentence of a moment, or "".
func (n Names) Plainly(l Lang, m *explain.Situation) string {
	return locale.Format(plainLine(l, m).Text, n.arguments(l, m)...)
}

// ExplainPlainly is Explain with the plainer words.
func (n Names) ExplainPlainly(l Lang, a *explain.Explanation) (Narration, []EvidenceLine) {
	w, proofs := n.Explain(l, a)
	m := &a.Situation
	n.PlainHead(l, m, &w)
	w.Text = cmp.Or(n.Plainly(l, m), w.Text)
	if a.Reason == explain.LockHeld { // all holds: the last line is the place in the line, the others need a lesson
		proofs = proofs[max(0, len(proofs)-1):]
	}
	if m.Kind == explain.InvariantViolated && m.Suspect.Cause == explain.RuleDisabled { // the events that led there need a lesson
		proofs = []EvidenceLine{{Text: Text("play.promised").In(l, "promise", Invariant(l, m.Violation.Name))}}
	}
	if a.Reason == explain.DefaultReason && m.Kind == explain.AwaitingLeader { // they say who can win, which nobody has asked
		proofs = nil
	}
	if a.Reason == explain.DefaultReason || a.Reason == explain.LockHeld {
		w.Because = cmp.Or(locale.Format(plainLine(l, m).Because, n.arguments(l, m)...), w.Because)
	}
	return w, proofs
}

// ButtonToPress is Words.Do for who has buttons and does not look for keys.
func ButtonToPress(l Lang, k explain.Kind) string { return plainlyButton[k][l] }
