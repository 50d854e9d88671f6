package i18n

import (
	"strconv"
	"strings"

	"etcdscope/cluster/locale"
	"etcdscope/lessons/explain"
)

// spokenEvidence holds the evidence as complete sentences, for screen readers.
var spokenEvidence = loadConditions("evidence.*.aloud", explain.NumStatements)

// isolated is the text used instead of that of explain.Reachable when a member reaches no other member.
var isolated = conditionText{
	Text("evidence.alone"),
	Text("evidence.alone.not"),
}

// noReplicas replaces the text of explain.ReplicaCount if the count is zero.
var noReplicas = conditionText{holds: Text("evidence.no-copy")}

// EvidenceSentence returns a piece of evidence as a complete sentence, which needs no mark or member name beside it.
func (n Names) EvidenceSentence(l Lang, p *explain.Evidence) string {
	text := spokenEvidence[p.Statement]
	switch {
	case p.Statement == explain.HeartbeatsMissing && p.HeartbeatFault != explain.NoHeartbeatFault:
		text.holds[l] = Text("silence." + p.HeartbeatFault.String())[l]
	case p.Statement == explain.Reachable && p.Members.Len() == 1:
		text = isolated
	case p.Statement == explain.ReplicaCount && p.N == 0:
		text = noReplicas
	}
	return locale.Format(text.in(l, p.Mark != explain.Fails),
		"who", Member(p.Member), "members", MemberList(l, p.Members.All()), "client", n.Client(l, p.Client),
		"value", Value(l, p.Value), "key", truncate(p.Value.Key, keyRunes),
		"n", strconv.Itoa(p.N), "need", strconv.Itoa(p.Quorum), "text", p.Text,
	)
}

// ForScreenReader removes the backquotes around commands, which a screen reader would pronounce.
func ForScreenReader(text string) string { return strings.ReplaceAll(text, "`", "") }
