package glossary

import (
	"strings"
	"testing"

	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/i18ntest"
)

// headword returns the English headword of c, which may be nil.
func headword(c *Concept) string {
	if c == nil {
		return ""
	}
	return c.In(i18n.English).Word
}

func TestEveryConceptIsComplete(t *testing.T) {
	for _, c := range Concepts() {
		for _, l := range i18n.Langs() {
			if e := c.In(l); e.Word == "" || e.Definition == "" {
				t.Errorf("%q is not defined in %v", headword(c), l)
			}
			if found, _ := Lookup(c.In(l).Word); found != c {
				t.Errorf("the headword %q finds %q", c.In(l).Word, headword(found))
			}
		}
		i18ntest.CheckSentence(t, c.In(i18n.English).Example, c.In(i18n.Chinese).Example)
		i18ntest.CheckSpacing(t, c.In(i18n.Chinese).Definition)
		if len(c.related) == 0 {
			t.Errorf("%q has no related terms", headword(c))
		}
		for i, other := range c.Related() {
			if other == nil || other == c {
				t.Errorf("%q refers to %q, which is not another headword", headword(c), c.related[i])
			}
		}
	}
}

func TestStandardTermsAreHeadwords(t *testing.T) {
	for _, term := range []string{
		"MVCC", "WAL", "quorum", "commit index", "AppendEntries", "RequestVote", "ReadIndex", "treeIndex", "tombstone",
		"invariant", "partition", "response", "truncate", "proposal", "state machine", "joint consensus",
	} {
		if byHeadword(term) == nil {
			t.Errorf("%q is not a headword", term)
		}
	}
}

func TestLookup(t *testing.T) {
	for word, want := range map[string]string{
		"member": "member", "Node": "member", "majority": "quorum", "partitions": "partition", "节点": "member",
		"过半": "quorum", "synced": "fsync", "consensus": "Raft", "split brain": "partition", "lag": "match index",
		"latency": "in flight", "durability": "persisted", "tear": "torn write", "mod_revision": "revision",
		"no-op": "no-op entry", "version": "version", " dirty read ": "serializable read", "leads": "leader",
		"db": "bbolt",
		// Informal words that lessons use.
		"promise": "invariant", "cut": "partition", "answer": "response", "stored": "persisted", "drop": "truncate",
		"frozen": "paused", "timer": "election timeout", "hand-over": "leadership transfer", "gate": "admission",
		"领导者": "leader", "修订版本": "revision", "承诺": "invariant", "监听": "watch",
	} {
		if c, err := Lookup(word); headword(c) != want {
			t.Errorf("Lookup(%q) = %q, %v, want %q", word, headword(c), err, want)
		}
	}
	_, err := Lookup("quorun")
	if got := i18n.Error(i18n.English, err); got != `there is no term "quorun": did you mean "quorum"?` {
		t.Errorf("error for a typo = %q", got)
	}
}

func TestSearch(t *testing.T) {
	for query, want := range map[string]string{
		"empty ent": "no-op entry by empty entry", "synced": "fsync by synced", "consensus": "Raft by consensus",
		"part": "partition by ", "twin": "twin by ", "sandbox": "sandbox by ",
	} {
		c := Search(query)[0]
		if got := headword(c) + " by " + c.MatchedName(i18n.English, query); got != want {
			t.Errorf("Search(%q) starts with %s, want %s", query, got, want)
		}
	}
}

func TestNearest(t *testing.T) {
	for query, want := range map[string]string{"snapshto": "snapshot", "zebra": ""} {
		if got := headword(Nearest(query)); got != want {
			t.Errorf("Nearest(%q) = %q, want %q", query, got, want)
		}
	}
}

func TestMentioned(t *testing.T) {
	for _, tt := range []struct {
		lang       i18n.Lang
		text, want string
	}{
		{i18n.English, "n4 LEADS term 2. Its heartbeats reset timers.", "leader, term, heartbeat, election timeout"},
		{i18n.English, "match•  next↑  keyboard", "match index, next index"},
		{i18n.English, "a quorum of nodes at version 2", "quorum, member, version"},
		{i18n.Chinese, "n4 得到 3 票，成为任期 2 的 Leader。", "vote, term, leader"},
	} {
		var words []string
		for _, c := range Mentioned(tt.lang, tt.text) {
			words = append(words, headword(c))
		}
		if got := strings.Join(words, ", "); got != tt.want {
			t.Errorf("Mentioned(%q) = %q, want %q", tt.text, got, tt.want)
		}
	}
}

func TestMentionedAt(t *testing.T) {
	const text = "a pre-vote of n4"
	for offset, want := range map[int]string{strings.Index(text, "vote"): "PreVote", 0: ""} {
		if got := headword(MentionedAt(i18n.English, text, offset)); got != want {
			t.Errorf("MentionedAt(%d) = %q, want %q", offset, got, want)
		}
	}
}
