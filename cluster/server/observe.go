package server

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/raft"
	"etcdscope/raft/wal"
)

// stopped is what observers may still see of a process that has ended. It is immutable.
type stopped struct {
	state.Stopped
	records []wal.RecordInfo
}

// observeStop describes the process, which is about to end.
func (m *Server) observeStop() *stopped {
	s := &stopped{records: m.wal.Records(recordsShown)}
	s.Watchers = m.hub.View()
	if m.store != nil && m.store.Err() == nil {
		s.Store = m.store.View()
	}
	return s
}

// observeRecovery describes what a starting member has read. It returns nil unless this is a restart.
func (m *Server) observeRecovery(found *wal.Recovered, restart bool) *state.Recovery {
	if !restart {
		return nil
	}
	return &state.Recovery{
		At: m.host.Now(), Records: found.Records, Repaired: found.Repaired, HardState: found.HardState,
		Snapshot: found.Snapshot.Index, Last: found.Snapshot.Index + raft.Index(len(found.Entries)),
		DB: m.backend.Info(), Applied: m.applied,
	}
}

// observeRead records that the member serves a read now.
func (m *Server) observeRead(o *api.Request, r *api.Response) {
	m.lastRead = state.ServedRead{
		Op: o.ID, At: m.host.Now(), Err: r.Err, KVs: r.KVs, FileRevision: m.backend.Info().Revision,
	}
}

// observeInternals fills in v.Internals, and the WAL records of a member that is down.
func (m *Server) observeInternals(v *state.MemberView) {
	if m.backend != nil && len(v.Disk.Files) > 0 {
		v.DB = m.backend.Info()
	}
	if !m.up {
		if m.stopped != nil {
			v.Stopped, v.Disk.Records = &m.stopped.Stopped, m.stopped.records
		}
		return
	}
	v.Cancelled, v.LastRead, v.Recovery = m.hub.Cancelled(), m.lastRead, m.recovery
	v.Reads = state.ReadRound{Confirmed: m.round.confirmed, Index: m.round.index}
	for _, r := range m.reads {
		if !r.asks {
			v.Reads.Queued++
		} else if v.Reads.Reads++; v.Reads.Op == 0 {
			v.Reads.Op = r.ID
		}
	}
}
