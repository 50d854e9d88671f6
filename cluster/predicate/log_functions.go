package predicate

import (
	"strings"

	"etcdscope/cluster/config"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// entryObject is the result of the entry function.
type entryObject struct {
	Term  int    `expr:"term"`
	Index int    `expr:"index"`
	Type  string `expr:"type"`
	Data  string `expr:"data"`
}

var entryTypes = []string{"confchange", "noop", "normal"}

var logFunctions = []Function{
	{
		Name: "last", Params: []param{MemberArg}, result: 0, Help: "Index of the last entry of the member's log.",
		Example: "last(n1) == 1",
		call:    ofRaft(func(v *raft.View) int { return int(v.Last) }),
	},
	{
		Name: "commit", Params: []param{MemberArg}, result: 0, Help: "The member's commit index.",
		Example: "commit(majority) >= 3",
		call:    ofRaft(func(v *raft.View) int { return int(v.Commit) }),
	},
	{
		Name: "applied", Params: []param{MemberArg}, result: 0, Help: "Index of the last entry that the member applied.",
		Example: "applied(all) == 1",
		call:    ofRaft(func(v *raft.View) int { return int(v.Applied) }),
	},
	{
		Name: "stable", Params: []param{MemberArg}, result: 0,
		Help:    "Index of the last entry on the member's stable storage, even while it is down.",
		Example: "stable(n1) < last(n1)", call: func(s *evalContext, a []any) (any, error) {
			m, err := s.member(a[0])
			if err != nil {
				return nil, err
			}
			return int(m.Disk.Durable), nil
		},
	},
	{
		Name: "entry", Params: []param{MemberArg, intArg}, result: (*entryObject)(nil),
		Example:    "entry(n1, 2).term == 1",
		fieldWords: map[string][]string{"type": entryTypes},
		Help: "The entry at an index of the member's log: term, index, type (normal, noop, confchange) " +
			"and data as it was typed.",
		call: func(s *evalContext, a []any) (any, error) {
			m, err := s.running(a[0])
			if err != nil {
				return nil, err
			}
			return entryAt(m, a[1])
		},
	},
	{
		Name: "has_entry", Params: []param{MemberArg, TextArg}, result: false,
		Help:    "Whether the member's log has an entry with this text in it.",
		Example: `has_entry(any, "x 1")`, call: func(s *evalContext, a []any) (any, error) {
			m, err := s.running(a[0])
			return err == nil && hasEntry(m, a[1].(string)), err
		},
	},
	{
		Name: "on", Params: []param{TextArg}, result: []int(nil), members: true,
		Help:    "The members that are up and have an entry with this text.",
		Example: `on("x 1") == [n1, n2]`, call: func(s *evalContext, a []any) (any, error) {
			return s.list(func(m *state.MemberView) bool { return m.Up && hasEntry(m, a[0].(string)) }), nil
		},
	},
	{
		Name: "replicas", Params: []param{intArg}, result: 0,
		Help:    "The largest number of running members that have the same entry at this index.",
		Example: "replicas(1) == 3",
		call:    func(s *evalContext, a []any) (any, error) { return s.replicas(raft.Index(a[0].(int))), nil },
	},
	{
		Name: "terms", Params: []param{MemberArg}, result: []int(nil),
		Help: "The terms of all entries of the member's log.", Example: "terms(n1) == [1, 1, 2]",
		call: func(s *evalContext, a []any) (any, error) {
			m, err := s.running(a[0])
			if err != nil {
				return nil, err
			}
			return termsOf(&m.Raft), nil
		},
	},
	{
		Name: "log_match", Params: []param{MemberArg, MemberArg}, result: false, Example: "log_match(n1, n2)",
		Help: "Whether both logs have the same entries where they overlap " +
			"and end at the same index; log_match(all) compares every pair.",
		call: func(s *evalContext, a []any) (any, error) {
			m, err := s.running(a[0])
			peer, err2 := s.running(a[1])
			if err != nil || err2 != nil {
				return nil, errMissing
			}
			return sameLog(&m.Raft, &peer.Raft), nil
		},
	},
	{
		Name: "match", Params: []param{MemberArg, MemberArg}, result: 0,
		Help:    "The leader's match index for the member.",
		Example: "match(leader, n2) == 3", call: ofProgress(func(p *raft.Progress) any { return int(p.Match) }),
	},
	{
		Name: "next", Params: []param{MemberArg, MemberArg}, result: 0,
		Help:    "The next index that a leader will send to a member.",
		Example: "next(leader, n2) == 4", call: ofProgress(func(p *raft.Progress) any { return int(p.Next) }),
	},
	{
		Name: "progress", Params: []param{MemberArg, MemberArg}, result: "", words: []string{
			"probe", "replicate",
			"snapshot",
		},
		Help: "The leader's replication state for the member.", Example: "progress(leader, n3) == probe",
		call: ofProgress(func(p *raft.Progress) any { return p.State.String() }),
	},
}

// ofProgress returns a function that applies get to a leader's Progress for a peer.
func ofProgress(get func(*raft.Progress) any) func(*evalContext, []any) (any, error) {
	return func(s *evalContext, a []any) (any, error) {
		leader, err := s.running(a[0])
		peer, err2 := s.member(a[1])
		if err != nil || err2 != nil {
			return nil, errMissing
		}
		for i := range leader.Raft.Progress {
			if p := &leader.Raft.Progress[i]; p.ID == peer.ID {
				return get(p), nil
			}
		}
		return nil, errMissing
	}
}

func entryAt(m *state.MemberView, index any) (*entryObject, error) {
	n, _ := index.(int)
	e, ok := m.Raft.Entry(raft.Index(n))
	if !ok || n < 0 {
		return nil, errMissing
	}
	kind := "normal"
	switch {
	case e.Type != raft.EntryNormal:
		kind = "confchange"
	case len(e.Data) == 0:
		kind = "noop"
	}
	return &entryObject{Term: int(e.Term), Index: n, Type: kind, Data: entryText(&e)}, nil
}

func hasEntry(m *state.MemberView, text string) bool {
	for i := m.Raft.First; i <= m.Raft.Last; i++ {
		if e, ok := m.Raft.Entry(i); ok && strings.Contains(entryText(&e), text) {
			return true
		}
	}
	return false
}

// replicas returns the size of the largest set of running members that have the same entry at index i. By the Log
// Matching property it is enough to compare terms.
func (s *evalContext) replicas(i raft.Index) int {
	var terms [config.MaxNodes]raft.Term
	most := 0
	for at, m := range s.view.Members {
		e, ok := m.Raft.Entry(i)
		if !m.Up || !ok || at >= len(terms) {
			continue
		}
		terms[at] = e.Term
		same := 0
		for _, t := range terms[:at+1] {
			if t == e.Term {
				same++
			}
		}
		most = max(most, same)
	}
	return most
}

func termsOf(v *raft.View) []int {
	out := []int{}
	for i := v.First; i <= v.Last; i++ {
		if e, ok := v.Entry(i); ok {
			out = append(out, int(e.Term))
		}
	}
	return out
}

func sameLog(a, b *raft.View) bool {
	if a.Last != b.Last {
		return false
	}
	for i := max(a.First, b.First); i <= a.Last; i++ {
		x, okA := a.Entry(i)
		y, okB := b.Entry(i)
		if !okA || !okB || x.Term != y.Term {
			return false
		}
	}
	return true
}

// logsMatch reports whether the logs of all running members match.
func (s *evalContext) logsMatch() (any, error) {
	var first *state.MemberView
	for _, m := range s.view.Members {
		switch {
		case !m.Up:
		case first == nil:
			first = m
		case !sameLog(&first.Raft, &m.Raft):
			return false, nil
		}
	}
	if first == nil {
		return nil, errMissing
	}
	return true, nil
}
