package server

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/budget"
	"etcdscope/cluster/clock"
	"etcdscope/raft"
)

// etcd limits its logs by the number of entries, and relies on a large disk. A simulated disk is in memory, so a member
// also limits them by size. Runs with ordinary values never reach these limits, which are in bytes.
const (
	// maxWALBytes is the size of the WAL and the snapshot files at which a member saves a snapshot, whatever
	// --snapshot-count says, and then purges all released segments without waiting.
	maxWALBytes = 12 << 20
	// maxCatchUpBytes is the size of the entries that the Raft log keeps at such a snapshot.
	maxCatchUpBytes = 8 << 20
	// maxRetainedBytes replaces maxCatchUpBytes while a snapshot is being sent to a follower.
	maxRetainedBytes = 48 << 20
	// maxInflightBytes is the size of the unacknowledged entries that a leader sends to one follower.
	maxInflightBytes = 16 << 20
)

// full reports whether the files have outgrown maxWALBytes.
func (s *storage) full() bool { return s.dir.disk.DataBytes() > maxWALBytes }

// entriesWithin returns the number of entries, counting back from the index last, whose data fits in limit bytes.
func entriesWithin(log *raft.View, last raft.Index, limit int) raft.Index {
	for i := last; ; i-- {
		e, ok := log.Entry(i)
		if !ok {
			return last
		}
		if limit -= len(e.Data); limit < 0 {
			return last - i
		}
	}
}

// storeFits reports whether the stores of all members would fit in budget.Stores if they were as large as this one. At
// the quota of a served cluster, they do not if there are many members or very many small keys.
func (sm *stateMachine) storeFits() bool {
	own, shared := sm.dir.backend.MemoryBytes()
	return own*int64(len(sm.cluster.Members))+shared <= budget.Stores
}

// readMeter limits the total size of the results that are on their way to clients. One ReadIndex round can release
// thousands of reads at once, each of which may return the whole store.
type readMeter struct {
	until clock.Time // when the results counted in bytes have arrived
	bytes int64
}

// exhausted reports whether a read at time now must be rejected.
func (m *readMeter) exhausted(now clock.Time) bool {
	return now <= m.until && m.bytes > budget.Transfer
}

// add counts a result that is sent at time now and arrives after the given latency.
func (m *readMeter) add(resp *api.Response, now, latency clock.Time) {
	if now > m.until {
		*m = readMeter{until: now + latency}
	}
	m.bytes += resp.ResponseBytes()
}

// Footprint estimates all the memory that the member holds, in bytes. The result shared is needed only once among
// members that have the same entries and keys.
func (s *Server) Footprint() (own, shared int64) {
	if s.Initialized() {
		own, shared = s.dir.backend.MemoryBytes()
	}
	own += 2 * s.PendingBytes()
	log := s.Raft()
	for i := log.First; i <= log.Last; i++ {
		e, _ := log.Entry(i)
		own, shared = own+entryMemory, shared+int64(len(e.Data))
	}
	waiting := int64(len(s.transport.inbox) + len(s.deferred))
	return own + s.dir.disk.DataBytes() + waiting*MessageMemory, shared
}

// PendingBytes estimates the size of the changes that the member has yet to commit to its backend.
func (s *Server) PendingBytes() int64 {
	if !s.up {
		return 0
	}
	return s.state.kv.PendingBytes()
}

// Estimates in bytes of a log entry without its data, and of a message without its entries.
const (
	entryMemory   = 64
	MessageMemory = 512
)
