package api

import (
	"etcdscope/cluster/opcode"
	"etcdscope/raft"
)

// MemberAdd lets a member join the cluster.
type MemberAdd struct {
	ID      raft.ID
	Learner bool
	Addr    string // see URLs
}

func (m *MemberAdd) traits() Traits { return confChangeTraits(opcode.ClientMemberAdd, m.ID) }

// MemberRemove lets a member leave the cluster for ever.
type MemberRemove struct{ ID raft.ID }

func (m *MemberRemove) traits() Traits { return confChangeTraits(opcode.ClientMemberRemove, m.ID) }

// MemberPromote lets a learner vote.
type MemberPromote struct{ ID raft.ID }

func (m *MemberPromote) traits() Traits { return confChangeTraits(opcode.ClientMemberPromote, m.ID) }

// MemberUpdate gives a member another address.
type MemberUpdate struct {
	ID   raft.ID
	Addr string
}

func (m *MemberUpdate) traits() Traits { return confChangeTraits(opcode.ClientMemberUpdate, m.ID) }

// MemberSet says who votes, by a joint configuration.
type MemberSet struct {
	Voters []raft.ID // afterwards; none: leave the joint configuration
	// Transition says when there is a joint configuration, and whether the leader ends it by itself.
	Transition raft.ConfChangeTransition
}

func (m *MemberSet) traits() Traits { return confChangeTraits(opcode.ClientMemberSet, m.Voters...) }

func confChangeTraits(kind opcode.Code, members ...raft.ID) Traits {
	return Traits{Kind: kind, Mode: ConfChange, Mutates: true, Members: members}
}

// MemberList asks for the members of the cluster.
type MemberList struct {
	Serializable bool // as the member that is asked knows them
}

func (m *MemberList) traits() Traits {
	return Traits{Kind: opcode.ClientMemberList, Mode: readMode(m.Serializable)}
}
