package view

import (
	"slices"

	"etcdscope/cluster/state"
	"etcdscope/raft"
	"etcdscope/tui/theme"
)

// RoleLabel returns the label and hue for a member's Raft role, or for its status if it is down or paused.
func (in *Input) RoleLabel(m *state.MemberView) (string, theme.Hue) {
	c := in.Colors()
	switch {
	case !m.Up && m.DownReason == state.DownNotStarted:
		return in.T("view.role.not-started"), c.Neutral
	case !m.Up && m.DownReason == state.DownRemoved:
		return in.T("view.role.removed"), c.Neutral
	case !m.Up:
		return in.T("view.role.down"), c.Fault
	case m.Paused:
		return in.T("view.role.paused"), c.Fault
	case m.Raft.Role == raft.Leader:
		return in.T("view.role.leader"), c.Leader
	case m.Raft.Role == raft.Candidate:
		return in.T("view.role.candidate"), c.Candidate
	case m.Raft.Role == raft.PreCandidate:
		return in.T("view.role.pre-candidate"), c.Candidate
	case slices.Contains(m.Raft.Conf.Learners, m.ID):
		return in.T("view.role.learner"), c.Neutral
	}
	return in.T("view.role.follower"), c.Follower
}
