package server

import (
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
)

// Role returns the server's Raft role, or the reason why it has none.
func (m *Server) Role() event.MemberRole {
	switch {
	case !m.up && m.down == state.DownNotStarted:
		return event.RoleNone
	case !m.up:
		return event.RoleDown
	case m.paused:
		return event.RolePaused
	case m.node.IsLearner():
		return event.RoleLearner
	}
	return event.RoleFollower + event.MemberRole(m.node.Role())
}
