package i18n

import (
	"strings"
	"testing"
	"unicode/utf8"

	"etcdscope/cluster/invariant"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n/i18ntest"
	"etcdscope/raft"
)

// How long a headline may be.
const (
	headMost   = 14 // characters, with its name: "PROMISE BROKEN"
	headMostZH = 5  // Chinese characters, without it
)

// example is a moment with every argument set to what is usual.
func example(kind explain.Kind) *explain.Situation {
	return &explain.Situation{
		Kind: kind, Who: 4, Other: 5, Client: 1, Term: 2, N: 2, Quorum: 3, Voters: 5, Violation: invariant.Violation{Member: 4},
		Value: explain.Value{Key: "a", Value: "1"}, Instead: explain.Value{Key: "a", Value: "2"},
	}
}

// TestEveryMomentHasItsWords holds the rules of the voice for every moment.
func TestEveryMomentHasItsWords(t *testing.T) {
	for kind := explain.Nothing + 1; int(kind) < explain.NumKinds; kind++ {
		en, zh := Situation(English, example(kind)), Situation(Chinese, example(kind))
		if n := utf8.RuneCountInString(strings.TrimSpace(en.Name + " " + en.Headline)); n == 0 || n > headMost {
			t.Errorf("moment %d: the headline %q %q has %d characters", kind, en.Name, en.Headline, n)
		}
		if n := utf8.RuneCountInString(zh.Headline); n == 0 || n > headMostZH {
			t.Errorf("moment %d: the headline %q has %d characters", kind, zh.Headline, n)
		}
		i18ntest.CheckSentence(t, en.Text, zh.Text)
		i18ntest.CheckSentence(t, en.Because, zh.Because)
	}
	gone := example(explain.LostWrite)
	gone.Who = raft.None
	i18ntest.CheckSentence(t, Situation(English, gone).Text, Situation(Chinese, gone).Text)
	alone := example(explain.SteppedDown)
	alone.Other = raft.None
	i18ntest.CheckSentence(t, Situation(English, alone).Text, Situation(Chinese, alone).Text)
	healed := example(explain.Healed)
	healed.Other = raft.None
	i18ntest.CheckSentence(t, Situation(English, healed).Text, Situation(Chinese, healed).Text)
	m := example(explain.LeaseExpired)
	m.Client = 0
	i18ntest.CheckSentence(t, Situation(English, m).Text, Situation(Chinese, m).Text)
	for kind := explain.Nothing + 1; int(kind) < explain.NumKinds; kind++ {
		m := example(kind)
		m.NoFsync = true
		i18ntest.CheckSentence(t, Situation(English, m).Text, Situation(Chinese, m).Text)
		m.Value.If = true
		i18ntest.CheckSentence(t, Situation(English, m).Text, Situation(Chinese, m).Text)
		m.Joint = true
		i18ntest.CheckSentence(t, Situation(English, m).Text, Situation(Chinese, m).Text)
		if text := joint[kind][English].text; text != "" && text == moments[kind][English].text {
			t.Errorf("moment %v says the same while the voters change", kind)
		}
	}
}

// TestEverySilenceNamesItsCause holds the rules of the voice for a leader that too few members hear.
func TestEverySilenceNamesItsCause(t *testing.T) {
	said := map[string]bool{}
	for why := explain.Heard; why < explain.NumSilences; why++ {
		m := example(explain.SilentLeader)
		m.Silence = why
		en, zh := Situation(English, m), Situation(Chinese, m)
		i18ntest.CheckSentence(t, en.Text, zh.Text)
		n, nzh := utf8.RuneCountInString(en.Name+" "+en.Headline), utf8.RuneCountInString(zh.Headline)
		if n > headMost || nzh > headMostZH {
			t.Errorf("silence %d: the headline %q or %q is too long", why, en.Headline, zh.Headline)
		}
		p := explain.Evidence{Statement: explain.NotHeard, Who: 4, Silence: why}
		line := Evidence(English, &p).Text + Evidence(Chinese, &p).Text
		if said[en.Text] || said[zh.Text] || said[line] || line == "" {
			t.Errorf("silence %d is told as another one: %q %q %q", why, en.Text, zh.Text, line)
		}
		said[en.Text], said[zh.Text], said[line] = true, true, true
		i18ntest.CheckSentence(t, Names(nil).EvidenceAloud(English, &p), Names(nil).EvidenceAloud(Chinese, &p))
	}
}

// TestStrangersWordsStayShort repeats only the ends of a long key: many begin alike.
func TestStrangersWordsStayShort(t *testing.T) {
	for in, want := range map[string]string{
		"": "", "a": "a", "key": "key", "exactly12run": "exactly12run", "exactly13runs": "exactl…3runs",
		"一二三四五六七八九十甲乙丙": "一二三四五六…九十甲乙丙",
	} {
		if got := Value(English, explain.Value{Key: in, Value: "1"}); got != want+"=1" {
			t.Errorf("the key %q is told as %q", in, got)
		}
	}
}

// TestAMajorityOfOne holds that a cluster of one member is spoken of in the singular.
func TestAMajorityOfOne(t *testing.T) {
	for kind, want := range map[explain.Kind]string{
		explain.Committed: "counts 1 copy ", explain.Replicating: "It needs 1 copy.", explain.Elected: "1 of 1 vote.",
	} {
		m := example(kind)
		m.Quorum, m.Voters = 1, 1
		if got := Situation(English, m).Text; !strings.Contains(got, want) {
			t.Errorf("%q has no %q", got, want)
		}
	}
}
