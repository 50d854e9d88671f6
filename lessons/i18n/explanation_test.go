package i18n

import (
	"strings"
	"testing"

	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n/i18ntest"
)

// maxEvidenceRunes limits a line of evidence with short arguments.
const maxEvidenceRunes = 28

func TestEveryExplanationHasText(t *testing.T) {
	for r := explain.DefaultReason + 1; r < explain.NumReasons; r++ {
		a := explain.Explanation{Situation: *example(explain.NoLeader), Reason: r}
		en, _ := Explain(English, &a)
		zh, _ := Explain(Chinese, &a)
		i18ntest.CheckSentence(t, en.Reason, zh.Reason)
		a.Situation.Affected = 1<<1 | 1<<2 | 1<<3
		en, _ = Explain(English, &a)
		zh, _ = Explain(Chinese, &a)
		i18ntest.CheckSentence(t, en.Reason, zh.Reason)
	}
	value := explain.Value{Key: "a", Value: "1"}
	for fact := explain.NoStatement + 1; fact < explain.NumStatements; fact++ {
		p := explain.Evidence{Statement: fact, Member: 1, Client: 1, Value: value, N: 2, Quorum: 3, Text: "x"}
		for _, l := range []Lang{English, Chinese} {
			line := Evidence(l, &p)
			known := line.Text != "" || strings.Contains(evidenceTexts[fact][l], "{members}")
			if !known || strings.ContainsAny(line.Text, "{}") || len([]rune(line.Text)) > maxEvidenceRunes {
				t.Errorf("statement %v: malformed text %q", fact, line.Text)
			}
		}
	}
}

func TestEveryStatementHasSpokenText(t *testing.T) {
	for fact := explain.NoStatement + 1; fact < explain.NumStatements; fact++ {
		for _, mark := range []explain.Mark{explain.Holds, explain.Fails} {
			p := explain.Evidence{
				Mark: mark, Statement: fact, Member: 1, Client: 1, Value: explain.Value{Key: "a", Value: "1"},
				N: 2, Quorum: 3, Text: "x",
			}
			i18ntest.CheckSentence(t, Names(nil).EvidenceSentence(English, &p), Names(nil).EvidenceSentence(Chinese, &p))
		}
	}
}

func TestHintAsKeyAndAsCommand(t *testing.T) {
	for l, want := range map[Lang][2]string{
		English: {" Press `0` to recover.", " Type `mend` to recover."}, Chinese: {"按 `0` 恢复。", "输入 `mend` 恢复。"},
	} {
		pressed, typed := Situation(l, example(explain.NoQuorum)).Hint, Typed("situation.NoQuorum.do")[l]
		if pressed != want[0] || typed != want[1] {
			t.Errorf("got hint %q and command %q", pressed, typed)
		}
	}
}
