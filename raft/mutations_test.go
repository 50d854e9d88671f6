package raft_test

import (
	"slices"
	"strings"
	"testing"

	"etcdscope/cluster/config/rule"
	"etcdscope/raft"
	"etcdscope/scopetest/effort"
)

// mutation is a deliberate Raft bug that the tests must detect.
type mutation struct {
	what    string
	script  string // file in testdata/switches, or in testdata/schedules if it disables several rules
	reports string // the invariants that the script violates
	found   string // the generators that find it within 100 seeds
}

// mutations lists thirty deliberate bugs. Each has a script, whether or not the random schedules find it.
var mutations = []mutation{
	{"commit older terms by counting", "commit-current-term-only", "LeaderCompleteness CommitOwnTerm", "fuzz swarm"},
	{"vote twice in a term", "vote-once", "VoteOnce ElectionSafety", "fuzz swarm"},
	{"vote without looking at the log", "log-check-on-vote", "LeaderCompleteness", "fuzz swarm"},
	{"vote for the longest log", "last-term-first", "LeaderCompleteness", ""},
	{"forget the vote in a crash", "persist-vote", "PersistBeforeSend VoteOnce", "fuzz swarm"},
	{"forget the term in a crash", "persist-term", "PersistBeforeSend TermMonotonic", "fuzz swarm"},
	{"send a vote before the fsync", "vote-after-fsync", "PersistBeforeSend", "fuzz swarm"},
	{"acknowledge before the fsync", "ack-after-fsync", "PersistBeforeSend DurableQuorum", "fuzz swarm"},
	{"count the leader's replica before its fsync", "own-ack-after-fsync", "DurableQuorum", "fuzz swarm"},
	{"obey a leader of a lower term", "ignore-lower-term", "LeaderCompleteness", "fuzz swarm"},
	{"append without checking the previous entry", "prev-check", "LogMatching", "fuzz"},
	{"keep entries that conflict", "truncate-conflicts", "StateMachineSafety", "fuzz swarm"},
	{"truncate the log after every MsgApp", "truncate-only-on-conflict", "LeaderCompleteness", "fuzz swarm"},
	{"commit beyond the last new entry", "commit-within-append", "StateMachineSafety", ""},
	{"commit beyond what is known to agree", "heartbeat-commit-within-match", "StateMachineSafety", "fuzz swarm"},
	{"half of the voters decides", "majority", "VoteQuorum DurableQuorum", "fuzz swarm"},
	{"count acknowledgements of older terms", "acks-of-own-term", "DurableQuorum", ""},
	{"count votes of older terms", "votes-of-own-term", "VoteQuorum", "fuzz"},
	{"a leader ignores higher terms", "step-down", "Recovery", "fuzz swarm"},
	{"a new leader drops its tail", "leader-append-only", "LeaderCompleteness StateMachineSafety", "fuzz swarm"},
	{"install an old snapshot", "ignore-old-snapshot", "CommitMonotonic SnapshotSafety", ""},
	{"a snapshot removes what agrees with it", "snapshot-keeps-suffix", "SnapshotSafety LeaderCompleteness", ""},
	{"serve reads without a quorum", "read-index", "LinearizableRead", "swarm"},
	{"change the configuration before the first commit", "conf-needs-own-term-commit", "LeaderCompleteness", ""},
	{"several configuration changes at once", "one-pending-change", "ConfSafety LeaderCompleteness", "fuzz swarm"},
	{"campaign in an outdated configuration", "campaign-needs-applied-config", "ConfSafety", "fuzz"},
	{"count learners", "learners-do-not-count", "DurableQuorum", "fuzz swarm"},
	{"no no-op entry from a new leader", "noop", "QuietRecovery", "fuzz swarm"},
	{"a rejection does not lower the next index", "backtrack", "Recovery", "fuzz swarm"},
	{"a single member responds before the fsync", "answer-before-fsync", "AppliedOnDisk DurableQuorum", "fuzz swarm"},
}

func (m mutation) scenario(t *testing.T) scenario {
	if rule.Switch(new(raft.Switches), m.script, false) == nil {
		return readScenario(t, "switches", m.script)
	}
	return readScenario(t, "schedules", m.script)
}

// TestMutations runs the script of each mutation. The checker must report the listed violations with the rule disabled,
// and none with it enabled.
func TestMutations(t *testing.T) {
	reported := map[string]bool{}
	for _, m := range mutations {
		t.Run(m.script, func(t *testing.T) {
			script := m.scenario(t)
			script.test(t, strings.Fields(m.reports))
			for _, name := range script.play(true).checker.violatedNames() {
				reported[name] = true
			}
		})
	}
	for _, name := range invariants[:slices.Index(invariants, "Livelock")] {
		if !reported[name] && name != "AppendOnly" { // no switch can violate it; see TestCheckerForgedLog
			t.Errorf("no mutation violates %s", name)
		}
	}
}

// TestGeneratorsFindMutations checks that the random schedules find the mutations as listed in the table.
func TestGeneratorsFindMutations(t *testing.T) {
	for _, m := range effort.Sample(mutations, 6) {
		off := m.scenario(t).off
		for _, g := range generators {
			if !strings.Contains(m.found, g.name) {
				continue
			}
			seed := 0
			for seed < 100 && len(playSeed(g, seed, off...).checker.violations) == 0 {
				seed++
			}
			if seed == 100 {
				t.Errorf("the %s does not find: %s", g.name, m.what)
			}
		}
	}
}

// TestCheckerForgedLog shows the checker a violation that no switch can cause: a leader whose log changes within a
// term.
func TestCheckerForgedLog(t *testing.T) {
	g := newChecker()
	leads := func(terms ...string) *raft.View {
		m := &member{cfg: raft.Config{ID: 1, ElectionTick: 10, HeartbeatTick: 1}, disk: diskOfTerms(confOf(1, 0), terms)}
		m.disk.HardState.Term = 5
		if err := m.boot(0); err != nil {
			t.Fatal(err)
		}
		m.node.Campaign()
		rd, _ := m.node.Ready()
		m.node.Durable(rd.Seq)
		v := m.node.View()
		return &v
	}
	g.checkMonotonic(leads("1", "2", "3"), leads("1", "1", "3"))
	if !slices.Equal(g.violatedNames(), []string{"AppendOnly"}) {
		t.Errorf("a leader that changes its log violates %q", g.violations)
	}
}

// TestShrink checks that a failing schedule is reduced to a minimal one.
func TestShrink(t *testing.T) {
	s := playSeed(generators[0], 0, "majority")
	for seed := 1; !slices.Contains(s.checker.violatedNames(), "VoteQuorum"); seed++ {
		s = playSeed(generators[0], seed, "majority")
	}
	short := shrink(s.lines, "VoteQuorum", "majority")
	if len(short) >= len(s.lines) || len(shrink(short, "VoteQuorum", "majority")) != len(short) {
		t.Errorf("%d commands become\n%s", len(s.lines), script(short))
	}
}
