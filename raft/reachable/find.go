package reachable

import (
	"slices"

	"etcdscope/raft"
)

// Member is the persisted state of one member.
type Member struct {
	Log    []raft.Term // the term of each entry
	Commit raft.Index
	Term   raft.Term
	Vote   raft.ID // vote in Term, or raft.None

	AnyTerm, AnyVote bool // if set, Find chooses the term or the vote
}

// Result is the outcome of Find.
type Result uint8

// The possible results.
const (
	No      Result = iota // the state is unreachable
	Yes                   // the state is reachable
	Unknown               // the search exceeded its budget
)

// Find searches for an execution that produces the given state of at most nine members. It returns the members with
// their unspecified terms and votes filled in. The members must have passed Check.
func Find(members []Member) (Result, []Member) {
	done := slices.Clone(members)
	t, logs, ok := buildTree(shorten(members))
	highest, free := raft.Term(0), false
	for i := range members {
		highest = max(highest, slices.Max(append(slices.Clone(members[i].Log), 0)))
		if free = free || members[i].AnyTerm; !members[i].AnyTerm {
			highest = max(highest, members[i].Term)
		}
	}
	setTerms(done, highest)
	if !ok {
		return Unknown, done
	}
	tries := raft.Term(0)
	if free { // extra elections allow more members to replicate existing entries
		tries = raft.Term(len(members))
	}
	answer := No
	for extra := raft.Term(0); extra <= tries; extra++ {
		s := search{tree: t, members: shorten(members), failed: map[state]bool{}}
		setTerms(s.members, highest+extra)
		switch s.begin(logs) {
		case Yes:
			for i := range done {
				done[i].Term, done[i].Vote = s.members[i].Term, s.members[i].Vote
			}
			return Yes, done
		case Unknown:
			answer = Unknown
		}
	}
	return answer, done
}

func setTerms(members []Member, term raft.Term) {
	for i := range members {
		if members[i].AnyTerm {
			members[i].Term = term
		}
	}
}

// shorten removes entries that cannot affect the result. An entry is redundant if it has the same term as its
// predecessor, every member that has the predecessor also has it, and no commit index separates the two.
func shorten(members []Member) []Member {
	out := slices.Clone(members)
	for i := range out {
		out[i].Log = slices.Clone(out[i].Log)
	}
	for i := range out {
		for at := len(out[i].Log) - 1; at > 0; at-- {
			if term := out[i].Log[at]; term == out[i].Log[at-1] && redundant(out, at, term) {
				removeEntry(out, at, term)
			}
		}
	}
	return out
}

// has reports whether the log has an entry of the given term at the zero-based position at.
func (m *Member) has(at int, term raft.Term) bool { return at < len(m.Log) && m.Log[at] == term }

func redundant(members []Member, at int, term raft.Term) bool {
	return !slices.ContainsFunc(members, func(m Member) bool {
		return m.has(at-1, term) && (!m.has(at, term) || int(m.Commit) == at)
	})
}

func removeEntry(members []Member, at int, term raft.Term) {
	for i := range members {
		if m := &members[i]; m.has(at, term) {
			m.Log = slices.Delete(m.Log, at, at+1)
			if int(m.Commit) > at {
				m.Commit--
			}
		}
	}
}

// buildTree builds the prefix tree of all logs and returns the node of each member's last entry. ok is false if there
// are too many distinct entries.
func buildTree(members []Member) (t tree, logs []int, ok bool) {
	t.entries = []entry{{}}
	for i := range members {
		for j, term := range members[i].Log {
			if x := (entry{term: term, index: j + 1}); !slices.Contains(t.entries, x) {
				t.entries = append(t.entries, x)
			}
		}
	}
	if len(t.entries)-1 > maxEntries {
		return t, nil, false
	}
	slices.SortFunc(t.entries, byAge)
	t.upTo = make([]set, len(t.entries))
	t.upTo[0] = 1
	for i := range members {
		at := 0
		for j, term := range members[i].Log {
			next := slices.IndexFunc(t.entries, func(x entry) bool { return x.term == term && x.index == j+1 })
			t.entries[next].prev, t.upTo[next] = at, t.upTo[at]|1<<next
			at = next
		}
		logs = append(logs, at)
	}
	return t, logs, true
}
