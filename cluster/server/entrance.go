package server

import (
	"cmp"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/raft"
)

// entrance decides when a member that starts serves clients. etcd's publishes its name through the log first
// (ReadyNotify): then there is a leader with a majority, and the member has applied all that was committed before. A
// read index proves the same and leaves the log as it is.
type entrance struct {
	open  bool
	again bool       // the member has run before
	proof uint64     // the ReadIndex that was asked for; 0: none
	asked clock.Time // when it was asked for
	term  raft.Term  // in which it was asked for
	sure  bool       // the leader has answered
	index raft.Index // that must be applied first
}

// Serving says whether the server answers clients. One that has just started does not yet.
func (m *Server) Serving() bool { return m.up && m.entrance.open }

// enter takes the next step towards serving clients.
func (m *Server) enter(e *event.Event) {
	n := &m.entrance
	if n.open {
		return
	}
	v, self := m.node.View(), m.membership.Member(uint64(m.id))
	switch {
	case v.Lead == raft.None:
	case !n.again && self != nil && self.Name != "", !m.config.On(config.RuleNoop):
		m.openDoor(e) // nothing was ever committed that it could lack, or no leader could prove anything
	case self == nil || self.Name == "": // publish brings its name first
	case v.Role == raft.Leader:
		if m.lessor.Primary() { // it has applied an entry of its own
			m.openDoor(e)
		}
	case n.sure && m.applied >= n.index:
		m.openDoor(e)
	case !n.sure && (n.term != v.Term || m.host.Now()-n.asked >= readRetry):
		if n.term != v.Term { // the question may come again and again
			e.Note.Code = cmp.Or(e.Note.Code, event.ReadinessPending)
		}
		n.proof, n.asked, n.term = m.requestID(), m.host.Now(), v.Term
		_ = m.node.ReadIndex(n.proof) // one that is dropped is asked again
		m.drain(e)
	}
}

// admitted notes how far the member must have applied before it serves clients.
func (m *Server) admitted(rs raft.ReadState) {
	if n := &m.entrance; n.proof != 0 && rs.Context == n.proof {
		n.sure, n.index = true, rs.Index
	}
}

// openDoor lets the member serve clients, first those that wait.
func (m *Server) openDoor(e *event.Event) {
	m.entrance = entrance{open: true}
	m.serveEarly(e)
}

// outside keeps a request until the member serves clients: the client is connected, but gets no answer yet.
func (m *Server) outside(o *api.Request, e *event.Event) bool {
	if m.entrance.open {
		return false
	}
	m.earlier = append(slices.Clip(m.earlier), o)
	e.Note.Code = event.WaitingForReady
	if m.node.View().Lead == raft.None {
		e.Note.Code = event.WaitingForLeader
	}
	return true
}
