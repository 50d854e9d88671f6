package i18n

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/lessons/i18n/i18ntest"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
)

// clean fails where a place in a sentence was not filled, or Chinese has signs or spaces of English.
func clean(t *testing.T, what string, text String) {
	t.Helper()
	for _, s := range text {
		if s == "" || strings.ContainsAny(s, "{}") || strings.Contains(s, "  ") || strings.TrimSpace(s) != s {
			t.Errorf("%s is told as %q", what, s)
		}
	}
	if zh := text[Chinese]; strings.ContainsAny(zh, ",;?“”") || strings.Contains(zh, " ，") || strings.Contains(zh, " ：") {
		t.Errorf("%s has a sign of English in %q", what, text[Chinese])
	}
	i18ntest.CheckSpacing(t, text[Chinese])
}

// stale finds sentences that nothing leads to.
func stale[V any](t *testing.T, table map[string]V, used map[string]bool) {
	t.Helper()
	for _, key := range slices.Sorted(maps.Keys(table)) {
		if !used[key] {
			t.Errorf("nothing is told as %q", key)
		}
	}
}

// TestEveryEventHasItsWords makes every event that can be told apart.
func TestEveryEventHasItsWords(t *testing.T) {
	used := map[string]bool{}
	for kind := event.Tick; kind.String() != "?"; kind++ {
		for bits := range 1 << 11 {
			is := func(n int) bool { return bits>>n&1 == 1 }
			e := event.Event{Kind: kind, Member: 2, DiskFailed: is(3)}
			e.Msg = &transport.Message{Message: raft.Message{Type: raft.MsgVote, From: 3}}
			var index, snapshot raft.Index
			if is(5) {
				e.Err = "etcdserver: no leader"
			}
			if is(6) {
				index = 7
			}
			if is(7) {
				snapshot = 4
			}
			e.Payload = map[event.Kind]event.Payload{
				event.UserCommand: &control.Command{Kind: opcode.Crash},
				event.WALWrite:    &event.WALSave{Last: index, Snapshot: snapshot},
				event.FsyncDone:   event.SyncedIndex(index),
				event.Apply:       &event.Applied{Index: 7, N: bits & 7, Rev: 5, LeasesExpired: is(4)},
				event.WatchEvent:  &event.ClientResult{N: bits & 7, Rev: 5},
				event.PeerReport:  &event.PeerStatus{Peer: 3},
				event.LeaseCheck:  event.Count(bits & 7),
				event.RestoreStep: event.Count(bits & 7),
			}[kind]
			if is(8) {
				e.Sent = []*transport.Message{{Message: raft.Message{Type: raft.MsgVoteResp}}}
			}
			if is(9) {
				e.Leases = []lease.ID{1}
			}
			if is(10) {
				e.Op = 1
			}
			if key := eventKey(&e); !used[key] {
				used[key] = true
				clean(t, key, String{Event(English, &e), Event(Chinese, &e)})
			}
		}
	}
	stale(t, events, used)
}

// TestEveryFactHasItsWords tells what happens in the scenarios of package raft.
func TestEveryFactHasItsWords(t *testing.T) {
	used := map[string]bool{}
	for _, f := range scenarioFacts(t) {
		used[deedKey(&f)] = true
		clean(t, f.String(), String{TraceEvent(English, 2, &f), TraceEvent(Chinese, 2, &f)})
	}
	stale(t, deeds, used)
}

// rareFacts are what no scenario prints.
const rareFacts = `
n1 compacted compact term=2 index=5 old=2
n1 conf_changed config-on-apply term=2 index=4 old=1 n=3
n1 dropped rule-switched-off term=2
n1 ignored needs-snapshot peer=3 term=2 index=4
n1 read_index rule-switched-off peer=1 term=2 index=4 n=1
n2 truncate rule-switched-off peer=1 term=2 index=3 old=5
n2 violation commit-never-moves-back term=2 index=3 old=5
n2 vote_rejected rule-switched-off peer=1 term=2`

// scenarioFacts reads the facts in the scenarios of package raft, such as "n2 vote_granted vote-granted peer=3 term=2".
func scenarioFacts(t *testing.T) (facts []raft.TraceEvent) {
	t.Helper()
	kinds, rules := map[string]raft.TraceKind{}, map[string]*raft.Rule{}
	for k := raft.TraceTimeout; !strings.HasPrefix(k.String(), "TraceKind"); k++ {
		kinds[k.String()] = k
	}
	for _, r := range raft.AllRules() {
		rules[r.ID] = r
	}
	for line := range strings.Lines(rareFacts + scenarios(t)) {
		words := strings.Fields(line)
		if len(words) < 3 || kinds[words[1]] == 0 || rules[words[2]] == nil {
			continue
		}
		f := raft.TraceEvent{Kind: kinds[words[1]], Rule: rules[words[2]]}
		for _, word := range words[3:] {
			readFact(t, &f, word)
		}
		facts = append(facts, f)
	}
	return facts
}

// scenarios is all that the scenarios of package raft print.
func scenarios(t *testing.T) (all string) {
	t.Helper()
	files, _ := filepath.Glob("../../raft/testdata/interaction/*")
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		all += "\n" + string(text)
	}
	return all
}

// readFact puts one word of a written fact into it.
func readFact(t *testing.T, f *raft.TraceEvent, word string) {
	t.Helper()
	if word == "pre" {
		f.PreVote = true
		return
	}
	name, number, _ := strings.Cut(word, "=")
	into := map[string]any{
		"peer": &f.Peer, "term": &f.Term, "index": &f.Index, "old": &f.Old, "n": &f.N, "of": &f.Of,
	}
	if _, err := fmt.Sscan(number, into[name]); err != nil {
		t.Fatalf("%q: %v", word, err)
	}
}

// TestEveryRuleHasItsWords looks at every rule that an event can name or that can be switched off.
func TestEveryRuleHasItsWords(t *testing.T) {
	var names []string
	for _, r := range raft.AllRules() {
		names = append(names, r.ID)
	}
	for _, r := range config.Rules() {
		names = append(names, r.Name)
	}
	for kind := event.Tick; kind.String() != "?"; kind++ {
		name, source := (&event.Event{Kind: kind}).Reason()
		if source == "" {
			t.Errorf("%v follows the rule %q of no source", kind, name)
		}
		names = append(names, name)
	}
	for _, alone := range []bool{false, true} {
		name, _ := (&event.Event{Kind: event.ClientResponse, Payload: &event.ClientResult{ReadOnly: true, Serializable: alone}}).Reason()
		names = append(names, name)
	}
	used := map[string]bool{}
	for _, name := range names {
		i18ntest.CheckSentence(t, Rule(English, name), Rule(Chinese, name))
		if same, ok := sameRules[name]; ok {
			used[name], name = true, same
		}
		used[name] = true
	}
	stale(t, sameRules, used)
	stale(t, rules, used)
}

// TestEveryConditionHasItsWords tells all conditions as they hold and as they do not.
func TestEveryConditionHasItsWords(t *testing.T) {
	for _, holds := range []bool{true, false} {
		for c := raft.Condition(1); c < raft.Conditions; c++ {
			list := []raft.Conjunct{{If: c, Holds: holds, Peer: 2, Term: 3, Index: 4, Old: 2, N: 2, Of: 5, Need: 3}}
			en, zh := Conditions(English, list)[0], Conditions(Chinese, list)[0]
			clean(t, fmt.Sprint("condition ", c), String{en.Text, zh.Text})
		}
		for c := state.LockCondition(1); c < state.NumLockConditions; c++ {
			list := []state.LockCheck{{Condition: c, Holds: holds, Client: 2, Key: "l/1", Token: 4, Remaining: 3, TTL: 5, Paused: true}}
			en, zh := LockConditions(English, list)[0], LockConditions(Chinese, list)[0]
			clean(t, fmt.Sprint("lock condition ", c), String{en.Text, zh.Text})
		}
	}
}

// TestEveryTurnHasItsWords tells what becomes of locks and elections.
func TestEveryTurnHasItsWords(t *testing.T) {
	for kind := event.TransitionKind(1); kind < event.NumTransitionKinds; kind++ {
		for _, election := range []bool{false, true} {
			turn := event.LockTransition{Kind: kind, Client: 1, Election: election, Name: "l", Token: 4, Text: "l/1"}
			clean(t, fmt.Sprint("turn ", kind), String{LockTransition(English, &turn), LockTransition(Chinese, &turn)})
		}
	}
}
