package i18n

import (
	"strconv"
	"strings"

	"etcdscope/cluster/locale"
	"etcdscope/lessons/explain"
)

// EvidenceLine is one line that shows why something is so.
type EvidenceLine struct {
	Mark explain.Mark
	Name string // the member that it is about, before the mark; may be empty
	Text string
	Span explain.Span // how long it took, where that says more
}

// reasons are sentences that depend on how the members stand.
var reasons = Each("reason.*", explain.NumReasons)

// shared are the sentences of reasons that hold for all members that one command met.
var shared = Each("reason.*.several", explain.NumReasons)

// facts are the lines that show why: in the order mark, name, words.
var facts = Each("evidence.*", explain.NumStatements)

// Explain says why a moment is as it is: its words, with the reason that fits, and what shows it.
func Explain(l Lang, a *explain.Explanation) (Narration, []EvidenceLine) {
	return Names(nil).Explain(l, a)
}

// Explain says why a moment is as it is, and calls clients by their names.
func (n Names) Explain(l Lang, a *explain.Explanation) (Narration, []EvidenceLine) {
	w := n.Situation(l, &a.Situation)
	if a.Situation.Kind == explain.InvariantViolated { // the suspect is the reason here
		w.Text = n.violation(l, &a.Situation.Violation)
	}
	if a.Reason != explain.DefaultReason {
		reason := reasons[a.Reason][l]
		if all := shared[a.Reason][l]; all != "" && a.Situation.All != 0 {
			reason = all
		}
		w.Because = locale.Format(reason, n.arguments(l, &a.Situation)...)
	}
	lines := make([]EvidenceLine, len(a.Evidence))
	for i := range a.Evidence {
		lines[i] = n.proof(l, &a.Evidence[i])
	}
	return w, lines
}

// Evidence says one line that shows why.
func Evidence(l Lang, p *explain.Evidence) EvidenceLine { return Names(nil).proof(l, p) }

func (n Names) proof(l Lang, p *explain.Evidence) EvidenceLine {
	out := EvidenceLine{Mark: p.Mark, Span: p.Span}
	if p.Who != 0 {
		out.Name = Member(p.Who)
	}
	out.Text = locale.Format(facts[p.Statement][l],
		"members", strings.Join(MemberNames(p.Members.All()), " "), "client", n.Client(l, p.Client),
		"value", Value(l, p.Value), "key", truncate(p.Value.Key, keyRunes),
		"n", strconv.Itoa(p.N), "need", strconv.Itoa(p.Need), "text", p.Text,
	)
	if p.Statement == explain.NotHeard && p.Silence != explain.Heard {
		out.Text = Text("silence." + p.Silence.String() + ".short")[l]
	}
	return out
}

// suspects say what most likely broke a promise.
var suspects = Each("cause.*", explain.NumCauses)

// suspect says what most likely broke a promise, or nothing if that was not looked for.
func likelyCause(l Lang, s *explain.Suspect) string {
	return suspects[s.Cause].In(l, "who", Member(s.Who), "rule", s.Rule,
		"from", strconv.FormatInt(s.From, 10), "to", strconv.FormatInt(s.To, 10))
}
