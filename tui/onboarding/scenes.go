package onboarding

import (
	"time"

	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/stage"
)

// scene is one part of the first minute.
type scene struct {
	key    string // what is offered; the scene waits for it
	do     string // the command of the key
	bets   bool   // the keys are the members that can be bet on
	last   bool
	begin  string                   // the command with which the scene begins
	pace   float64                  // virtual milliseconds a second
	lasts  float64                  // or how many seconds it takes until the first timer has run out
	until  func(v *state.View) bool // then time stands still; nil: it stands from the start
	goesOn bool                     // it does not
	hold   time.Duration            // how long the scene lasts after that, if no key is offered
	band   bool                     // it begins with a band
	who    raft.ID                  // the member that it speaks of
	other  raft.ID
	says   i18n.Step
	then   i18n.Step                              // what it says instead, once that turns
	turns  func(d *minute, v *state.View) bool    // nil: when the scene is over
	about  func(v *state.View) *explain.Situation // for the colour and the seats
	set    func(c *stage.Cue)
}

// over says whether what the scene waits for is there.
func (s *scene) over(v *state.View) bool { return s.until == nil || s.until(v) }

// The members of the minute, as the seed wants it.
const (
	firstLeader  raft.ID = 5
	secondLeader raft.ID = 4
	thirdLeader  raft.ID = 3
)

// The writes of the minute in the logs of their leaders: each leader begins with an empty entry.
const (
	firstWrite  raft.Index = 3 // a=1 at n4
	secondWrite raft.Index = 4 // a=2 at n3
)

// scenes are the first minute.
var scenes = []scene{
	{
		key: "x", do: "crash n5", pace: 32, who: firstLeader, says: i18n.StepLeads,
		until: func(*state.View) bool { return false }, // a leader that stands still shows no pulse
		about: func(*state.View) *explain.Situation {
			return &explain.Situation{Kind: explain.Leading, Who: firstLeader}
		},
		set: func(c *stage.Cue) { c.Pulse = true },
	},
	{
		key: "1", bets: true, band: true, who: firstLeader, says: i18n.StepDown,
		about: func(*state.View) *explain.Situation {
			return &explain.Situation{Kind: explain.Crashed, Who: firstLeader}
		},
		set: func(c *stage.Cue) { c.Curtain, c.Choose = true, true },
	},
	{
		lasts: 4, who: secondLeader, says: i18n.StepRace,
		until: func(v *state.View) bool { return is(v, secondLeader, raft.Candidate) },
		about: func(*state.View) *explain.Situation { return &explain.Situation{Kind: explain.NoLeader} },
	},
	{
		pace: 11, who: secondLeader, says: i18n.StepVotes,
		until: func(v *state.View) bool { return is(v, secondLeader, raft.Leader) },
		about: func(v *state.View) *explain.Situation { return vote(v, explain.Campaign, secondLeader) },
	},
	{
		key: "w", band: true, who: secondLeader, says: i18n.StepWon, then: i18n.StepRight,
		turns: func(d *minute, _ *state.View) bool { return d.bet == secondLeader },
		about: func(v *state.View) *explain.Situation { return vote(v, explain.Elected, secondLeader) },
	},
	{
		key: "P", do: "partition n4,n5 / n1,n2,n3", begin: "restart n5", pace: 28,
		who: secondLeader, says: i18n.StepWhy,
		until: heard,
		about: func(v *state.View) *explain.Situation { return vote(v, explain.Elected, secondLeader) },
		set:   func(c *stage.Cue) { c.Rights, c.Back = true, firstLeader },
	},
	{
		key: "c", do: "put a 1 --via n4", band: true, who: secondLeader, says: i18n.StepCut,
		about: func(*state.View) *explain.Situation { return &explain.Situation{Kind: explain.Partitioned} },
	},
	{
		pace: 16, who: secondLeader, says: i18n.StepFlies, then: i18n.StepStuck, hold: 2400 * time.Millisecond,
		until: func(v *state.View) bool { return stored(v, secondLeader, firstWrite) >= 2 },
		about: func(v *state.View) *explain.Situation {
			return write(v, explain.Replicating, secondLeader, firstWrite, "1")
		},
	},
	{
		lasts: 3, who: thirdLeader, says: i18n.StepRace,
		until: func(v *state.View) bool { return is(v, thirdLeader, raft.Candidate) },
		about: func(*state.View) *explain.Situation { return &explain.Situation{Kind: explain.NoLeader} },
	},
	{
		pace: 16, who: thirdLeader, says: i18n.StepOthers, hold: 800 * time.Millisecond,
		until: func(v *state.View) bool { return is(v, thirdLeader, raft.Leader) },
		about: func(v *state.View) *explain.Situation { return vote(v, explain.Campaign, thirdLeader) },
	},
	{
		begin: "put a 2 --via n3 --by c2", pace: 18, who: thirdLeader, says: i18n.StepSecond,
		until: func(v *state.View) bool { return v.Members[thirdLeader-1].Raft.Commit >= secondWrite },
		about: func(v *state.View) *explain.Situation {
			return write(v, explain.Replicating, thirdLeader, secondWrite, "2")
		},
	},
	{
		pace: 8, band: true, who: thirdLeader, says: i18n.StepSafe, hold: 800 * time.Millisecond,
		until: func(v *state.View) bool { return len(v.Ops) > 1 && v.Ops[1].State == api.OpDone },
		about: func(v *state.View) *explain.Situation {
			return write(v, explain.Committed, thirdLeader, secondWrite, "2")
		},
	},
	{
		key: "0", do: "heal", says: i18n.StepBoth,
		about: func(*state.View) *explain.Situation { return &explain.Situation{Kind: explain.TwoLeaders} },
	},
	{
		pace: 16, who: secondLeader, other: thirdLeader, says: i18n.StepWhole, then: i18n.StepMends, until: agreed,
		turns: func(_ *minute, v *state.View) bool { return !is(v, secondLeader, raft.Leader) },
		about: func(v *state.View) *explain.Situation {
			return write(v, explain.Committed, thirdLeader, secondWrite, "2")
		},
	},
	{
		pace: 8, band: true, says: i18n.StepStays, hold: 2500 * time.Millisecond, until: agreed, goesOn: true,
		about: func(v *state.View) *explain.Situation {
			return write(v, explain.Committed, thirdLeader, secondWrite, "2")
		},
	},
	{
		pace: 600, says: i18n.StepWaits, then: i18n.StepTold, hold: 1500 * time.Millisecond,
		until: func(v *state.View) bool { return v.Ops[0].State != api.OpPending },
		about: func(v *state.View) *explain.Situation {
			return write(v, explain.Committed, thirdLeader, secondWrite, "2")
		},
	},
	{
		key: "N", last: true, says: i18n.StepEnd,
		about: func(v *state.View) *explain.Situation {
			return write(v, explain.Committed, thirdLeader, secondWrite, "2")
		},
	},
}

// heard says whether all members, also the one that has just come back, have answered the second leader.
func heard(v *state.View) bool {
	return stored(v, secondLeader, v.Members[secondLeader-1].Raft.Last) == len(v.Members)
}

// agreed says whether the old leader's side has the new leader's entry on its disks.
func agreed(v *state.View) bool {
	for _, m := range v.Members[secondLeader-1:] {
		e, ok := m.Raft.Entry(secondWrite)
		if !ok || e.Term != v.Members[thirdLeader-1].Raft.Term || m.Raft.DurableIndex < secondWrite {
			return false
		}
	}
	return true
}

// stored says how many members store the entry at an index, as its leader knows.
func stored(v *state.View, leader raft.ID, i raft.Index) (n int) {
	for _, p := range v.Members[leader-1].Raft.Progress {
		if p.Match >= i {
			n++
		}
	}
	return n
}

// is says whether a member runs and has a role.
func is(v *state.View, id raft.ID, role raft.Role) bool {
	m := v.Members[id-1]
	return m.Up && m.Raft.Role == role
}

// write is the moment of a write, for its seats.
func write(v *state.View, kind explain.Kind, leader raft.ID, i raft.Index, value string) *explain.Situation {
	e, _ := v.Members[leader-1].Raft.Entry(i)
	return &explain.Situation{Kind: kind, Who: leader, Value: explain.Value{Key: "a", Value: value}, Index: i, Term: e.Term}
}

// vote is the moment of an election.
func vote(v *state.View, kind explain.Kind, who raft.ID) *explain.Situation {
	return &explain.Situation{Kind: kind, Who: who, Term: v.Members[who-1].Raft.Term}
}
