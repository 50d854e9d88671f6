package onboarding

import (
	"slices"
	"time"

	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
	"etcdscope/tui/view"
)

// step is one part of the onboarding. A step that has a key ends when the user presses it. Any other step ends after
// the reading time of its banner text.
type step struct {
	setup   string      // command that is issued when the step starts
	reveals view.Layers // layers that are shown from this step on

	rate float64 // virtual milliseconds per second
	// countdown, if not 0, replaces rate: time runs so that the first election timeout occurs after this many seconds.
	countdown float64
	// until is the condition at which virtual time stops. If it is nil, time does not run during the step.
	until        func(v *state.View) bool
	keepsRunning bool          // whether time keeps running after until holds
	hold         time.Duration // how long a step without a key lasts after until holds

	key      string // key that the user is asked to press
	command  string // command that the key issues
	predicts bool   // whether the user is asked to predict the next leader by number

	message    string                            // the banner shows the catalog message "onboarding."+message
	then       string                            // message that replaces the first one later in the step
	when       func(t *tour, v *state.View) bool // condition for showing the second message; nil means until
	who, other raft.ID                           // the members that the message names
	band       bool                              // whether the banner starts as a solid band
	about      subject
}

// subject returns the situation that the view highlights.
type subject func(v *state.View) *explain.Situation

func (s *step) done(v *state.View) bool { return s.until == nil || s.until(v) }

// The members that become leader with the onboarding's seed, in order.
const (
	firstLeader  raft.ID = 5
	secondLeader raft.ID = 4
	thirdLeader  raft.ID = 3
)

// The indexes of the two writes in the logs of their leaders. Each leader starts with a no-op entry.
const (
	firstWrite  raft.Index = 3 // a=1 at n4
	secondWrite raft.Index = 4 // a=2 at n3
)

// lastPredictionStep is the index of the last step in which the view marks the member that the user predicted as
// leader.
const lastPredictionStep = 4

var steps = slices.Concat(electionSteps, partitionSteps, repairSteps)

var electionSteps = []step{
	{
		message: "leads", who: firstLeader, about: kind(explain.Leading, firstLeader), key: "x", command: "crash n5",
		rate: 32, until: func(*state.View) bool { return false }, // the heartbeats go on
	},
	{message: "down", who: firstLeader, about: kind(explain.Crashed, firstLeader), band: true, key: "1", predicts: true},
	{message: "timers", about: kind(explain.NoLeader, raft.None), countdown: 4, until: has(secondLeader, raft.Candidate)},
	{
		message: "votes", who: secondLeader, about: election(explain.Campaign, secondLeader),
		rate: 11, until: has(secondLeader, raft.Leader),
	},
	{
		message: "won", who: secondLeader, about: election(explain.Elected, secondLeader), band: true, key: "w",
		then: "right", when: func(t *tour, _ *state.View) bool { return t.prediction == secondLeader },
	},
	{
		setup: "restart n5", message: "quorum", who: secondLeader, about: election(explain.Elected, secondLeader),
		rate: 28, until: allCaughtUp, key: "P", command: "partition n4,n5 / n1,n2,n3",
	},
}

var partitionSteps = []step{
	{
		message: "partitioned", who: secondLeader, about: kind(explain.Partitioned, raft.None), band: true,
		key: "c", command: "put a 1 --via n4",
	},
	{
		reveals: view.Log, message: "log", who: secondLeader, about: firstPut,
		rate: 16, until: func(v *state.View) bool { return replicas(v, secondLeader, firstWrite) >= 2 },
	},
	{reveals: view.WAL, message: "wal", about: firstPut, hold: 2400 * time.Millisecond},
	{message: "timers", about: kind(explain.NoLeader, raft.None), countdown: 3, until: has(thirdLeader, raft.Candidate)},
	{
		message: "majority", who: thirdLeader, about: election(explain.Campaign, thirdLeader),
		rate: 16, until: has(thirdLeader, raft.Leader), hold: 800 * time.Millisecond,
	},
	{
		setup: "put a 2 --via n3 --by c2", message: "second", who: thirdLeader,
		about: write(explain.Replicating, thirdLeader, secondWrite, "2"),
		rate:  18, until: func(v *state.View) bool { return v.Members[thirdLeader-1].Raft.Commit >= secondWrite },
	},
	{
		reveals: view.MVCC, message: "committed", who: thirdLeader, about: secondPut, band: true,
		rate: 8, until: func(v *state.View) bool { return v.Ops[1].State == api.OpDone }, hold: 800 * time.Millisecond,
	},
	{message: "two-leaders", about: kind(explain.TwoLeaders, raft.None), key: "0", command: "heal"},
}

var repairSteps = []step{
	{
		message: "healed", who: secondLeader, other: thirdLeader, about: secondPut, rate: 16, until: repaired,
		then: "steps-down", when: func(_ *tour, v *state.View) bool { return !has(secondLeader, raft.Leader)(v) },
	},
	{
		message: "truncated", about: secondPut, band: true,
		rate: 8, until: repaired, keepsRunning: true, hold: 2500 * time.Millisecond,
	},
	{
		message: "waits", then: "timed-out", about: secondPut,
		rate: 600, until: func(v *state.View) bool { return v.Ops[0].State != api.OpPending }, hold: 1500 * time.Millisecond,
	},
	{
		setup: "watch a --rev 1 --via n4 --by c3", reveals: view.Watch, message: "watch", who: secondLeader,
		about: kind(explain.Leading, thirdLeader), rate: 60, until: watcherCaughtUp, hold: 2500 * time.Millisecond,
	},
	{message: "end", about: secondPut, key: "N"},
}

var (
	firstPut  = write(explain.Replicating, secondLeader, firstWrite, "1")
	secondPut = write(explain.Committed, thirdLeader, secondWrite, "2")
)

// allCaughtUp reports whether every member, including the restarted one, has acknowledged the second leader's log.
func allCaughtUp(v *state.View) bool {
	return replicas(v, secondLeader, v.Members[secondLeader-1].Raft.Last) == len(v.Members)
}

// repaired reports whether the members of the minority have persisted the third leader's entry.
func repaired(v *state.View) bool {
	for _, m := range v.Members[secondLeader-1:] {
		e, ok := m.Raft.Entry(secondWrite)
		if !ok || e.Term != v.Members[thirdLeader-1].Raft.Term || m.Raft.DurableIndex < secondWrite {
			return false
		}
	}
	return true
}

// watcherCaughtUp reports whether the watcher has received the event of the second write.
func watcherCaughtUp(v *state.View) bool { return len(v.Ops[len(v.Ops)-1].Received) > 0 }

// replicas returns the number of members that hold the entry at an index, as far as the leader knows.
func replicas(v *state.View, leader raft.ID, index raft.Index) (n int) {
	for _, p := range v.Members[leader-1].Raft.Progress {
		if p.Match >= index {
			n++
		}
	}
	return n
}

// has returns a condition that holds if a member is up and has a role.
func has(id raft.ID, role raft.Role) func(v *state.View) bool {
	return func(v *state.View) bool { return v.Members[id-1].Up && v.Members[id-1].Raft.Role == role }
}

func kind(k explain.Kind, who raft.ID) subject {
	return func(*state.View) *explain.Situation { return &explain.Situation{Kind: k, Member: who} }
}

func election(k explain.Kind, who raft.ID) subject {
	return func(v *state.View) *explain.Situation {
		return &explain.Situation{Kind: k, Member: who, Term: v.Members[who-1].Raft.Term}
	}
}

func write(k explain.Kind, leader raft.ID, index raft.Index, value string) subject {
	return func(v *state.View) *explain.Situation {
		e, _ := v.Members[leader-1].Raft.Entry(index)
		put := explain.Value{Key: "a", Value: value}
		return &explain.Situation{Kind: k, Member: leader, Value: put, Index: index, Term: e.Term}
	}
}
