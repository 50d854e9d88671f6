package i18n

import (
	"strings"
	"testing"
	"unicode/utf8"

	"etcdscope/cluster/invariant"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n/voice"
	"etcdscope/raft"
)

// How long a headline may be.
const (
	headMost   = 14 // characters, with its name: "PROMISE BROKEN"
	headMostZH = 5  // Chinese characters, without it
)

// example is a moment with every argument set to what is usual.
func example(kind explain.Kind) *explain.Moment {
	return &explain.Moment{
		Kind: kind, Who: 4, Other: 5, Client: 1, Term: 2, N: 2, Need: 3, Of: 5, Broke: invariant.Violation{Member: 4},
		Value: explain.Value{Key: "a", Value: "1"}, Instead: explain.Value{Key: "a", Value: "2"},
	}
}

// TestEveryMomentHasItsWords holds the rules of the voice for every moment.
func TestEveryMomentHasItsWords(t *testing.T) {
	for kind := explain.Nothing + 1; int(kind) < explain.Kinds; kind++ {
		en, zh := Moment(English, example(kind)), Moment(Chinese, example(kind))
		if n := utf8.RuneCountInString(strings.TrimSpace(en.Name + " " + en.Head)); n == 0 || n > headMost {
			t.Errorf("moment %d: the headline %q %q has %d characters", kind, en.Name, en.Head, n)
		}
		if n := utf8.RuneCountInString(zh.Head); n == 0 || n > headMostZH {
			t.Errorf("moment %d: the headline %q has %d characters", kind, zh.Head, n)
		}
		voice.Whole(t, en.Text, zh.Text)
		voice.Whole(t, en.Because, zh.Because)
	}
	gone := example(explain.LostWrite)
	gone.Who = raft.None
	voice.Whole(t, Moment(English, gone).Text, Moment(Chinese, gone).Text)
	alone := example(explain.GivesWay)
	alone.Other = raft.None
	voice.Whole(t, Moment(English, alone).Text, Moment(Chinese, alone).Text)
	healed := example(explain.Healed)
	healed.Other = raft.None
	voice.Whole(t, Moment(English, healed).Text, Moment(Chinese, healed).Text)
	m := example(explain.LeaseEnds)
	m.Client = 0
	voice.Whole(t, Moment(English, m).Text, Moment(Chinese, m).Text)
	for kind := explain.Nothing + 1; int(kind) < explain.Kinds; kind++ {
		m := example(kind)
		m.Memory = true
		voice.Whole(t, Moment(English, m).Text, Moment(Chinese, m).Text)
		m.Value.If = true
		voice.Whole(t, Moment(English, m).Text, Moment(Chinese, m).Text)
		m.Joint = true
		voice.Whole(t, Moment(English, m).Text, Moment(Chinese, m).Text)
		if text := joint[kind][English].text; text != "" && text == moments[kind][English].text {
			t.Errorf("moment %v says the same while the voters change", kind)
		}
	}
}

// TestEverySilenceNamesItsCause holds the rules of the voice for a leader that too few members hear.
func TestEverySilenceNamesItsCause(t *testing.T) {
	said := map[string]bool{}
	for why := explain.Heard; why < explain.Silences; why++ {
		m := example(explain.SilentLeader)
		m.Silence = why
		en, zh := Moment(English, m), Moment(Chinese, m)
		voice.Whole(t, en.Text, zh.Text)
		n, nzh := utf8.RuneCountInString(en.Name+" "+en.Head), utf8.RuneCountInString(zh.Head)
		if n > headMost || nzh > headMostZH {
			t.Errorf("silence %d: the headline %q or %q is too long", why, en.Head, zh.Head)
		}
		p := explain.Proof{Fact: explain.NotHeard, Who: 4, Silence: why}
		line := Proof(English, &p).Text + Proof(Chinese, &p).Text
		if said[en.Text] || said[zh.Text] || said[line] || line == "" {
			t.Errorf("silence %d is told as another one: %q %q %q", why, en.Text, zh.Text, line)
		}
		said[en.Text], said[zh.Text], said[line] = true, true, true
		voice.Whole(t, Names(nil).ProofAloud(English, &p), Names(nil).ProofAloud(Chinese, &p))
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
		explain.Committed: "counts 1 copy ", explain.Stored: "It needs 1 copy.", explain.Elected: "1 of 1 vote.",
	} {
		m := example(kind)
		m.Need, m.Of = 1, 1
		if got := Moment(English, m).Text; !strings.Contains(got, want) {
			t.Errorf("%q has no %q", got, want)
		}
	}
}
