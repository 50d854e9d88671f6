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

// InitialState is what a new world begins with: members that start again, and what their disks hold.
type InitialState struct {
	Members []reachable.Member
	Values  []InitialEntry // of some entries; the others are puts of x, numbered in the order of their terms
}

// InitialEntry is what the entry of a term at an index says, in every log. Without a key it is the empty entry with which
// a leader begins.
type InitialEntry struct {
	Term       raft.Term
	Index      raft.Index
	Key, Value string
}

// Compare orders entries by term, then by index.
func (v InitialEntry) Compare(o InitialEntry) int {
	return cmp.Or(cmp.Compare(v.Term, o.Term), cmp.Compare(v.Index, o.Index))
}

// Entries are the different entries of all logs, in the order in which they can have been made.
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

// Log is what the log of a member says.
func (s *InitialState) Log(id raft.ID) []InitialEntry {
	all := s.Entries()
	log := make([]InitialEntry, len(s.Members[id-1].Log))
	for i, term := range s.Members[id-1].Log {
		at, _ := slices.BinarySearchFunc(all, InitialEntry{Term: term, Index: raft.Index(i + 1)}, InitialEntry.Compare)
		log[i] = all[at]
	}
	return log
}

// Args are the scene as the command scene logs has it.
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

// NoVote is the word for a member that has not voted, Noop that for an empty entry.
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

// entryArgs are the terms of a log. What an entry holds stands where it comes first.
func entryArgs(log []raft.Term, remaining *[]InitialEntry) []string {
	var args []string
	for i, term := range log {
		arg := strconv.FormatUint(uint64(term), 10)
		at, found := slices.BinarySearchFunc(*remaining, InitialEntry{Term: term, Index: raft.Index(i + 1)}, InitialEntry.Compare)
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

// commitArg is one number if all members that can know it do.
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
	if highest > 0 && slices.EqualFunc(reachable.Know(s.Members, highest), s.Members, same) {
		return strconv.FormatUint(uint64(highest), 10)
	}
	return strings.Join(args, ",")
}
