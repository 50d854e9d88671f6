package control

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/raft"
	"etcdscope/raft/reachable"
)

// InitialState specifies the Raft logs and hard states from which the members of a new simulation start. It is the
// argument of the command "scene logs".
type InitialState struct {
	Members []reachable.Member
	Values  []InitialEntry // explicit entry contents, sorted; other entries put consecutive numbers to the key x
}

// InitialEntry is the content of the entry with a given term and index, in every log that has it. An entry with an
// empty Key is a no-op entry.
type InitialEntry struct {
	Term       raft.Term
	Index      raft.Index
	Key, Value string
}

// Compare orders entries by term, then by index.
func (v InitialEntry) Compare(o InitialEntry) int {
	return cmp.Or(cmp.Compare(v.Term, o.Term), cmp.Compare(v.Index, o.Index))
}

// Entries returns the distinct entries of all logs, sorted by term and index.
func (s *InitialState) Entries() []InitialEntry {
	var all []InitialEntry
	for i := range s.Members {
		for j, term := range s.Members[i].Log {
			all = append(all, InitialEntry{Term: term, Index: raft.Index(j + 1)})
		}
	}
	slices.SortFunc(all, InitialEntry.Compare)
	all = slices.Compact(all)
	for i := range all {
		all[i].Key, all[i].Value = "x", strconv.Itoa(i+1)
	}
	for _, v := range s.Values {
		if i, found := slices.BinarySearchFunc(all, v, InitialEntry.Compare); found {
			all[i] = v
		}
	}
	return all
}

// Log returns the entries in the log of member id.
func (s *InitialState) Log(id raft.ID) []InitialEntry {
	all := s.Entries()
	log := make([]InitialEntry, len(s.Members[id-1].Log))
	for i, term := range s.Members[id-1].Log {
		at, _ := slices.BinarySearchFunc(all, InitialEntry{Term: term, Index: raft.Index(i + 1)}, InitialEntry.Compare)
		log[i] = all[at]
	}
	return log
}

// Args returns the arguments of the "scene logs" command that describes s.
func (s *InitialState) Args() []string {
	var args, terms, votes []string
	remaining := slices.Clone(s.Values)
	for i := range s.Members {
		m, name := &s.Members[i], api.MemberName(raft.ID(i+1))
		args = append(args, name+"="+strings.Join(entryArgs(m.Log, &remaining), ","))
		if !m.AnyTerm {
			terms = append(terms, fmt.Sprintf("%s:%d", name, m.Term))
		}
		if !m.AnyVote {
			votes = append(votes, name+":"+voteArg(m.Vote))
		}
	}
	if commit := s.commitArg(); commit != "" {
		args = append(args, "commit="+commit)
	}
	if first := s.Members[0].Term; len(terms) == len(s.Members) &&
		!slices.ContainsFunc(s.Members, func(m reachable.Member) bool { return m.Term != first }) {
		terms = []string{strconv.FormatUint(uint64(first), 10)}
	}
	if len(terms) > 0 {
		args = append(args, "term="+strings.Join(terms, ","))
	}
	if len(votes) > 0 {
		args = append(args, "vote="+strings.Join(votes, ","))
	}
	return args
}

// Keywords in the arguments of "scene logs": NoVote for a member that has not voted, and Noop for a no-op entry.
const (
	NoVote = "none"
	Noop   = "noop"
)

func voteArg(id raft.ID) string {
	if id == raft.None {
		return NoVote
	}
	return api.MemberName(id)
}

// entryArgs formats the terms of a log. It writes an explicit value only at the entry's first occurrence, and then
// removes it from remaining.
func entryArgs(log []raft.Term, remaining *[]InitialEntry) []string {
	var args []string
	for i, term := range log {
		arg := strconv.FormatUint(uint64(term), 10)
		at, found := slices.BinarySearchFunc(*remaining, InitialEntry{
			Term: term, Index: raft.Index(i + 1),
		}, InitialEntry.Compare)
		if found {
			if v := (*remaining)[at]; v.Key == "" {
				arg += ":" + Noop
			} else {
				arg += ":" + v.Key + "=" + v.Value
			}
			*remaining = slices.Delete(*remaining, at, at+1)
		}
		args = append(args, arg)
	}
	return args
}

// commitArg formats the members' commit indexes. The result is a single number, the highest commit index, if
// reachable.WithCommit derives every member's commit index from that number. Otherwise it is a list such as n1:3,n2:2.
func (s *InitialState) commitArg() string {
	var args []string
	highest := raft.Index(0)
	for i := range s.Members {
		if c := s.Members[i].Commit; c > 0 {
			highest = max(highest, c)
			args = append(args, fmt.Sprintf("%s:%d", api.MemberName(raft.ID(i+1)), c))
		}
	}
	same := func(a, b reachable.Member) bool { return a.Commit == b.Commit }
	if highest > 0 && slices.EqualFunc(reachable.WithCommit(s.Members, highest), s.Members, same) {
		return strconv.FormatUint(uint64(highest), 10)
	}
	return strings.Join(args, ",")
}
