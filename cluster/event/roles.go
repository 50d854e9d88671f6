package event

import (
	"math/bits"

	"etcdscope/raft"
)

// MemberRole is a member's Raft role, or the reason why it has none.
type MemberRole uint8

// The member roles. RoleLearner and all later values denote a running member.
const (
	RoleNone MemberRole = iota // the member does not exist or has never been started
	RoleDown
	RolePaused
	RoleLearner
	RoleFollower
	RolePreCandidate
	RoleCandidate
	RoleLeader
)

// Running reports whether the member is up and not paused.
func (r MemberRole) Running() bool { return r >= RoleLearner }

// Roles holds the roles of members 1 to 10, so that a history can be drawn without replaying it.
type Roles uint32

const roleBits = 3

// Of returns the role of a member.
func (r Roles) Of(id raft.ID) MemberRole {
	if id == raft.None {
		return RoleNone
	}
	return MemberRole(r >> (roleBits * (id - 1)) & (1<<roleBits - 1))
}

// With returns a copy of r in which member id has the given role. The member must not already have a role in r.
func (r Roles) With(id raft.ID, role MemberRole) Roles { return r | Roles(role)<<(roleBits*(id-1)) }

// Len returns the highest ID of a member that has a role.
func (r Roles) Len() int { return (bits.Len32(uint32(r)) + roleBits - 1) / roleBits }
