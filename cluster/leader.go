package cluster

import (
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/server"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// leader returns the ID of the leader, or raft.None.
func (c *Cluster) leader() raft.ID {
	m := state.FindLeader(c.members, func(m *server.Server) (raft.Term, bool) {
		if !m.Up() {
			return 0, false
		}
		v := m.Raft()
		return v.Term, v.Role == raft.Leader
	})
	if m == nil {
		return raft.None
	}
	return m.ID()
}

// CheckMoveLeader returns an error unless there is a leader and to names exactly one other member.
func (c *Cluster) CheckMoveLeader(to []raft.ID) error {
	if err := c.CheckMembers(to); err != nil {
		return err
	}
	lead := c.leader()
	switch {
	case len(to) != 1:
		return &errdefs.CommandError{Reason: errdefs.TransfereeRequired}
	case lead == raft.None:
		return &errdefs.CommandError{Reason: errdefs.NoLeader}
	case lead == to[0]:
		return &errdefs.CommandError{Reason: errdefs.AlreadyLeader, Member: lead}
	}
	return nil
}

// MoveLeader starts a leadership transfer. It completes once the target has the leader's whole log.
func (c *Cluster) MoveLeader(to []raft.ID, e *event.Event) {
	m := c.member(c.leader())
	e.Member, e.Incarnation = m.ID(), m.Incarnation() // the leader acts, not the target
	m.MoveLeader(to[0], e)
}
