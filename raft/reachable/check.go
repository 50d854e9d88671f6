package reachable

import (
	"slices"

	"etcdscope/raft"
)

// Kind classifies the reason why a state is unreachable.
type Kind uint8

// The kinds of inconsistency, in the order in which they are checked.
const (
	None                Kind = iota
	TermsDecrease            // Member's entry Index has a lower Term than the previous entry
	TermAhead                // Member's entry Index has a Term above Member's current term
	CommitBeyondLog          // Member's commit index, Index, is past the end of its log
	LogMismatch              // Member and Peer share entry Index of Term, but differ before it
	TwoLeaders               // Member and Peer have entries of Term that no single leader could have created
	CommitConflict           // Member and Peer have committed different entries at Index
	CommitWithoutQuorum      // Member has committed Index, which is not on a quorum
	ImpossibleVote           // Member cannot have cast its vote in Term
	ImpossibleTerm           // Member must be in a different term, or some leader lacked a quorum
	ImpossibleCommit         // Member cannot have committed Index; Peer, if set, lacks it and has a newer entry
	ImpossibleLeader         // the leader of Term, which created Member's entry Index, lacked a quorum
)

// Inconsistency describes why a state is unreachable.
type Inconsistency struct {
	Kind         Kind
	Member, Peer raft.ID
	Index        raft.Index
	Term         raft.Term
}

// Check returns the first inconsistency that can be found without a search: within a log, between two logs or in the
// commit indexes. Its Kind is None if there is none.
func Check(members []Member) Inconsistency {
	for i := range members {
		if f := checkLog(&members[i]); f.Kind != None {
			f.Member = raft.ID(i + 1)
			return f
		}
	}
	for i := range members {
		for j := range members[:i] {
			if f := checkPair(members[j].Log, members[i].Log); f.Kind != None {
				f.Member, f.Peer = raft.ID(j+1), raft.ID(i+1)
				return f
			}
		}
	}
	return checkCommits(members)
}

func checkLog(m *Member) Inconsistency {
	before := raft.Term(1)
	for i, term := range m.Log {
		at := Inconsistency{Index: raft.Index(i + 1), Term: term}
		switch {
		case term < before:
			at.Kind = TermsDecrease
			return at
		case term > m.Term && !m.AnyTerm:
			at.Kind = TermAhead
			return at
		}
		before = term
	}
	if int(m.Commit) > len(m.Log) {
		return Inconsistency{Kind: CommitBeyondLog, Index: m.Commit}
	}
	return Inconsistency{}
}

// checkPair compares two logs. A term has one leader, which only appends, so the entries of a term are contiguous and
// have the same prefix in every log.
func checkPair(a, b []raft.Term) Inconsistency {
	same := shared(a, b)
	for i := same; i < len(a); i++ {
		switch j := slices.Index(b[same:], a[i]); {
		case j < 0:
		case same+j == i:
			return Inconsistency{Kind: LogMismatch, Index: raft.Index(i + 1), Term: a[i]}
		default:
			return Inconsistency{Kind: TwoLeaders, Term: a[i]}
		}
	}
	return Inconsistency{}
}

// shared returns the length of the common prefix of two logs.
func shared(a, b []raft.Term) int {
	n := 0
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return n
}

func checkCommits(members []Member) Inconsistency {
	for i := range members {
		m := &members[i]
		if m.Commit == 0 {
			continue
		}
		stored := 0
		for j := range members {
			o := &members[j]
			same := raft.Index(shared(m.Log, o.Log))
			if both := min(m.Commit, o.Commit); same < both {
				return Inconsistency{Kind: CommitConflict, Member: raft.ID(i + 1), Peer: raft.ID(j + 1), Index: same + 1}
			}
			if same >= m.Commit {
				stored++
			}
		}
		if stored <= len(members)/2 {
			return Inconsistency{Kind: CommitWithoutQuorum, Member: raft.ID(i + 1), Index: m.Commit}
		}
	}
	return Inconsistency{}
}

// WithCommit returns a copy of members with each commit index set to commit. A member whose log diverges earlier from
// the most common log gets the length of the common prefix instead.
func WithCommit(members []Member, commit raft.Index) []Member {
	out := slices.Clone(members)
	best, most := -1, 0
	for i := range members {
		have := 0
		for j := range members {
			if shared(members[i].Log, members[j].Log) >= int(commit) {
				have++
			}
		}
		if have > most {
			best, most = i, have
		}
	}
	for i := range out {
		if best < 0 { // no log is long enough, which Check reports
			out[i].Commit = commit
			continue
		}
		out[i].Commit = min(commit, raft.Index(shared(members[best].Log, members[i].Log)))
	}
	return out
}
