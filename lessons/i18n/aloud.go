package i18n

import (
	"strconv"
	"strings"

	"etcdscope/cluster/locale"
	"etcdscope/lessons/explain"
)

// proofs are the lines that show why, as whole sentences for a screen reader. Where a line does not hold there may be
// another one.
var proofs = conditionWordsOf("evidence.*.aloud", explain.NumStatements)

// alone is said of a member that reaches no other.
var alone = conditionWords{
	Text("evidence.alone"),
	Text("evidence.alone.not"),
}

// noCopy is said of a write that no member stores.
var noCopy = conditionWords{holds: Text("evidence.no-copy")}

// EvidenceAloud says one line that shows why as a sentence, for a reader that does not see its place and its mark.
func (n Names) EvidenceAloud(l Lang, p *explain.Evidence) string {
	words := proofs[p.Statement]
	switch {
	case p.Statement == explain.NotHeard && p.Silence != explain.Heard:
		words.holds[l] = Text("silence." + p.Silence.String())[l]
	case p.Statement == explain.Reached && p.Members.Len() == 1:
		words = alone
	case p.Statement == explain.ReplicaCount && p.N == 0:
		words = noCopy
	}
	return locale.Format(words.words(l, p.Mark != explain.Fails),
		"who", Member(p.Who), "members", MembersAloud(l, p.Members.All()), "client", n.Client(l, p.Client),
		"value", Value(l, p.Value), "key", truncate(p.Value.Key, keyRunes),
		"n", strconv.Itoa(p.N), "need", strconv.Itoa(p.Need), "text", p.Text,
	)
}

// Aloud is a text for a screen reader: commands lose their marks.
func Aloud(text string) string { return strings.ReplaceAll(text, "`", "") }
