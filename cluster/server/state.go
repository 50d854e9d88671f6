package server

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// ID is the server's number in its cluster.
func (m *Server) ID() raft.ID { return m.id }

// Up says whether the server's process runs; a paused one does.
func (m *Server) Up() bool { return m.up }

// DownReason is why the server is down; empty while it is up.
func (m *Server) DownReason() string { return m.down }

// Process is the server as a program finds it at its port.
func (m *Server) Process() state.Process {
	p := state.Process{Up: m.up, Paused: m.paused, Incarnation: m.inc}
	if m.up {
		p.Header, p.Revision = m.Header(), m.store.Revision()
	}
	return p
}

// Inc is the server's incarnation: 1, then one more with every start.
func (m *Server) Inc() uint32 { return m.inc }

// StartedAt is when the server's process began.
func (m *Server) StartedAt() clock.Time { return m.began }

// Initialized says whether the server was ever started, and so has a place for its files.
func (m *Server) Initialized() bool { return m.backend != nil }

// AcceptsClients says whether the server is one for clients: it runs, takes part and votes.
func (m *Server) AcceptsClients() bool {
	self := m.Member(m.id)
	return m.up && !m.checking && self != nil && !self.IsLearner
}

// UsesLeaseReads says whether the server, as leader, answers reads without asking a majority whether it still leads.
func (m *Server) UsesLeaseReads() bool { return m.byLease }

// Member is what the server knows of a member of its cluster, or nil; a server that is down knows none.
func (m *Server) Member(id raft.ID) *mvcc.Member { return m.membership.Member(uint64(id)) }

// IsIDRemoved says whether the server knows that a member was removed.
func (m *Server) IsIDRemoved(id raft.ID) bool { return m.membership.IsIDRemoved(id) }

// Raft describes the server's part in Raft; while it is down, the last before it went.
func (m *Server) Raft() raft.View {
	if m.up {
		return m.node.View()
	}
	return m.last
}

// Store returns the server's keys for observers; nil while it is down.
func (m *Server) Store() *mvcc.Store { return m.store }

// Expects says whether the server still wants what it planned in an incarnation: a process that is gone wants nothing.
func (m *Server) Expects(w *event.Task, inc uint32) bool {
	if w.Kind == event.RestoreStep {
		return m.restoring != nil && m.restoring.by == w.Generation
	}
	return m.up && m.inc == inc
}

// Defers says whether nothing comes of work for now: the server is paused, or compares its keys before it takes part.
func (m *Server) Defers(w *event.Task) bool { return m.paused || m.defers(w) }
