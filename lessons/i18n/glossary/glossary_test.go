package glossary

import (
	"strings"
	"testing"

	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/i18ntest"
)

// TestEveryConceptHasItsWords holds that each word is explained in both languages, briefly, and leads on.
func TestEveryConceptHasItsWords(t *testing.T) {
	taken := map[string]bool{}
	for _, c := range Concepts() {
		for _, e := range []*Entry{c.In(i18n.English), c.In(i18n.Chinese)} {
			if e.Word == "" || e.Means == "" {
				t.Errorf("%q is not explained in both languages", c.In(i18n.English).Word)
			}
		}
		i18ntest.CheckSentence(t, c.In(i18n.English).Example, c.In(i18n.Chinese).Example)
		i18ntest.CheckSpacing(t, c.In(i18n.Chinese).Means)
		for _, word := range listed(c.See) {
			if concept(word) == nil || word == c.In(i18n.English).Word {
				t.Errorf("%q leads on to %q, which is no other word", c.In(i18n.English).Word, word)
			}
		}
		if taken[c.In(i18n.English).Word] || c.See == "" {
			t.Errorf("%q stands twice or leads nowhere", c.In(i18n.English).Word)
		}
		taken[c.In(i18n.English).Word] = true
	}
}

// TestLookup finds a word by what others call it, in both languages, and names the nearest one on a typo.
func TestLookup(t *testing.T) {
	for asked, want := range map[string]string{
		"member": "member", "Node": "member", "quorum": "majority", "partitions": "cut", "节点": "member", "过半": "majority",
		"synced": "fsync", "consensus": "Raft", "split brain": "cut", "lag": "match index", "latency": "in flight",
		"crash": "down", "durability": "stored", "tear": "torn", "mod_revision": "revision", "no-op": "empty entry",
		"version": "version", " dirty read ": "serializable read", "leads": "leader", "db": "bbolt",
	} {
		if c, err := Lookup(asked); err != nil || c.In(i18n.English).Word != want {
			t.Errorf("%q finds %v, %v, want %s", asked, c, err, want)
		}
	}
	_, err := Lookup("quorun")
	if got := i18n.Error(i18n.English, err); got != `there is no word "quorun": did you mean "quorum"?` {
		t.Errorf("a typo is answered with %q", got)
	}
	if got := Search("part")[0].In(i18n.English).Word; got != "cut" {
		t.Errorf("the beginning of partition finds %q", got)
	}
}

// TestMentioned finds the words of a sentence in their order, and the one under a finger.
func TestMentioned(t *testing.T) {
	for _, c := range []struct {
		lang       i18n.Lang
		text, want string
	}{
		{i18n.English, "n4 LEADS term 2. Its heartbeats restart timers.", "leader term heartbeat timer"},
		{i18n.English, "match•  next↑  keyboard", "match index next index"},
		{i18n.English, "a majority of members at version 2", "majority member version"},
		{i18n.Chinese, "n4 拿到 3 票，成为任期 2 的领导者。", "vote term leader"},
	} {
		var words []string
		for _, found := range Mentioned(c.lang, c.text) {
			words = append(words, found.In(i18n.English).Word)
		}
		if got := strings.Join(words, " "); got != c.want {
			t.Errorf("%q speaks of %q, want %q", c.text, got, c.want)
		}
	}
	text := "a pre-vote of n4"
	if c := MentionedAt(i18n.English, text, strings.Index(text, "vote")); c == nil || c.In(i18n.English).Word != "pre-vote" {
		t.Errorf("the longest word is not found: %v", c)
	}
	if c := MentionedAt(i18n.English, text, 0); c != nil {
		t.Errorf("%q has a meaning", c.In(i18n.English).Word)
	}
}

// TestSearchSaysWhy names the word by which an entry was found, and on a typo the entry that was meant.
func TestSearchSaysWhy(t *testing.T) {
	for typed, want := range map[string]string{
		"no-op": "empty entry by no-op", "synced": "fsync by synced", "consensus": "Raft by consensus", "fsy": "fsync by ",
		"twin": "twin by ", "sandbox": "sandbox by ",
	} {
		c := Search(typed)[0]
		if got := c.In(i18n.English).Word + " by " + c.FoundBy(i18n.English, typed); got != want {
			t.Errorf("%q finds first %s, want %s", typed, got, want)
		}
	}
	if c := Nearest("snapshto"); c == nil || c.In(i18n.English).Word != "snapshot" {
		t.Errorf("the nearest word to snapshto is %v", c)
	}
	if c := Nearest("zebra"); c != nil {
		t.Errorf("zebra is taken for %s", c.In(i18n.English).Word)
	}
}
