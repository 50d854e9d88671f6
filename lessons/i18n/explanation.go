package i18n

import (
	"strconv"
	"strings"

	"etcdscope/cluster/locale"
	"etcdscope/lessons/explain"
)

// EvidenceLine is one line of evidence for an explanation.
type EvidenceLine struct {
	Mark explain.Mark
	Name string // the member that the line is about, or ""
	Text string
	Span explain.Span // interval of the request that the line is about, or zero
}

var reasons = EnumTexts("reason.*", explain.NumReasons)

// groupReasons holds the plural texts of the reasons, used when one command affected several members.
var groupReasons = EnumTexts("reason.*.several", explain.NumReasons)

var evidenceTexts = EnumTexts("evidence.*", explain.NumStatements)

// Explain is like Names.Explain, with clients referred to by number.
func Explain(l Lang, a *explain.Explanation) (Narration, []EvidenceLine) {
	return Names(nil).Explain(l, a)
}

// Explain returns the narration of the explained situation with the reason that applies, and the lines of evidence.
func (n Names) Explain(l Lang, a *explain.Explanation) (Narration, []EvidenceLine) {
	w := n.Situation(l, &a.Situation)
	if a.Situation.Kind == explain.InvariantViolated { // the likely cause is shown only in Narration.Reason
		w.Text = n.violation(l, &a.Situation.Violation)
	}
	if a.Reason != explain.DefaultReason {
		reason := reasons[a.Reason][l]
		if all := groupReasons[a.Reason][l]; all != "" && a.Situation.Affected != 0 {
			reason = all
		}
		w.Reason = locale.Format(reason, n.arguments(l, &a.Situation)...)
	}
	lines := make([]EvidenceLine, len(a.Evidence))
	for i := range a.Evidence {
		lines[i] = n.evidence(l, &a.Evidence[i])
	}
	return w, lines
}

// Evidence returns the line for a piece of evidence. Clients are referred to by number.
func Evidence(l Lang, p *explain.Evidence) EvidenceLine { return Names(nil).evidence(l, p) }

func (n Names) evidence(l Lang, p *explain.Evidence) EvidenceLine {
	out := EvidenceLine{Mark: p.Mark, Span: p.Span}
	if p.Member != 0 {
		out.Name = Member(p.Member)
	}
	out.Text = locale.Format(evidenceTexts[p.Statement][l],
		"members", strings.Join(MemberNames(p.Members.All()), " "), "client", n.Client(l, p.Client),
		"value", Value(l, p.Value), "key", truncate(p.Value.Key, keyRunes),
		"n", strconv.Itoa(p.N), "need", strconv.Itoa(p.Quorum), "text", p.Text,
	)
	if p.Statement == explain.HeartbeatsMissing && p.HeartbeatFault != explain.NoHeartbeatFault {
		out.Text = Text("silence." + p.HeartbeatFault.String() + ".short")[l]
	}
	return out
}

var causes = EnumTexts("cause.*", explain.NumCauses)

// likelyCause describes the most likely cause of a violation. It returns "" for the zero Diagnosis.
func likelyCause(l Lang, s *explain.Diagnosis) string {
	return causes[s.Cause].In(l, "who", Member(s.Member), "rule", s.Rule,
		"from", strconv.FormatInt(s.From, 10), "to", strconv.FormatInt(s.To, 10))
}
