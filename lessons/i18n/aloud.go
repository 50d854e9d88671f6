package i18n

import (
	"strconv"
	"strings"

	"etcdscope/cluster/locale"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
)

// proofs are the lines that show why, as whole sentences for a screen reader. Where a line does not hold there may be
// another one.
var proofs = conditionWordsOf("fact.*.aloud", explain.NumStatements)

// alone is said of a member that reaches no other.
var alone = conditionWords{
	Text("fact.alone"),
	Text("fact.alone.not"),
}

// noCopy is said of a write that no member stores.
var noCopy = conditionWords{holds: Text("fact.no-copy")}

// EvidenceAloud says one line that shows why as a sentence, for a reader that does not see its place and its mark.
func (n Names) EvidenceAloud(l Lang, p *explain.Evidence) string {
	words := proofs[p.Statement]
	switch {
	case p.Statement == explain.NotHeard && p.Silence != explain.Heard:
		words.holds[l] = silences[p.Silence][l].text
	case p.Statement == explain.Reached && p.Members.Len() == 1:
		words = alone
	case p.Statement == explain.ReplicaCount && p.N == 0:
		words = noCopy
	}
	return locale.Format(words.words(l, p.Mark != explain.Fails),
		"who", Member(p.Who), "members", MembersAloud(l, p.Members.All()), "client", n.Client(l, p.Client),
		"value", Value(l, p.Value), "key", short(p.Value.Key, keyRunes),
		"n", strconv.Itoa(p.N), "need", strconv.Itoa(p.Need), "text", p.Text,
	)
}

// MembersAloud names members as in speech: n1, n2 and n3.
func MembersAloud(l Lang, ids []raft.ID) string {
	if last := len(ids) - 1; l == English && last > 0 {
		return Members(l, ids[:last]) + " and " + Member(ids[last])
	}
	return Members(l, ids)
}

// Aloud is a text for a screen reader: commands lose their marks.
func Aloud(text string) string { return strings.ReplaceAll(text, "`", "") }
