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

// scene is what one evaluation sees. The functions of the predicate language get it as their first argument.
type scene struct {
	world   World
	view    *state.View
	machine vm.VM
	bound   [maxWords]raft.ID // what the node words of the atom stand for at the moment
}

// member looks up a node argument: a member's number, the leader, or a node word.
func (s *scene) member(arg any) (*state.MemberView, error) {
	n, _ := arg.(int)
	var m *state.MemberView
	switch {
	case n == leaderNode:
		m = s.view.Leader()
	case n < 0 && n >= -maxWords:
		m = s.view.Member(uint64(s.bound[-1-n]))
	case n > 0:
		m = s.view.Member(uint64(n))
	}
	if m == nil {
		return nil, errMissing
	}
	return m, nil
}

// running is member, but a member that is down has nothing to ask about.
func (s *scene) running(arg any) (*state.MemberView, error) {
	m, err := s.member(arg)
	if err == nil && !m.Up {
		return nil, errMissing
	}
	return m, err
}

// store is the key space of a member that is up.
func (s *scene) store(arg any) (*mvcc.View, error) {
	m, err := s.running(arg)
	if err == nil && m.Store == nil {
		return nil, errMissing
	}
	if err != nil {
		return nil, err
	}
	return m.Store, nil
}

// voters lists the voting members; before a configuration is known all members vote.
func (s *scene) voters() []raft.ID {
	if conf := s.view.Conf(); conf != nil {
		return conf.Voters
	}
	return s.ids(func(*state.MemberView) bool { return true })
}

func (s *scene) votes(id raft.ID) bool { return slices.Contains(s.voters(), id) }

// ids lists the members that pass, in order.
func (s *scene) ids(pass func(*state.MemberView) bool) []raft.ID {
	var out []raft.ID
	for _, m := range s.view.Members {
		if pass(m) {
			out = append(out, m.ID)
		}
	}
	return out
}

// list lists the members that pass as numbers, which is what expressions compare.
func (s *scene) list(pass func(*state.MemberView) bool) []int {
	out := make([]int, 0, len(s.view.Members))
	for _, m := range s.view.Members {
		if pass(m) {
			out = append(out, int(m.ID))
		}
	}
	return out
}

// isQuorum says whether the members form a majority of every half of the configuration.
func (s *scene) isQuorum(in func(raft.ID) bool) bool {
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

// groups gives every member the number of its group: members are in one group when messages can go both ways
// between them, over others if need be.
func (s *scene) groups(take func(*state.MemberView) bool) (group [config.MaxNodes + 1]int, n int) {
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

func (s *scene) connected(a, b *state.MemberView) bool {
	links := s.view.Links
	return !s.view.ClusterIDMismatch(a, b) &&
		(links == nil || a == b || !links.At(a.ID, b.ID).Cut && !links.At(b.ID, a.ID).Cut)
}

// ticks is how many ticks of virtual time passed between two moments.
func (s *scene) ticks(from, to int64) (int, error) {
	if s.view.Config == nil || s.view.Config.Timing.Tick <= 0 {
		return 0, errMissing
	}
	return int((to - from) / int64(s.view.Config.Timing.Tick)), nil
}

// entryText shows the request in an entry as it was typed: "put x 1" or "delete x"; an entry without a
// request is empty, and every other shows its bytes.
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

// answerValue makes a typed answer comparable: a number and a member become numbers.
func answerValue(text string) any {
	if n, err := strconv.Atoi(text); err == nil {
		return n
	}
	if id, ok := memberNumber(text); ok {
		return id
	}
	return text
}
