package raft_test

import (
	"slices"
	"testing"
)

// known lists well-known failure scenarios from the Raft literature, with their scripts and the invariant that each
// violates when its rule is disabled. testdata contains more.
var known = []struct{ schedule, folder, script, ends string }{
	{"figure 8 of the paper", "switches", "commit-current-term-only", "StateMachineSafety"},
	{"a vote forgotten in a crash", "switches", "vote-after-fsync", "StateMachineSafety"},
	{"two votes in one term", "switches", "vote-once", "ElectionSafety"},
	{"a stale vote counts", "switches", "votes-of-own-term", "VoteQuorum"},
	{"half is a majority", "switches", "majority", "VoteQuorum"},
	{"a vote for an outdated log", "switches", "log-check-on-vote", "StateMachineSafety"},
	{"an acknowledgement from memory", "switches", "ack-after-fsync", "StateMachineSafety"},
	{"a leader that trusts its own memory", "switches", "own-ack-after-fsync", "DurableQuorum"},
	{"a response from memory, in a cluster of one", "schedules", "answer-before-fsync", "AppliedOnDisk"},
	{"a late MsgApp truncates the log", "switches", "truncate-only-on-conflict", "StateMachineSafety"},
	{"an old leader is obeyed", "switches", "ignore-lower-term", "LeaderCompleteness"},
	{"a stale acknowledgement counts", "switches", "acks-of-own-term", "DurableQuorum"},
	{"a heartbeat commits too much", "switches", "heartbeat-commit-within-match", "StateMachineSafety"},
	{"a leader without an entry of its own", "switches", "noop", "QuietRecovery"},
	{"all members campaign at once", "switches", "random-timeout", "Recovery"},
	{"a member comes back with a high term", "switches", "prevote", "Expectation"},
	{"an isolated leader", "switches", "checkquorum", "Expectation"},
	{"a read on a deposed leader", "switches", "read-index", "LinearizableRead"},
	{"a read on a new leader", "switches", "read-after-own-commit", "LinearizableRead"},
	{"a lease-based read with a stopped clock", "schedules", "lease-and-clocks", "LinearizableRead"},
	{"three voters become five", "switches", "one-at-a-time", "StateMachineSafety"},
	{"two changes at once", "switches", "one-pending-change", "StateMachineSafety"},
	{"Ongaro's bug of 2015", "switches", "conf-needs-own-term-commit", "LeaderCompleteness"},
	{"an empty voter takes the majority away", "schedules", "learner-first", "Expectation"},
	{"a vote request sent too early", "schedules", "vote-request-after-fsync", "StateMachineSafety"},
}

// TestKnownSchedules runs the scripts listed in known.
func TestKnownSchedules(t *testing.T) {
	for _, k := range known {
		t.Run(k.schedule, func(t *testing.T) {
			script := readScenario(t, k.folder, k.script)
			if script.test(t, []string{k.ends}); !slices.Contains(script.breaks, k.ends) {
				t.Errorf("the header of %s does not list a violation of %s", k.script, k.ends)
			}
		})
	}
}
