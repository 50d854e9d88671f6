package find

import (
	"errors"
	"slices"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/predicate"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// strategy is a way to generate a run.
type strategy int

const (
	// targeted aims faults at members with a role, right after interesting events. It uses a random subset of the
	// vocabulary in each run (Groce et al., "Swarm Testing", ISSTA 2012).
	targeted strategy = iota
	// blind picks members and waits at random, and so finds what the other strategies' assumptions exclude.
	blind
	// novel is like targeted, but continues an earlier run that reached an unusual state; see archive.
	novel
)

// strategyFor returns the strategy of the nth run. The longer a search takes, the more it relies on novel.
func strategyFor(n int) strategy { return min(strategy((n-1)%min(3+n/100, 10)), novel) }

// explorer generates random runs.
type explorer struct {
	root       *trial // the start of every run
	prelude    []step // the steps that lead to root, which are not shrunk
	vocabulary vocabulary
	archive    archive
	random     random
}

// newExplorer returns an explorer whose runs continue root, and takes ownership of root. It first lets a new cluster
// elect a leader, which makes results easier to follow, and disables the rule that the question requires.
func newExplorer(root *trial, q *command.Query) *explorer {
	const maxWaits = 20
	v := root.sim.View()
	if wait := (step{limit: 10 * v.Config.Timing.Tick}); isNew(v) {
		for n := 0; n < maxWaits && root.sim.View().Leader() == nil; n++ {
			root.do(wait)
		}
		root.do(wait)
	}
	if q.Named != nil && q.Named.RuleOff != "" && v.Config.On(q.Named.RuleOff) {
		root.do(step{line: "rule " + q.Named.RuleOff + " off"})
	}
	x := &explorer{
		root: root, prelude: root.steps, vocabulary: vocabularyFor(q.Sequence.Source), random: random{seed: v.Config.Seed},
	}
	root.steps, root.actor = nil, raft.ID(root.sim.View().LeaderID())
	return x
}

// isNew reports whether the cluster has never had a leader.
func isNew(v *state.View) bool {
	return v.Leader() == nil && !slices.ContainsFunc(v.Members, func(m *state.MemberView) bool { return m.Raft.Last > 0 })
}

func (x *explorer) close() error { return errors.Join(x.archive.close(), x.root.sim.Close()) }

// run simulates the nth run, and returns its steps if it satisfies the condition. Early runs are short.
func (x *explorer) run(n int) (steps []step, found bool, err error) {
	if how := strategyFor(n); how != novel {
		return x.continueRun(x.root, 2+x.random.below(min(2+n/8, 14)), how)
	}
	return x.continueRun(x.archive.pick(&x.random, x.root), 2+x.random.below(5), novel)
}

// shortRun is like run, but makes at most the given number of moves.
func (x *explorer) shortRun(moves int) (steps []step, found bool, err error) {
	return x.continueRun(x.root, 1+x.random.below(moves), targeted)
}

func (x *explorer) continueRun(from *trial, moves int, how strategy) (steps []step, found bool, err error) {
	t, err := from.clone()
	if err != nil {
		return nil, false, err
	}
	words := x.vocabulary
	if how != blind {
		words.moves, words.triggers = x.random.subset(words.moves), x.random.subset(words.triggers)
	}
	focus := 1 + x.random.below(3) // in quarters
	for ; moves > 0 && !t.ended() && err == nil; moves-- {
		list := words.moves
		if len(words.focus) > 0 && x.random.below(4) < focus {
			list = words.focus
		}
		if waited := x.move(t, list, how); !waited {
			x.pause(t, words.triggers, how)
		}
		if how == novel && !t.ended() {
			err = x.archive.add(t)
		}
	}
	t.replay(nil)
	return t.steps, t.found(), errors.Join(err, t.err, t.sim.Close())
}

// move executes a random move, and reports whether it ended with a wait. It repairs faults about as often as it
// injects them, to keep the cluster active.
func (x *explorer) move(t *trial, moves []string, how strategy) (waited bool) {
	r, v := &x.random, t.sim.View()
	anyMember := func() string { return predicate.MemberName(raft.ID(1 + r.below(len(v.Members)))) }
	target, move, down := anyMember(), pick(r, moves), 0
	if how != blind {
		target = pick(r, []string{"$actor", "$actor", "$leader", "$leader", "$follower", target})
	}
	for _, m := range v.Members {
		if !m.Up {
			down++
		}
	}
	switch n := r.below(10); {
	case n < 3*down:
		move = "restart $down"
	case n >= 8 && len(v.Faults()) > down:
		move = "heal"
	}
	move = strings.ReplaceAll(strings.ReplaceAll(move, "TARGET", target), "OTHER", anyMember())
	for line := range strings.SplitSeq(move, ";") {
		switch line, waited = strings.CutPrefix(line, "@"); {
		case !waited:
			t.do(step{line: line})
		case line == "long":
			t.do(step{limit: max(v.Config.Timing.Request, 2*clock.Second) + 3*t.electionTimeout()})
		default:
			t.do(step{until: line, limit: 3 * t.electionTimeout()})
		}
	}
	return waited
}

// pause usually waits for a random time or for one of the triggers.
func (x *explorer) pause(t *trial, triggers []string, how strategy) {
	switch n := x.random.below(10); {
	case n < 3:
	case n < 5 || how == blind:
		ticks := pick(&x.random, []clock.Time{1, 2, 3, 5, 10, 20, 40})
		t.do(step{limit: ticks * t.sim.View().Config.Timing.Tick})
	default:
		t.do(step{until: pick(&x.random, triggers), limit: 2 * t.electionTimeout()})
	}
}

// random is a stream of random numbers.
type random struct{ seed, counter uint64 }

// searchStream separates the numbers of a search from those of package fuzz.
const searchStream = 1 << 32

// below returns a number from 0 to n-1.
func (r *random) below(n int) int {
	r.counter++
	return int(clock.InRange(clock.Rand(r.seed, clock.ForFuzz, searchStream, 0, r.counter), 0, int64(n-1)))
}

func pick[T any](r *random, list []T) T { return list[r.below(len(list))] }

// subset returns about three fifths of the list, and at least two items. The list must have that many.
func (r *random) subset(list []string) []string {
	for {
		if part := slices.DeleteFunc(slices.Clone(list), func(string) bool { return r.below(5) < 2 }); len(part) > 1 {
			return part
		}
	}
}
