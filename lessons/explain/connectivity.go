package explain

import (
	"slices"

	"etcdscope/cluster/config"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// Connectivity is how the members stand to each other at a moment.
type Connectivity struct {
	View     *state.View
	Conf     *raft.ConfState   // the leader's configuration, or else that of the member that has applied most; nil: none
	Lead     *state.MemberView // the leader, or nil
	Old      *state.MemberView // another member that believes that it leads, or nil
	Works    bool              // Lead reaches a majority and is heard, so that it can commit
	Need, Of int               // how many voters decide, of how many
	Up       int               // voters that run
	Best     int               // the most voters that run and that one of them talks to, itself included
	Groups   int               // in how many groups the members are that no whole link joins
	side     [config.MaxNodes]int
}

// Survey looks at a view.
func Survey(v *state.View) Connectivity {
	g := Connectivity{View: v, Lead: v.Leader()}
	for _, m := range v.Members {
		if m.IsLeader() && m != g.Lead {
			g.Old = m
		}
	}
	g.Conf = v.Conf()
	if g.Conf == nil {
		return g
	}
	g.Of = len(g.Conf.Voters)
	g.Need = g.enough(g.Of)
	g.Works = g.Lead != nil && g.Reaches(g.Lead.ID)
	g.group()
	g.count()
	if _, quiet := g.Silent(); quiet {
		g.Works = false
	}
	return g
}

// enough is how many of so many voters decide, as the members that run count now.
func (g *Connectivity) enough(of int) int { return g.View.Config.Majority(of) }

// Voter says whether a member votes; in a joint configuration those of both halves do.
func (g *Connectivity) Voter(id raft.ID) bool {
	return g.Conf != nil && votes(g.Conf, id)
}

// Learner says whether a member copies the log and does not vote.
func (g *Connectivity) Learner(id raft.ID) bool {
	return g.Conf != nil && !g.Voter(id) && slices.Contains(g.Conf.Learners, id)
}

// Belongs says whether a member is part of the cluster.
func (g *Connectivity) Belongs(id raft.ID) bool { return g.Voter(id) || g.Learner(id) }

// Runs says whether a member is up and works.
func (g *Connectivity) Runs(id raft.ID) bool {
	m := g.Member(id)
	return m != nil && m.Up && !m.Paused
}

// Member is the member with the ID, or nil.
func (g *Connectivity) Member(id raft.ID) *state.MemberView {
	if id == raft.None || int(id) > len(g.View.Members) {
		return nil
	}
	return g.View.Members[id-1]
}

// Link is the link from one member to another; where a view has no links they are whole.
func (g *Connectivity) Link(from, to raft.ID) transport.Link {
	l := g.View.Links
	if l == nil || from == to || from == raft.None || to == raft.None || int(max(from, to)) > l.Size() {
		return transport.Link{}
	}
	return l.At(from, to)
}

// Talk says whether two members that run hear each other.
func (g *Connectivity) Talk(a, b raft.ID) bool {
	return g.Runs(a) && g.Runs(b) && g.open(a, b) && g.open(b, a) && !g.View.ClusterIDMismatch(g.Member(a), g.Member(b))
}

// open says whether anything that one member sends can reach another.
func (g *Connectivity) open(from, to raft.ID) bool {
	l := g.Link(from, to)
	return !l.Cut && l.Loss < 100 && (!l.Hold || len(l.Types) > 0)
}

// stranger returns the first of some members that runs and belongs to another cluster, or raft.None.
func (g *Connectivity) stranger(of ...raft.ID) raft.ID {
	for _, id := range of {
		if g.Runs(id) && g.View.IsForeign(g.Member(id)) {
			return id
		}
	}
	return raft.None
}

// Reaches says whether a member and those that it talks to make a majority: of both halves, while the voters change.
func (g *Connectivity) Reaches(id raft.ID) bool {
	half := func(voters []raft.ID) bool {
		n := 0
		for _, o := range voters {
			if g.Talk(id, o) || o == id && g.Runs(id) {
				n++
			}
		}
		return len(voters) == 0 || n >= g.enough(len(voters))
	}
	return half(g.Conf.Voters) && half(g.Conf.VotersOutgoing)
}

// Side is the number of the group that a member is in, from 0; -1 for one that does not belong to the cluster.
func (g *Connectivity) Side(id raft.ID) int {
	if id == raft.None || int(id) > len(g.side) {
		return -1
	}
	return g.side[id-1]
}

// group finds the sides of a cut network. Members that are down keep their side: their links are as whole as before.
func (g *Connectivity) group() {
	for i := range g.side {
		g.side[i] = -1
	}
	for i := range g.View.Members {
		if g.side[i] < 0 && g.Belongs(raft.ID(i+1)) {
			g.spread(i)
			g.Groups++
		}
	}
}

// spread puts member i+1 and all that it is joined to into the next group.
func (g *Connectivity) spread(i int) {
	g.side[i] = g.Groups
	for j := range g.View.Members {
		a, b := raft.ID(i+1), raft.ID(j+1)
		if g.side[j] < 0 && g.Belongs(b) && !g.Link(a, b).Cut && !g.Link(b, a).Cut {
			g.spread(j)
		}
	}
}

// whole says whether no link between members is cut.
func (g *Connectivity) whole() bool {
	for _, a := range g.View.Members {
		for _, b := range g.View.Members {
			if g.Belongs(a.ID) && g.Belongs(b.ID) && g.Link(a.ID, b.ID).Cut {
				return false
			}
		}
	}
	return true
}

func (g *Connectivity) count() {
	runs := func(id raft.ID) bool { return g.Runs(id) && !g.View.IsForeign(g.Member(id)) }
	for _, id := range g.Conf.Voters {
		if !runs(id) {
			continue
		}
		g.Up++
		with := 1
		for _, other := range g.Conf.Voters {
			if other != id && runs(other) && g.Talk(id, other) {
				with++
			}
		}
		g.Best = max(g.Best, with)
	}
}

// Minority is the leader with its next neighbours: as many voters as possible without a majority. Members that are down
// go with the leader, so that the other side can go on.
func (g *Connectivity) Minority() []raft.ID {
	voters := g.View.Voters()
	first := voters[0]
	if g.Lead != nil {
		first = g.Lead.ID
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
