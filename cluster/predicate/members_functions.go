package predicate

import (
	"etcdscope/cluster/config"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// roleWords lists the possible results of the role function.
var roleWords = []string{"candidate", "down", "follower", "leader", "learner", "precandidate"}

var timeFunctions = []Function{
	{
		Name: "tick", result: 0, Help: "Ticks of virtual time since the start.", Example: "tick() >= 3",
		call: func(s *evalContext, _ []any) (any, error) { return s.ticks(0, int64(s.view.At)) },
	},
	{
		Name: "now", result: 0, Help: "Milliseconds of virtual time since the start.", Example: "now() >= 250",
		call: func(s *evalContext, _ []any) (any, error) { return int(s.view.At / 1000), nil },
	},
}

var roleFunctions = []Function{
	{
		Name: "leaders", result: []int(nil), members: true,
		Help:    "The running members in the leader role, including paused ones.",
		Example: "leaders() == [n1]",
		call:    func(s *evalContext, _ []any) (any, error) { return s.list((*state.MemberView).IsLeader), nil },
	},
	{
		Name: "role", Params: []param{MemberArg}, result: "", words: roleWords, Example: "role(any) == candidate",
		Help: "The member's role, or down if it is not running.",
		call: func(s *evalContext, a []any) (any, error) {
			m, err := s.member(a[0])
			if err != nil {
				return nil, err
			}
			return s.role(m), nil
		},
	},
	{
		Name: "up", Params: []param{MemberArg}, result: false,
		Help:    "Whether the member is running. Here all and any include members that are down.",
		Example: "up(all)", call: func(s *evalContext, a []any) (any, error) {
			m, err := s.member(a[0])
			return err == nil && m.Up, err
		},
	},
	{
		Name: "term", Params: []param{MemberArg}, result: 0, Help: "The member's term.", Example: "term(leader) >= 2",
		call: ofRaft(func(v *raft.View) int { return int(v.Term) }),
	},
	{
		Name: "max_term", result: 0, Help: "The highest term of a member that is up.", Example: "max_term() == 1",
		call: func(s *evalContext, _ []any) (any, error) { return s.maxTerm(), nil },
	},
	{
		Name: "vote", Params: []param{MemberArg}, result: 0, members: true,
		Help:    "The candidate that the member voted for in its current term, or 0.",
		Example: "vote(n2) == n1",
		call:    ofRaft(func(v *raft.View) int { return int(v.Vote) }),
	},
	{
		Name: "known_leader", Params: []param{MemberArg}, result: 0, members: true,
		Help:    "The leader known to the member, or 0.",
		Example: "known_leader(all) == leader", call: ofRaft(func(v *raft.View) int { return int(v.Lead) }),
	},
	{
		Name: "timer", Params: []param{MemberArg}, result: 0,
		Help:    "Ticks until the member's election timer expires; missing for a leader or learner.",
		Example: "timer(n2) <= 3", call: func(s *evalContext, a []any) (any, error) {
			m, err := s.running(a[0])
			if err != nil {
				return nil, errMissing
			}
			left, runs := m.ElectionTimer()
			if !runs {
				return nil, errMissing
			}
			return left, nil
		},
	},
	{
		Name: "argmin_timer", result: 0, members: true,
		Help:    "The member whose election timer expires first; the lowest ID wins a tie.",
		Example: "argmin_timer() == n2", call: func(s *evalContext, _ []any) (any, error) { return s.firstTimer() },
	},
	{
		Name: "split_vote", result: false,
		Help:    "Whether the highest term has several candidates and none can still reach a quorum.",
		Example: "split_vote()", call: func(s *evalContext, _ []any) (any, error) { return s.splitVote(), nil },
	},
}

// ofRaft returns a function that applies get to the Raft state of a running member.
func ofRaft(get func(*raft.View) int) func(*evalContext, []any) (any, error) {
	return func(s *evalContext, a []any) (any, error) {
		m, err := s.running(a[0])
		if err != nil {
			return nil, err
		}
		return get(&m.Raft), nil
	}
}

func (s *evalContext) role(m *state.MemberView) string {
	switch {
	case !m.Up:
		return "down"
	case m.Raft.Role == raft.Leader:
		return "leader"
	case m.Raft.Role == raft.Candidate:
		return "candidate"
	case m.Raft.Role == raft.PreCandidate:
		return "precandidate"
	}
	for _, id := range m.Raft.Conf.Learners {
		if id == m.ID {
			return "learner"
		}
	}
	return "follower"
}

func (s *evalContext) maxTerm() int {
	highest := 0
	for _, m := range s.view.Members {
		if m.Up {
			highest = max(highest, int(m.Raft.Term))
		}
	}
	return highest
}

func (s *evalContext) firstTimer() (any, error) {
	var best *state.MemberView
	least := 0
	for _, m := range s.view.Members {
		if left, runs := m.ElectionTimer(); runs && (best == nil || left < least) {
			best, least = m, left
		}
	}
	if best == nil {
		return nil, errMissing
	}
	return int(best.ID), nil
}

// splitVote reports whether the highest term has several candidates, none of which can reach a quorum even with all
// remaining votes. It uses global state that no member can see.
func (s *evalContext) splitVote() bool {
	term, open, candidates := raft.Term(s.maxTerm()), 0, 0
	var got [config.MaxNodes + 1]int
	for _, m := range s.view.Members {
		v := &m.Raft
		switch {
		case v.Term == term && m.Up && v.Role == raft.Leader:
			return false
		case v.Term == term && v.Vote != raft.None:
			got[v.Vote]++
		case m.Up && s.votes(m.ID):
			open++
		}
	}
	need := s.view.Config.Majority(len(s.voters()))
	for _, m := range s.view.Members {
		if m.Up && m.Raft.Term == term && m.Raft.Role == raft.Candidate {
			candidates++
			if got[m.ID]+open >= need {
				return false
			}
		}
	}
	return candidates > 1
}

var quorumFunctions = []Function{
	{
		Name: "members", result: []int(nil), members: true, Help: "All members, up or down.", Example: "size(members()) == 3",
		call: func(s *evalContext, _ []any) (any, error) {
			return s.list(func(*state.MemberView) bool { return true }), nil
		},
	},
	{
		Name: "voters", result: []int(nil), members: true, Help: "The members that vote.", Example: "size(voters()) == 3",
		call: func(s *evalContext, _ []any) (any, error) {
			return s.list(func(m *state.MemberView) bool { return s.votes(m.ID) }), nil
		},
	},
	{
		Name: "quorum", Params: []param{listArg}, result: false,
		Help:    "Whether these members are a majority of the voters.",
		Example: "quorum([n1, n2])", call: func(s *evalContext, a []any) (any, error) {
			list, ok := a[0].([]int)
			if items, isAny := a[0].([]any); isAny {
				for _, item := range items {
					n, isInt := item.(int)
					list, ok = append(list, n), isInt
				}
			}
			if !ok && len(list) > 0 {
				return nil, errMissing
			}
			return s.isQuorum(func(id raft.ID) bool { return containsID(list, id) }), nil
		},
	},
	{
		Name: "has_quorum", result: false,
		Help: "Whether the running members of some partition form a quorum.", Example: "not has_quorum()",
		call: func(s *evalContext, _ []any) (any, error) {
			group, n := s.groups(func(m *state.MemberView) bool { return m.Up })
			for g := 1; g <= n; g++ {
				if s.isQuorum(func(id raft.ID) bool { return id <= config.MaxNodes && group[id] == g }) {
					return true, nil
				}
			}
			return false, nil
		},
	},
	{
		Name: "partitions", result: 0,
		Help:    "The number of network partitions; 1 if all members are connected.",
		Example: "partitions() == 2", call: func(s *evalContext, _ []any) (any, error) {
			_, n := s.groups(func(*state.MemberView) bool { return true })
			return n, nil
		},
	},
	{
		Name: "inflight", result: 0, Help: "The number of messages in flight, held ones included.",
		Example: "inflight() == 0",
		call:    func(s *evalContext, _ []any) (any, error) { return len(s.view.InFlight), nil },
	},
	{
		Name: "inflight_kind", Params: []param{MessageArg}, result: 0,
		Help:    "The number of messages of this kind in flight.",
		Example: "inflight_kind(append) >= 2", call: func(s *evalContext, a []any) (any, error) {
			n := 0
			for i := range s.view.InFlight {
				if int(s.view.InFlight[i].Type) == a[0].(int) {
					n++
				}
			}
			return n, nil
		},
	},
}

func containsID(list []int, id raft.ID) bool {
	for _, n := range list {
		if raft.ID(n) == id {
			return true
		}
	}
	return false
}
