package raft_test

import (
	"fmt"
	"slices"
	"strings"

	"etcdscope/raft"
)

// invariants lists the names under which the checker reports violations: first the safety properties of Raft and its
// storage contract, then liveness properties, then checks specific to a node or script.
var invariants = []string{
	"ElectionSafety",     // a term has at most one leader
	"VoteOnce",           // a member votes for at most one candidate in a term, across crashes
	"VoteQuorum",         // a leader has durable votes from a quorum, or from both quorums if joint
	"AppendOnly",         // a leader never overwrites its own entries
	"LogMatching",        // two logs that share an entry are identical up to it
	"LeaderCompleteness", // a committed entry is in the log of every later leader
	"StateMachineSafety", // every member applies the committed entries in order, exactly once
	"TermMonotonic",      // a term never decreases, in memory, on disk or in votes and acknowledgements
	"CommitMonotonic",    // while a member runs, its commit index never decreases or exceeds its log
	"DurableQuorum",      // a committed entry is durable on a quorum, or on both quorums if joint
	"PersistBeforeSend",  // a vote or acknowledgement is sent only once it is durable or superseded
	"CommitOwnTerm",      // a leader commits by counting replicas only for entries of its term
	"ConfSafety",         // changes are serialized, and are either joint or affect one voter
	"SnapshotSafety",     // a snapshot is newer, keeps a matching suffix and contains committed state
	"LinearizableRead",   // a read observes everything committed before it began
	"AppliedOnDisk",      // a member applies only locally durable entries
	"Recovery",           // after the faults end, a leader is elected and all members catch up
	"QuietRecovery",      // after the faults end, the leader's log commits without new proposals
	"Livelock",           // an input produces a finite number of Readys
	"TraceViolation",     // a node recorded a TraceViolation
	"Reasons",            // WhyVoteRejected agrees with the node's decision
	"Expectation",        // an expect command in a script failed
}

// checker observes a cluster, keeps the history needed to check the invariants, and collects violations.
type checker struct {
	members    []*member
	leaders    map[raft.Term]*raft.View          // each leader's view when it was elected
	votes      map[raft.Term]map[raft.ID]raft.ID // votes sent, by term and voter
	ackedTerms map[raft.ID]raft.Term             // highest term of a vote or acknowledgement sent
	chains     map[position]uint64               // hash of the log up to each entry
	committed  []commitment                      // committed[i] describes entry i
	states     []uint64                          // state machine hash after each entry, as first observed
	confs      map[raft.Index]raft.ConfState     // configuration after each entry, as first observed
	reads      map[uint64]readPoint
	answered   int                    // number of reads served
	seen       map[raft.ID]*raft.View // each member's view after its last input
	logs       map[raft.ID]*chainedLog
	transfers  map[raft.Term]raft.ID // expected leader of the term that follows a transfer
	coverage   map[string]int        // coverage counters
	violations []string              // violations, as "Name: description"
}

type position struct {
	index raft.Index
	term  raft.Term
}

// commitment holds the term of a committed entry and that of the leader that committed it. The term is 0 if no leader
// was observed to commit the entry.
type commitment struct{ term, by raft.Term }

// readPoint holds the commit index and the highest term at the start of a read.
type readPoint struct {
	index raft.Index
	term  raft.Term
}

func newChecker() *checker {
	return &checker{
		leaders: map[raft.Term]*raft.View{}, votes: map[raft.Term]map[raft.ID]raft.ID{},
		ackedTerms: map[raft.ID]raft.Term{}, transfers: map[raft.Term]raft.ID{}, coverage: map[string]int{},
		chains: map[position]uint64{}, committed: make([]commitment, 1), reads: map[uint64]readPoint{},
		states: make([]uint64, 1), confs: map[raft.Index]raft.ConfState{}, seen: map[raft.ID]*raft.View{},
		logs: map[raft.ID]*chainedLog{},
	}
}

func (g *checker) violatef(name, format string, args ...any) {
	if !slices.Contains(invariants, name) {
		panic("no guarantee is called " + name)
	}
	if text := name + ": " + fmt.Sprintf(format, args...); !slices.Contains(g.violations, text) {
		g.violations = append(g.violations, text)
	}
}

// last returns the highest committed index.
func (g *checker) last() raft.Index { return raft.Index(len(g.committed) - 1) }

// violatedNames returns the names of the violated invariants, without duplicates.
func (g *checker) violatedNames() (names []string) {
	for _, name := range invariants {
		if slices.ContainsFunc(g.violations, func(v string) bool { return strings.HasPrefix(v, name+":") }) {
			names = append(names, name)
		}
	}
	return names
}

// restarted discards the observations of m that a crash invalidates.
func (g *checker) restarted(m *member) {
	delete(g.seen, m.cfg.ID)
	log := g.chained(m.disk.Snapshot)
	for _, e := range m.disk.Entries {
		log.append(e)
	}
	g.logs[m.cfg.ID] = log
	if term := m.node.View().Term; term < g.ackedTerms[m.cfg.ID] {
		g.violatef("TermMonotonic", "n%d restarts in term %d, but voted or acknowledged in term %d",
			m.cfg.ID, term, g.ackedTerms[m.cfg.ID])
	}
}

// crashed updates the coverage counters for a crash.
func (g *checker) crashed(m *member) {
	v := g.seen[m.cfg.ID]
	if v == nil || v.Role != raft.Leader {
		return
	}
	if v.Conf.Joint() {
		g.coverage["leader crashes in a joint configuration"]++
	}
	if v.DurableIndex < v.Last {
		g.coverage["leader crashes with entries that are not on its disk"]++
	}
}

// observe compares the view after an input with the one before.
func (g *checker) observe(m *member, trace []raft.TraceEvent) {
	v := m.node.View()
	before := g.seen[v.ID]
	g.seen[v.ID] = &v
	for i := range trace {
		if trace[i].Kind == raft.TraceViolation {
			g.violatef("TraceViolation", "n%d %v", v.ID, trace[i])
		}
	}
	if before != nil {
		g.checkMonotonic(before, &v)
		g.installed(before, &v)
		if !m.cfg.Rules.ConfigOnAppend {
			g.confChanges(before, &v)
		}
	}
	if v.Commit > v.Last || v.DurableIndex > v.Last || v.Applied > v.Commit {
		g.violatef("CommitMonotonic", "n%d: applied %d, commit %d, durable %d, last %d",
			v.ID, v.Applied, v.Commit, v.DurableIndex, v.Last)
	}
	if v.Role != raft.Leader {
		return
	}
	if g.leaders[v.Term] == nil {
		g.elected(&v)
	}
	if other := g.leaders[v.Term].ID; other != v.ID {
		g.violatef("ElectionSafety", "n%d and n%d both lead term %d", other, v.ID, v.Term)
	}
	if v.Transferee != raft.None {
		g.transfers[v.Term+1] = v.Transferee
	}
	g.commits(before, &v)
}

// checkMonotonic checks the values that must not decrease while a member runs, and that a leader only appends.
func (g *checker) checkMonotonic(before, v *raft.View) {
	if v.Term < before.Term {
		g.violatef("TermMonotonic", "n%d goes from term %d to %d", v.ID, before.Term, v.Term)
	}
	if v.Commit < before.Commit || v.Applied < before.Applied {
		g.violatef("CommitMonotonic", "n%d goes from commit %d to %d, from applied %d to %d",
			v.ID, before.Commit, v.Commit, before.Applied, v.Applied)
	}
	if v.Role != raft.Leader || before.Role != raft.Leader || before.Term != v.Term {
		return
	}
	for i := max(v.First, before.First); i <= before.Last; i++ {
		was, _ := before.Entry(i)
		if e, ok := v.Entry(i); !ok || e.Term != was.Term {
			g.violatef("AppendOnly", "leader n%d changed its own log at %d", v.ID, i)
			return
		}
	}
}

// elected checks leader completeness: a new leader's log must contain all entries committed in earlier terms.
func (g *checker) elected(v *raft.View) {
	g.leaders[v.Term] = v
	for i := range g.committed {
		g.complete(v, raft.Index(i))
	}
	g.vote(v.Term, v.ID, v.ID)
	voted := func(id raft.ID) bool {
		if id != v.ID {
			return g.votes[v.Term][id] == v.ID
		}
		disk := g.members[v.ID-1].disk.HardState // the leader's own vote counts only if it is durable
		return disk.Term == v.Term && disk.Vote == v.ID
	}
	for _, half := range halves(v.Conf) {
		if count := countIf(half, voted); count <= len(half)/2 {
			g.violatef("VoteQuorum", "n%d leads term %d with %d durable votes of %d", v.ID, v.Term, count, len(half))
		}
	}
	switch {
	case g.transfers[v.Term] == v.ID:
		g.coverage["transfer completed"]++
	case v.Conf.Joint():
		g.coverage["election in a joint configuration"]++
	}
}

// vote records a granted vote and checks that it is the voter's only one in that term.
func (g *checker) vote(term raft.Term, voter, candidate raft.ID) {
	if g.votes[term] == nil {
		g.votes[term] = map[raft.ID]raft.ID{}
	}
	if other := g.votes[term][voter]; other != raft.None && other != candidate {
		g.violatef("VoteOnce", "n%d votes for n%d and n%d in term %d", voter, other, candidate, term)
	}
	g.votes[term][voter] = candidate
}

// reasons checks that WhyVoteRejected agrees with the node's decision.
func (g *checker) reasons(m *member, before *raft.View, msg raft.Message, trace []raft.TraceEvent) {
	if msg.Type != raft.MsgVote && msg.Type != raft.MsgPreVote || m.cfg.Rules != (raft.Switches{}) {
		return
	}
	why := raft.WhyVoteRejected(before, msg)
	want := !slices.ContainsFunc(why, func(c raft.ConditionCheck) bool { return !c.Holds })
	got := slices.ContainsFunc(trace, func(f raft.TraceEvent) bool { return f.Kind == raft.TraceVoteGranted })
	if got != want {
		g.violatef("Reasons", "n%d: %v: granted %v, but %v", m.cfg.ID, msg, got, why)
	}
}

func (g *checker) complete(leader *raft.View, i raft.Index) {
	was := g.committed[i]
	if was.term == 0 || was.by >= leader.Term || i < leader.First {
		return
	}
	if e, _ := leader.Entry(i); e.Term != was.term {
		g.violatef("LeaderCompleteness", "n%d leads term %d without entry %d of term %d, committed in term %d",
			leader.ID, leader.Term, i, was.term, was.by)
	}
}

func halves(c raft.ConfState) [][]raft.ID {
	if c.Joint() {
		return [][]raft.ID{c.Voters, c.VotersOutgoing}
	}
	return [][]raft.ID{c.Voters}
}

func countIf(ids []raft.ID, holds func(raft.ID) bool) (count int) {
	for _, id := range ids {
		if holds(id) {
			count++
		}
	}
	return count
}

func (g *checker) readBegins(context uint64) {
	point := readPoint{index: g.last()}
	for _, v := range g.seen {
		if v.Role == raft.Leader {
			point.term = max(point.term, v.Term)
		}
	}
	g.reads[context] = point
}

// served checks that reads are not stale.
func (g *checker) served(m *member, reads []raft.ReadState) {
	v := g.seen[m.cfg.ID]
	for _, rs := range reads {
		g.answered++
		point := g.reads[rs.Context]
		if rs.Index < point.index {
			g.violatef("LinearizableRead", "n%d: read %d at %d, but %d was committed before",
				m.cfg.ID, rs.Context, rs.Index, point.index)
		}
		if point.term > 0 && v.Term > point.term {
			g.coverage["read confirmed after a change of leaders"]++
		}
		if v.Role != raft.Leader {
			g.coverage["read confirmed at a follower"]++
		}
	}
}
