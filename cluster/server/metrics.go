package server

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/state"
)

// metrics holds the counters of the current process (etcd: metrics.go). Durations are in simulation time.
type metrics struct {
	state.Metrics
	fsyncStart  clock.Time // when the latest fsync of the WAL began
	commitStart clock.Time // when the latest backend commit began
}

// Metrics returns the counters of the current process. They are all zero while the member is down.
func (s *Server) Metrics() state.Metrics {
	m := s.metrics.Metrics
	m.ProposalsPending = int64(s.proposer.len())
	return m
}
