package server

import "etcdscope/raft/wal"

// SetOrigin makes a server whose disk is empty a member of the cluster that o begins; nil is one that begins empty.
func (m *Server) SetOrigin(o *Origin) { m.origin, m.joins, m.dirty = o, false, true }

// SetJoinExisting says how a server whose disk is empty begins: in an existing cluster without a log, which the leader sends it,
// and else with the founders, as if there had been no cluster before.
func (m *Server) SetJoinExisting(existing bool) { m.joins = existing }

// WALMissing says whether the server's disk has no log, so that it would have to make one.
func (m *Server) WALMissing() bool { return !wal.Exist(m.disk) }

// foreign says whether the server was started with the token of a cluster beside the main one.
func (m *Server) foreign() bool { return m.origin != nil && m.origin.Token != "" }
