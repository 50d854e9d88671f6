package explain

import (
	"slices"

	"etcdscope/cluster/config"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// Connectivity describes which members can reach each other in one view.
type Connectivity struct {
	View           *state.View
	Conf           *raft.ConfState   // configuration of the leader, else of the most up-to-date member; may be nil
	Leader         *state.MemberView // the leader, or nil
	StaleLeader    *state.MemberView // another member that believes it is leader, or nil
	CanCommit      bool              // whether Leader reaches a quorum and its heartbeats arrive
	Quorum, Voters int               // quorum size and number of voters
	Up             int               // number of running voters
	MaxConnected   int               // largest number of running voters that one voter reaches, including itself
	Groups         int               // number of network partitions; 1 if the network is connected
	side           [config.MaxNodes]int
}

// ConnectivityOf computes the connectivity of a view.
func ConnectivityOf(v *state.View) Connectivity {
	g := Connectivity{View: v, Leader: v.Leader()}
	for _, m := range v.Members {
		if m.IsLeader() && m != g.Leader {
			g.StaleLeader = m
		}
	}
	g.Conf = v.Conf()
	if g.Conf == nil {
		return g
	}
	g.Voters = len(g.Conf.Voters)
	g.Quorum = g.quorumOf(g.Voters)
	g.CanCommit = g.Leader != nil && g.HasQuorum(g.Leader.ID)
	g.group()
	g.count()
	if _, quiet := g.SilentLeader(); quiet {
		g.CanCommit = false
	}
	return g
}

// quorumOf returns the quorum size for the given number of voters under the current rules.
func (g *Connectivity) quorumOf(of int) int { return g.View.Config.Majority(of) }

// IsVoter reports whether id is a voter. In a joint configuration, voters of either half count.
func (g *Connectivity) IsVoter(id raft.ID) bool {
	return g.Conf != nil && isVoter(g.Conf, id)
}

// IsLearner reports whether id is a learner, which replicates the log but does not vote.
func (g *Connectivity) IsLearner(id raft.ID) bool {
	return g.Conf != nil && !g.IsVoter(id) && slices.Contains(g.Conf.Learners, id)
}

// IsMember reports whether id is a voter or learner of the cluster.
func (g *Connectivity) IsMember(id raft.ID) bool { return g.IsVoter(id) || g.IsLearner(id) }

// Running reports whether a member is up and not paused.
func (g *Connectivity) Running(id raft.ID) bool {
	m := g.Member(id)
	return m != nil && m.Up && !m.Paused
}

// Member returns the member with the given ID, or nil.
func (g *Connectivity) Member(id raft.ID) *state.MemberView {
	if id == raft.None || int(id) > len(g.View.Members) {
		return nil
	}
	return g.View.Members[id-1]
}

// Link returns the link from one member to another. If the view has no such link, it returns a link without faults.
func (g *Connectivity) Link(from, to raft.ID) transport.Link {
	l := g.View.Links
	if l == nil || from == to || from == raft.None || to == raft.None || int(max(from, to)) > l.Size() {
		return transport.Link{}
	}
	return l.At(from, to)
}

// Connected reports whether both members are running and can exchange messages in both directions.
func (g *Connectivity) Connected(a, b raft.ID) bool {
	return g.Running(a) && g.Running(b) && g.open(a, b) && g.open(b, a) &&
		!g.View.ClusterIDMismatch(g.Member(a), g.Member(b))
}

// open reports whether any message can pass over the link from one member to another.
func (g *Connectivity) open(from, to raft.ID) bool {
	l := g.Link(from, to)
	return !l.Cut && l.Loss < 100 && (!l.Hold || len(l.Types) > 0)
}

// foreign returns the first of the given members that is running with a different cluster ID, or raft.None.
func (g *Connectivity) foreign(of ...raft.ID) raft.ID {
	for _, id := range of {
		if g.Running(id) && g.View.IsForeign(g.Member(id)) {
			return id
		}
	}
	return raft.None
}

// HasQuorum reports whether a member and those connected to it form a quorum. A joint configuration requires a quorum
// in both halves.
func (g *Connectivity) HasQuorum(id raft.ID) bool {
	half := func(voters []raft.ID) bool {
		n := 0
		for _, o := range voters {
			if g.Connected(id, o) || o == id && g.Running(id) {
				n++
			}
		}
		return len(voters) == 0 || n >= g.quorumOf(len(voters))
	}
	return half(g.Conf.Voters) && half(g.Conf.VotersOutgoing)
}

// Group returns the zero-based index of the partition that a member is in, or -1 if it is not in the cluster.
func (g *Connectivity) Group(id raft.ID) int {
	if id == raft.None || int(id) > len(g.side) {
		return -1
	}
	return g.side[id-1]
}

// group assigns members to partitions. Only links matter, so a member that is down stays in its partition.
func (g *Connectivity) group() {
	for i := range g.side {
		g.side[i] = -1
	}
	for i := range g.View.Members {
		if g.side[i] < 0 && g.IsMember(raft.ID(i+1)) {
			g.spread(i)
			g.Groups++
		}
	}
}

// spread assigns member i+1, and every member linked to it directly or indirectly, to a new partition.
func (g *Connectivity) spread(i int) {
	g.side[i] = g.Groups
	for j := range g.View.Members {
		a, b := raft.ID(i+1), raft.ID(j+1)
		if g.side[j] < 0 && g.IsMember(b) && !g.Link(a, b).Cut && !g.Link(b, a).Cut {
			g.spread(j)
		}
	}
}

// fullyConnected reports whether no link between cluster members is cut.
func (g *Connectivity) fullyConnected() bool {
	for _, a := range g.View.Members {
		for _, b := range g.View.Members {
			if g.IsMember(a.ID) && g.IsMember(b.ID) && g.Link(a.ID, b.ID).Cut {
				return false
			}
		}
	}
	return true
}

func (g *Connectivity) count() {
	runs := func(id raft.ID) bool { return g.Running(id) && !g.View.IsForeign(g.Member(id)) }
	for _, id := range g.Conf.Voters {
		if !runs(id) {
			continue
		}
		g.Up++
		with := 1
		for _, other := range g.Conf.Voters {
			if other != id && runs(other) && g.Connected(id, other) {
				with++
			}
		}
		g.MaxConnected = max(g.MaxConnected, with)
	}
}

// Minority returns the largest group of voters that includes the leader but is not a majority. It takes the voters
// after the leader in ID order, preferring members that are down, so that the remaining voters can make progress.
func (g *Connectivity) Minority() []raft.ID {
	voters := g.View.Voters()
	first := voters[0]
	if g.Leader != nil {
		first = g.Leader.ID
	}
	var next, down []raft.ID
	n := len(g.View.Members)
	for i := 1; i < n; i++ {
		switch id := raft.ID((int(first)-1+i)%n + 1); {
		case !slices.Contains(voters, id):
		case g.Member(id).Up:
			next = append(next, id)
		default:
			down = append(down, id)
		}
	}
	few := append(append([]raft.ID{first}, down...), next...)
	return few[:max(1, (len(voters)-1)/2)]
}

// oneWay reports whether the situation m is due to links that are cut in one direction only: for CommitBlocked, that
// the leader's messages reach a quorum, and for Partitioned, that no two members are cut off in both directions.
func (g *Connectivity) oneWay(m *Situation) bool {
	reached, mutual := 0, false
	for _, a := range g.View.Members {
		if g.IsVoter(a.ID) && g.Running(a.ID) && g.open(m.Member, a.ID) {
			reached++
		}
		for _, b := range g.View.Members {
			mutual = mutual || g.IsMember(a.ID) && g.IsMember(b.ID) && g.Link(a.ID, b.ID).Cut && g.Link(b.ID, a.ID).Cut
		}
	}
	return m.Kind == Partitioned && g.Groups > 1 && !mutual ||
		m.Kind == CommitBlocked && reached >= g.Quorum && g.Running(m.Member) && !g.HasQuorum(m.Member)
}
