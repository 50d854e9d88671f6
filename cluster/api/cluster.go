package api

import (
	"etcdscope/cluster/opcode"
	"etcdscope/raft"
)

// MemberAdd is a request to add a member. If ID is 0, the simulator assigns the next unused ID.
type MemberAdd struct {
	ID      raft.ID
	Learner bool
	Addr    string // comma-separated peer URLs; see PeerURLs
}

func (m *MemberAdd) traits() Traits { return confChangeTraits(opcode.ClientMemberAdd, m.ID) }

// MemberRemove is a request to remove a member. Its ID is never reused.
type MemberRemove struct{ ID raft.ID }

func (m *MemberRemove) traits() Traits { return confChangeTraits(opcode.ClientMemberRemove, m.ID) }

// MemberPromote is a request to promote a learner to a voter.
type MemberPromote struct{ ID raft.ID }

func (m *MemberPromote) traits() Traits { return confChangeTraits(opcode.ClientMemberPromote, m.ID) }

// MemberUpdate is a request to change a member's peer URLs.
type MemberUpdate struct {
	ID   raft.ID
	Addr string
}

func (m *MemberUpdate) traits() Traits { return confChangeTraits(opcode.ClientMemberUpdate, m.ID) }

// MemberSet is a request to replace the set of voters, using joint consensus. Raft supports this, but etcd's API has no
// such RPC.
type MemberSet struct {
	Voters []raft.ID // new voters; empty to leave the joint configuration
	// Transition determines when joint consensus is used, and whether the leader leaves it automatically.
	Transition raft.ConfChangeTransition
}

func (m *MemberSet) traits() Traits { return confChangeTraits(opcode.ClientMemberSet, m.Voters...) }

func confChangeTraits(kind opcode.Code, members ...raft.ID) Traits {
	return Traits{Kind: kind, Mode: ConfChange, Mutates: true, Members: members}
}

// MemberList is a request for the list of members.
type MemberList struct {
	Serializable bool // whether to read the member's local state without a ReadIndex round
}

func (m *MemberList) traits() Traits {
	return Traits{Kind: opcode.ClientMemberList, Mode: readMode(m.Serializable)}
}
