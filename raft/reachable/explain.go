package reachable

import (
	"slices"

	"etcdscope/raft"
)

// Explain returns the reason why a state is unreachable, and a similar state that is reachable, or nil if it finds
// none.
func Explain(members []Member) (Inconsistency, []Member) {
	f, near := explain(members)
	// Restore the caller's AnyTerm and AnyVote, which the function relaxed overwrites.
	for i := range near {
		near[i].AnyTerm, near[i].AnyVote = members[i].AnyTerm, members[i].AnyVote
	}
	return f, near
}

func explain(members []Member) (Inconsistency, []Member) {
	if f := Check(members); f.Kind != None {
		return f, repaired(members, f)
	}
	return relaxed(members)
}

// relaxed drops constraints until the state is reachable: first votes, then terms, commit indexes and entries.
func relaxed(members []Member) (Inconsistency, []Member) {
	voteless := changed(members, func(m *Member) { m.AnyVote = true })
	for i := range members { // prefer changing a single vote
		near := slices.Clone(members)
		near[i].AnyVote = true
		if near, ok := reached(near); ok {
			return Inconsistency{Kind: ImpossibleVote, Member: raft.ID(i + 1), Term: members[i].Term}, near
		}
	}
	if near, ok := reached(voteless); ok {
		return Inconsistency{Kind: ImpossibleVote, Member: differs(members, near), Term: near[0].Term}, near
	}
	free := changed(voteless, func(m *Member) { m.AnyTerm = true })
	if near, ok := reached(free); ok {
		return Inconsistency{Kind: ImpossibleTerm, Member: differs(members, near)}, near
	}
	for _, base := range [][]Member{members, free} {
		if f, near := whyCommit(base); near != nil {
			return f, near
		}
	}
	return whyLog(changed(free, func(m *Member) { m.Commit = 0 }))
}

// repaired fixes the inconsistencies found by Check, one at a time.
func repaired(members []Member, f Inconsistency) []Member {
	near := slices.Clone(members)
	for tries := 0; f.Kind != None; f = Check(near) {
		if tries++; tries > 100 {
			return nil
		}
		m := &near[f.Member-1]
		at := int(f.Index) - 1
		switch f.Kind {
		case TermsDecrease:
			m.Log = slices.Clone(m.Log)
			m.Log[at] = max(1, m.Log[max(at, 1)-1])
		case TermAhead:
			m.Term = m.Log[len(m.Log)-1]
		case CommitBeyondLog:
			m.Commit = raft.Index(len(m.Log))
		case LogMismatch:
			other := &near[f.Peer-1]
			other.Log = slices.Concat(m.Log[:at], other.Log[at:])
		case TwoLeaders:
			near[f.Peer-1].Log = withNewTerm(near, f.Peer, f.Term)
		case CommitConflict:
			near[f.Peer-1].Commit = f.Index - 1
		case CommitWithoutQuorum:
			near = changed(near, func(m *Member) { m.Commit = min(m.Commit, f.Index-1) })
		}
	}
	if found, ok := reached(near); ok {
		return found
	}
	_, near = relaxed(near)
	return near
}

// withNewTerm returns the given member's log with its entries of term moved to a new term. If entries of later terms
// follow, it truncates the log before them instead.
func withNewTerm(members []Member, who raft.ID, term raft.Term) []raft.Term {
	log := slices.Clone(members[who-1].Log)
	from := slices.Index(log, term)
	if log[len(log)-1] != term {
		return log[:from]
	}
	newest := term
	for i := range members {
		newest = max(newest, slices.Max(append(members[i].Log, 0)))
	}
	for i := from; i < len(log); i++ {
		log[i] = newest + 1
	}
	return log
}

func changed(members []Member, change func(*Member)) []Member {
	out := slices.Clone(members)
	for i := range out {
		change(&out[i])
	}
	return out
}

// reached calls Find and reports whether the state is known to be reachable. An Unknown result counts as unreachable.
func reached(members []Member) ([]Member, bool) {
	answer, found := Find(members)
	return found, answer == Yes
}

// differs returns the first member whose term or vote is specified in a and different in b.
func differs(a, b []Member) raft.ID {
	for i := range a {
		if !a[i].AnyTerm && a[i].Term != b[i].Term || !a[i].AnyVote && a[i].Vote != b[i].Vote {
			return raft.ID(i + 1)
		}
	}
	return raft.None
}

// whyCommit explains a state that is unreachable because of a commit index. It searches for the highest commit index
// with which the state is reachable.
func whyCommit(members []Member) (Inconsistency, []Member) {
	highest := slices.MaxFunc(members, func(a, b Member) int { return int(a.Commit) - int(b.Commit) }).Commit
	for most := highest; most > 0; most-- {
		near, ok := reached(changed(members, func(m *Member) { m.Commit = min(m.Commit, most-1) }))
		if !ok {
			continue
		}
		who := slices.IndexFunc(members, func(m Member) bool { return m.Commit >= most })
		f := Inconsistency{Kind: ImpossibleCommit, Member: raft.ID(who + 1), Index: most}
		for i, m := range members {
			if n := len(m.Log); n > 0 && m.Log[n-1] > members[who].Log[most-1] &&
				shared(m.Log, members[who].Log) < int(most) {
				f.Peer = raft.ID(i + 1)
			}
		}
		return f, near
	}
	return Inconsistency{}, nil
}

// whyLog searches for the smallest truncation of a single log that makes the state reachable. If there is none, it
// removes the latest terms from all logs.
func whyLog(members []Member) (Inconsistency, []Member) {
	longest, newest := 0, raft.Term(0)
	for i := range members {
		longest = max(longest, len(members[i].Log))
		newest = max(newest, slices.Max(append(members[i].Log, 0)))
	}
	for less := 1; less <= longest; less++ {
		for i := range members {
			if left := len(members[i].Log) - less; left >= 0 {
				near := slices.Clone(members)
				near[i].Log = near[i].Log[:left]
				if near, ok := reached(near); ok {
					return lost(members, near), near
				}
			}
		}
	}
	for ; newest > 0; newest-- {
		near, ok := reached(changed(members, func(m *Member) {
			if i := slices.IndexFunc(m.Log, func(t raft.Term) bool { return t >= newest }); i >= 0 {
				m.Log = m.Log[:i]
			}
		}))
		if ok {
			return lost(members, near), near
		}
	}
	return Inconsistency{}, nil
}

// lost returns an Inconsistency that describes the oldest log entry that is in members but was removed from near, a
// similar state that is reachable.
func lost(members, near []Member) (f Inconsistency) {
	for i := range members {
		left := len(near[i].Log)
		if left < len(members[i].Log) && (f.Kind == None || members[i].Log[left] < f.Term) {
			f = Inconsistency{
				Kind: ImpossibleLeader, Member: raft.ID(i + 1), Index: raft.Index(left + 1), Term: members[i].Log[left],
			}
		}
	}
	return f
}
