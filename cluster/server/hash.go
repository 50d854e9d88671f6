package server

import (
	"etcdscope/cluster/hashing"
)

// HashInto adds the member's state to the hash h. Recorded sessions contain these hashes, so a change to the fields or
// to their order requires a new session.EngineVersion.
//
// TestEveryFieldIsHashed fails for a field that is neither hashed here nor explicitly exempt.
func (s *Server) HashInto(h *hashing.Hasher) {
	h.Bool(s.up)
	h.Bool(s.paused)
	h.Uint(uint64(s.incarnation))
	h.Uint(s.dir.disk.Hash())
	if s.salt != 0 {
		h.Uint(s.salt)
	}
	if s.restore.running {
		h.Uint(uint64(s.restore.next))
	}
	if s.dir.backend != nil && s.dir.backend.HasLostCommits() {
		h.Uint(3) // 3 differs from both values that Flag hashes
	}
	h.Uint(uint64(s.clock.Rate) ^ uint64(s.clock.Base)<<16 ^ uint64(s.clock.Since)<<32)
	for i := range s.dir.snapDBs {
		h.Uint(uint64(s.dir.snapDBs[i].index))
	}
	if s.up {
		s.hashReplication(h)
		s.hashRequests(h)
		s.hashServices(h)
	}
}

// hashReplication hashes the state that an entry passes through, from the inbox of Raft messages to the MVCC store.
func (p *process) hashReplication(h *hashing.Hasher) {
	h.Raft(p.raft.status())
	h.Uint(p.state.kv.Hash())
	h.Uint(p.state.watchers.Hash())
	for _, in := range p.transport.inbox {
		h.Uint(in.msg.ID)
		h.Uint(in.cause)
	}
	h.Uint(p.raft.ready.seq | uint64(len(p.applyLoop.committed))<<32)
	h.Bool(p.raft.ready.snapshotWritten)
	h.Bool(p.raft.ready.durable)
	h.Bool(p.raft.syncing)
	h.Bool(p.raft.tickPending)
	h.Bool(p.applyLoop.scheduled)
	h.Bool(p.lock.committing)
	h.Bool(p.snapshots.installing)
	h.Bool(p.members.stopping)
	h.Bool(p.readiness.serving)
	h.Uint(p.readiness.barrier.id)
	h.Uint(uint64(p.raft.lead))
	if p.checker.initial {
		h.Uint(uint64(len(p.checker.checks[periodicCheck].waitingFor)))
	}
	h.Uint(uint64(p.state.applied))
	h.Bool(p.storage.purgeScheduled)
	h.Uint(uint64(p.storage.snapshotIndex) | uint64(p.snapshots.saving.Index)<<32)
	p.state.cluster.HashInto(h)
	for _, msg := range p.snapshots.receiving {
		h.Uint(msg.ID)
	}
}

// hashRequests hashes the writes and reads that are in progress.
func (p *process) hashRequests(h *hashing.Hasher) {
	for _, w := range p.proposer.inflight {
		h.Uint(w.id)
	}
	for _, w := range p.proposer.awaitingLeader {
		h.Uint(w.id)
	}
	for _, r := range p.reads.pending {
		h.Uint(uint64(r.ID))
	}
	if round := &p.reads.round; round.id != 0 {
		h.Uint(round.id)
		h.Bool(round.confirmed)
	}
}

// hashServices hashes the state of leases, alarms, authentication and defragmentation.
func (p *process) hashServices(h *hashing.Hasher) {
	h.Uint(p.state.lessor.Hash())
	h.Uint(uint64(p.expirer.nextCheck))
	for _, id := range p.expirer.expiring() {
		h.Uint(uint64(id))
	}
	for _, a := range p.state.alarms {
		h.Uint(uint64(a.Kind)<<32 | uint64(a.Member))
	}
	if sum := p.state.auth.Hash(); sum != 0 {
		h.Uint(sum)
	}
	for _, q := range p.leases.parked {
		h.Uint(uint64(q.ID)<<16 | uint64(q.from))
	}
	for _, req := range p.readiness.held {
		h.Uint(uint64(req.ID))
	}
	if d := p.shutdown; d.deadline != 0 {
		h.Uint(uint64(d.deadline)<<8 | uint64(d.transferee))
	}
	if run := p.defrag.run; run != nil {
		h.Uint(uint64(run.copied)<<32 | uint64(run.total))
	}
}
