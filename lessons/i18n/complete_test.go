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

// checkText fails the test if text has an unfilled placeholder or stray spaces, or if the Chinese has ASCII
// punctuation.
func checkText(t *testing.T, what string, text String) {
	t.Helper()
	for _, s := range text {
		if s == "" || strings.ContainsAny(s, "{}") || strings.Contains(s, "  ") || strings.TrimSpace(s) != s {
			t.Errorf("%s: malformed text %q", what, s)
		}
	}
	zh := text[Chinese]
	if strings.ContainsAny(zh, ",;?“”") || strings.Contains(zh, " ，") || strings.Contains(zh, " ：") {
		t.Errorf("%s has ASCII punctuation in %q", what, text[Chinese])
	}
	i18ntest.CheckSpacing(t, text[Chinese])
}

// checkAllUsed fails the test for each key of table that is not in used.
func checkAllUsed[V any](t *testing.T, table map[string]V, used map[string]bool) {
	t.Helper()
	for _, key := range slices.Sorted(maps.Keys(table)) {
		if !used[key] {
			t.Errorf("unused message %q", key)
		}
	}
}

func TestEveryEventHasText(t *testing.T) {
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
				checkText(t, key, String{Event(English, &e), Event(Chinese, &e)})
			}
		}
	}
	checkAllUsed(t, events, used)
}

func TestEveryTraceEventHasText(t *testing.T) {
	used := map[string]bool{}
	for _, f := range scenarioTraceEvents(t) {
		used[traceKey(&f)] = true
		checkText(t, f.String(), String{TraceEvent(English, 2, &f), TraceEvent(Chinese, 2, &f)})
	}
	checkAllUsed(t, traceTexts, used)
}

// rareTraceEvents do not occur in the scenarios of package raft.
const rareTraceEvents = `
n1 compacted compact term=2 index=5 old=2
n1 conf_changed config-on-apply term=2 index=4 old=1 n=3
n1 dropped rule-switched-off term=2
n1 ignored needs-snapshot peer=3 term=2 index=4
n1 read_index rule-switched-off peer=1 term=2 index=4 n=1
n2 truncate rule-switched-off peer=1 term=2 index=3 old=5
n2 violation commit-never-moves-back term=2 index=3 old=5
n2 vote_rejected rule-switched-off peer=1 term=2`

// scenarioTraceEvents parses the trace events in the scenarios of package raft, such as "n2 vote_granted vote-granted
// peer=3 term=2".
func scenarioTraceEvents(t *testing.T) (facts []raft.TraceEvent) {
	t.Helper()
	kinds, rules := map[string]raft.TraceKind{}, map[string]*raft.Rule{}
	for k := raft.TraceTimeout; !strings.HasPrefix(k.String(), "TraceKind"); k++ {
		kinds[k.String()] = k
	}
	for _, r := range raft.AllRules() {
		rules[r.ID] = r
	}
	for line := range strings.Lines(rareTraceEvents + scenarios(t)) {
		text := strings.Fields(line)
		if len(text) < 3 || kinds[text[1]] == 0 || rules[text[2]] == nil {
			continue
		}
		f := raft.TraceEvent{Kind: kinds[text[1]], Rule: rules[text[2]]}
		for _, word := range text[3:] {
			parseTraceField(t, &f, word)
		}
		facts = append(facts, f)
	}
	return facts
}

// scenarios returns the concatenated scenario files of package raft.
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

// parseTraceField sets one field of f from a word such as "peer=3".
func parseTraceField(t *testing.T, f *raft.TraceEvent, word string) {
	t.Helper()
	if word == "pre" {
		f.PreVote = true
		return
	}
	name, number, _ := strings.Cut(word, "=")
	into := map[string]any{
		"peer": &f.Peer, "term": &f.Term, "index": &f.Index, "old": &f.Aux, "n": &f.N, "of": &f.Total,
	}
	if _, err := fmt.Sscan(number, into[name]); err != nil {
		t.Fatalf("%q: %v", word, err)
	}
}

func TestEveryRuleHasText(t *testing.T) {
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
			t.Errorf("%v: rule %q has no source", kind, name)
		}
		names = append(names, name)
	}
	for _, serializable := range []bool{false, true} {
		result := &event.ClientResult{ReadOnly: true, Serializable: serializable}
		name, _ := (&event.Event{Kind: event.ClientResponse, Payload: result}).Reason()
		names = append(names, name)
	}
	used := map[string]bool{}
	for _, name := range names {
		i18ntest.CheckSentence(t, Rule(English, name), Rule(Chinese, name))
		if same, ok := ruleAliases[name]; ok {
			used[name], name = true, same
		}
		used[name] = true
	}
	checkAllUsed(t, ruleAliases, used)
	checkAllUsed(t, rules, used)
}

func TestEveryConditionHasText(t *testing.T) {
	for _, holds := range []bool{true, false} {
		for c := raft.Condition(1); c < raft.NumConditions; c++ {
			list := []raft.ConditionCheck{
				{Condition: c, Holds: holds, Peer: 2, Term: 3, Index: 4, Local: 2, N: 2, Total: 5, Quorum: 3},
			}
			en, zh := Conditions(English, list)[0], Conditions(Chinese, list)[0]
			checkText(t, fmt.Sprint("condition ", c), String{en.Text, zh.Text})
		}
		for c := state.LockCondition(1); c < state.NumLockConditions; c++ {
			list := []state.LockCheck{{
				Condition: c, Holds: holds, Client: 2, Key: "l/1", Token: 4, Remaining: 3, TTL: 5, Paused: true,
			}}
			en, zh := LockConditions(English, list)[0], LockConditions(Chinese, list)[0]
			checkText(t, fmt.Sprint("lock condition ", c), String{en.Text, zh.Text})
		}
	}
}

func TestEveryLockTransitionHasText(t *testing.T) {
	for kind := event.TransitionKind(1); kind < event.NumTransitionKinds; kind++ {
		for _, election := range []bool{false, true} {
			turn := event.LockTransition{Kind: kind, Client: 1, Election: election, Name: "l", Token: 4, Text: "l/1"}
			checkText(t, fmt.Sprint("lock transition ", kind),
				String{LockTransition(English, &turn), LockTransition(Chinese, &turn)})
		}
	}
}
