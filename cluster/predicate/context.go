package predicate

import (
	"slices"
	"strconv"

	"github.com/expr-lang/expr/vm"

	"etcdscope/cluster/config"
	"etcdscope/cluster/logentry"
	"etcdscope/cluster/state"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// evalContext holds the state of one evaluation. It is the first argument of every predicate function.
type evalContext struct {
	env     Env
	view    *state.View
	since   uint64 // ID of the last event to ignore; see Predicate.EvalSince
	machine vm.VM
	bound   [maxQuantifiers]raft.ID // the member currently bound to each quantifier
}

// member looks up a member argument: an ID, leaderNode or a quantifier.
func (s *evalContext) member(arg any) (*state.MemberView, error) {
	n, _ := arg.(int)
	var m *state.MemberView
	switch {
	case n == leaderNode:
		m = s.view.Leader()
	case n < 0 && n >= -maxQuantifiers:
		m = s.view.Member(uint64(s.bound[-1-n]))
	case n > 0:
		m = s.view.Member(uint64(n))
	}
	if m == nil {
		return nil, errMissing
	}
	return m, nil
}

// running is like member but returns errMissing if the member is down.
func (s *evalContext) running(arg any) (*state.MemberView, error) {
	m, err := s.member(arg)
	if err == nil && !m.Up {
		return nil, errMissing
	}
	return m, err
}

// store returns the MVCC store of a running member.
func (s *evalContext) store(arg any) (*mvcc.View, error) {
	m, err := s.running(arg)
	if err == nil && m.Store == nil {
		return nil, errMissing
	}
	if err != nil {
		return nil, err
	}
	return m.Store, nil
}

// voters returns the voting members, or all members if no configuration is known yet.
func (s *evalContext) voters() []raft.ID {
	if conf := s.view.Conf(); conf != nil {
		return conf.Voters
	}
	return s.ids(func(*state.MemberView) bool { return true })
}

func (s *evalContext) votes(id raft.ID) bool { return slices.Contains(s.voters(), id) }

// ids returns the IDs of the members that satisfy pass, in order.
func (s *evalContext) ids(pass func(*state.MemberView) bool) []raft.ID {
	var out []raft.ID
	for _, m := range s.view.Members {
		if pass(m) {
			out = append(out, m.ID)
		}
	}
	return out
}

// list is like ids but returns ints, the type that expressions use for members.
func (s *evalContext) list(pass func(*state.MemberView) bool) []int {
	out := make([]int, 0, len(s.view.Members))
	for _, m := range s.view.Members {
		if pass(m) {
			out = append(out, int(m.ID))
		}
	}
	return out
}

// isQuorum reports whether the members selected by in form a quorum. A joint configuration requires a majority of both
// halves.
func (s *evalContext) isQuorum(in func(raft.ID) bool) bool {
	majority := func(voters []raft.ID) bool {
		n := 0
		for _, id := range voters {
			if in(id) {
				n++
			}
		}
		return n > len(voters)/2
	}
	conf := s.view.Conf()
	joint := conf != nil && len(conf.VotersOutgoing) > 0
	return majority(s.voters()) && (!joint || majority(conf.VotersOutgoing))
}

// groups computes the connected components of the members selected by take, using only links that work in both
// directions. It returns each member's 1-based component number and the number of components.
func (s *evalContext) groups(take func(*state.MemberView) bool) (group [config.MaxNodes + 1]int, n int) {
	var join func(m *state.MemberView)
	join = func(m *state.MemberView) {
		group[m.ID] = n
		for _, peer := range s.view.Members {
			if group[peer.ID] == 0 && take(peer) && s.connected(m, peer) {
				join(peer)
			}
		}
	}
	for _, m := range s.view.Members {
		if take(m) && group[m.ID] == 0 {
			n++
			join(m)
		}
	}
	return group, n
}

func (s *evalContext) connected(a, b *state.MemberView) bool {
	links := s.view.Links
	return !s.view.ClusterIDMismatch(a, b) &&
		(links == nil || a == b || !links.At(a.ID, b.ID).Cut && !links.At(b.ID, a.ID).Cut)
}

// ticks returns the number of whole ticks between two virtual times.
func (s *evalContext) ticks(from, to int64) (int, error) {
	if s.view.Config == nil || s.view.Config.Timing.Tick <= 0 {
		return 0, errMissing
	}
	return int((to - from) / int64(s.view.Config.Timing.Tick)), nil
}

// entryText formats a put or delete entry as a command, such as "put x 1" or "delete x". For any other entry it returns
// the raw data.
func entryText(e *raft.Entry) string {
	switch info := logentry.Decode(e); info.Kind {
	case logentry.Put:
		return "put " + string(info.Key) + " " + string(info.Value)
	case logentry.Delete:
		if len(info.End) > 0 {
			return "delete " + string(info.Key) + " " + string(info.End)
		}
		return "delete " + string(info.Key)
	}
	return string(e.Data)
}

// answerValue converts a quiz answer that is a number or a member name to an int, and returns other text unchanged.
func answerValue(text string) any {
	if n, err := strconv.Atoi(text); err == nil {
		return n
	}
	if id, ok := memberNumber(text); ok {
		return id
	}
	return text
}
