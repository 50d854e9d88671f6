package i18n

import (
	"slices"
	"strings"
	"testing"
	"unicode"

	"etcdscope/cluster/invariant"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n/i18ntest"
	"etcdscope/raft"
)

// The size of the banner in a terminal of 80 columns.
const (
	headlineColumns = 14
	lineColumns     = 62
)

// columns returns the width of a message in a terminal.
func columns(text string) (n int) {
	for _, r := range text {
		if n++; r > unicode.MaxASCII && r != '…' {
			n++
		}
	}
	return n
}

// example returns a situation in which every argument has a typical value.
func example(kind explain.Kind) *explain.Situation {
	return &explain.Situation{
		Kind: kind, Member: 4, Peer: 5, Client: 1, Term: 2, Index: 7, N: 2, Quorum: 3, Voters: 5,
		Value: explain.Value{Key: "a", Value: "1"}, Replacement: explain.Value{Key: "a", Value: "2"},
		Violation: invariant.Violation{Member: 4},
	}
}

// examples returns situations of one kind that select each of its variants.
func examples(kind explain.Kind) (all []*explain.Situation) {
	for _, change := range []func(*explain.Situation){
		func(*explain.Situation) {},
		func(s *explain.Situation) { s.Value.Conditional = true },
		func(s *explain.Situation) { s.NoFsync = true },
		func(s *explain.Situation) { s.Partitioned = true },
		func(s *explain.Situation) { s.OneWay = true },
		func(s *explain.Situation) { s.ClocksStopped = true },
		func(s *explain.Situation) { s.Joint = true },
		func(s *explain.Situation) { s.Uncertain = true },
		func(s *explain.Situation) { s.Affected = 1<<1 | 1<<2 },
		func(s *explain.Situation) { s.Member = raft.None },
		func(s *explain.Situation) { s.Peer = raft.None },
		func(s *explain.Situation) { s.NewMember = true },
		func(s *explain.Situation) { s.Disconnected = true },
		func(s *explain.Situation) { s.N = 1 },
		func(s *explain.Situation) { s.Client = 0 },
	} {
		s, termless := example(kind), example(kind)
		change(s)
		change(termless)
		termless.Term = 0
		all = append(all, s, termless)
	}
	return all
}

// checkBanner checks that the narration of s consists of complete sentences and fits in the banner.
func checkBanner(t *testing.T, s *explain.Situation) {
	t.Helper()
	en, zh := Situation(English, s), Situation(Chinese, s)
	i18ntest.CheckSentence(t, en.Text, zh.Text)
	i18ntest.CheckSentence(t, en.Reason, zh.Reason)
	for _, l := range Langs() {
		n := Situation(l, s)
		if n.Headline == "" || columns(n.Headline) > headlineColumns {
			t.Errorf("%v: headline %q is empty or wider than %d columns", s.Kind, n.Headline, headlineColumns)
		}
		for _, line := range []string{n.Text, n.Reason} {
			if columns(line) > lineColumns {
				t.Errorf("%v: %q is %d columns wide, want at most %d", s.Kind, line, columns(line), lineColumns)
			}
		}
	}
}

func TestEverySituationFitsTheBanner(t *testing.T) {
	for kind := explain.Nothing + 1; int(kind) < explain.NumKinds; kind++ {
		for _, s := range examples(kind) {
			checkBanner(t, s)
		}
	}
}

// TestEveryVariantIsReachable finds catalog entries with a misspelled kind or suffix, or a variant that is shadowed.
func TestEveryVariantIsReachable(t *testing.T) {
	used := map[string]bool{"write-waits": true, "write-lost": true, "InvariantViolated": true}
	for kind := explain.Nothing + 1; int(kind) < explain.NumKinds; kind++ {
		for _, s := range examples(kind) {
			got := Situation(English, s).Text
			for _, suffix := range append(Keys("situation."+kind.String()+"*"), "") {
				if Text("situation."+kind.String()+suffix).In(English, Names(nil).arguments(English, s)...) == got {
					used[kind.String()+suffix] = true
				}
			}
		}
	}
	for _, key := range Keys("situation.*") {
		if i := strings.LastIndex(key, "."); i >= 0 && slices.Contains([]string{".head", ".because", ".do"}, key[i:]) {
			key = key[:i]
		}
		if !used[key] {
			t.Errorf("no situation is narrated as %s", key)
		}
	}
}

// TestEverySilenceNamesItsCause checks that each reason for missing heartbeats has its own text.
func TestEverySilenceNamesItsCause(t *testing.T) {
	seen := map[string]bool{}
	for why := explain.NoHeartbeatFault; why < explain.NumHeartbeatFaults; why++ {
		s := example(explain.SilentLeader)
		s.HeartbeatFault = why
		checkBanner(t, s)
		e := explain.Evidence{Statement: explain.HeartbeatsMissing, Member: 4, HeartbeatFault: why}
		for _, l := range Langs() {
			for _, text := range []string{Situation(l, s).Text, Evidence(l, &e).Text} {
				if seen[text] || text == "" {
					t.Errorf("%v has no text of its own in %v: %q", why, l, text)
				}
				seen[text] = true
			}
		}
		i18ntest.CheckSentence(t, Names(nil).EvidenceSentence(English, &e), Names(nil).EvidenceSentence(Chinese, &e))
	}
}

// TestLongKeysAreElided checks that both ends of a long key are kept, because many keys share a prefix.
func TestLongKeysAreElided(t *testing.T) {
	for in, want := range map[string]string{
		"": "", "a": "a", "key": "key", "exactly12run": "exactly12run", "exactly13runs": "exactl…3runs",
		"一二三四五六七八九十甲乙丙": "一二三四五六…九十甲乙丙",
	} {
		if got := Value(English, explain.Value{Key: in, Value: "1"}); got != want+"=1" {
			t.Errorf("Value(%q) = %q, want %q", in, got, want+"=1")
		}
	}
}

func TestSingleMemberClusterUsesSingular(t *testing.T) {
	for kind, want := range map[explain.Kind]string{
		explain.Committed: "1 of 1, has", explain.Replicating: "1 of 1 member.", explain.Elected: "1 of 1 vote ",
	} {
		s := example(kind)
		s.Quorum, s.Voters = 1, 1
		if got := Situation(English, s).Text; !strings.Contains(got, want) {
			t.Errorf("%q does not contain %q", got, want)
		}
	}
}

func TestClientNames(t *testing.T) {
	names := Names{"Ana", "Ben"}
	acknowledged := explain.Situation{
		Kind: explain.WriteAcknowledged, Client: 1, Value: explain.Value{Key: "seat", Value: "ana"},
	}
	for _, tt := range []struct {
		l    Lang
		s    explain.Situation
		want string
	}{
		{English, acknowledged, "Ana receives the response: seat=ana succeeded."},
		{Chinese, acknowledged, "ana 收到响应：seat=ana 成功。"},
		{
			English,
			explain.Situation{Kind: explain.TwoLockHolders, Client: 2, N: 3},
			"Ben and client 3 both believe that they hold the lock.",
		},
		{English, explain.Situation{Kind: explain.ClientPaused, Client: 3}, "Client 3 is paused, and is not aware of it."},
		{Chinese, explain.Situation{Kind: explain.ClientPaused, Client: 2}, "ben 已暂停，它自己察觉不到。"},
	} {
		if got := names.Situation(tt.l, &tt.s).Text; got != tt.want {
			t.Errorf("got %q, want %q", got, tt.want)
		}
	}
}
