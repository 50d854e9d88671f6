package server

import (
	"slices"

	"etcdscope/cluster/hashing"
)

// Mix folds the member into a fingerprint of the world.
func (m *Server) Mix(h *hashing.Hasher) {
	h.Bool(m.up)
	h.Bool(m.paused)
	h.Uint(uint64(m.inc))
	h.Uint(m.disk.Hash())
	if m.restoring != nil {
		h.Uint(uint64(m.restoring.step))
	}
	if m.backend != nil && m.backend.Lost() {
		h.Uint(3)
	}
	h.Uint(uint64(m.clock.Rate) ^ uint64(m.clock.Base)<<16 ^ uint64(m.clock.From)<<32)
	for i := range m.snapDBs {
		h.Uint(uint64(m.snapDBs[i].index))
	}
	if !m.up {
		return
	}
	h.Raft(m.node.View())
	h.Uint(m.store.Hash())
	h.Uint(m.hub.Hash())
	for _, a := range m.inbox {
		h.Uint(a.Msg.ID)
		h.Uint(a.By)
	}
	h.Uint(m.ready.seq | uint64(len(m.committed))<<32)
	h.Bool(m.ready.filed)
	h.Bool(m.ready.durable)
	h.Bool(m.syncing)
	h.Bool(m.late)
	h.Bool(m.applying)
	h.Bool(m.batch)
	h.Bool(m.installing)
	h.Bool(m.leaving)
	h.Bool(m.entrance.open)
	h.Uint(m.entrance.proof)
	h.Uint(uint64(m.lead))
	if m.checking {
		h.Uint(uint64(len(m.checks[atNow].silent)))
	}
	h.Uint(uint64(m.applied))
	h.Bool(m.purgeDue)
	h.Uint(uint64(m.saved) | uint64(m.saving.Index)<<32)
	m.membership.Mix(h)
	for _, msg := range m.receiving {
		h.Uint(msg.ID)
	}
	for _, w := range m.waiting {
		h.Uint(w.id)
	}
	for _, w := range m.unled {
		h.Uint(w.id)
	}
	for _, r := range m.reads {
		h.Uint(uint64(r.ID))
	}
	if m.round.id != 0 {
		h.Uint(m.round.id)
		h.Bool(m.round.confirmed)
	}
	m.mixUpkeep(h)
}

// mixUpkeep folds in what a member keeps beside keys.
func (m *Server) mixUpkeep(h *hashing.Hasher) {
	h.Uint(m.lessor.Hash())
	h.Uint(uint64(m.leaseAt))
	for _, id := range slices.Concat(m.revoking, m.revokes) {
		h.Uint(uint64(id))
	}
	for _, a := range m.alarms {
		h.Uint(uint64(a.Kind)<<32 | uint64(a.Member))
	}
	if known := m.auth.Hash(); known != 0 {
		h.Uint(known)
	}
	for i := range m.questions {
		h.Uint(uint64(m.questions[i].ID)<<16 | uint64(m.questions[i].from))
	}
	for _, r := range m.earlier {
		h.Uint(uint64(r.ID))
	}
	if m.defrag != nil {
		h.Uint(uint64(m.defrag.done)<<32 | uint64(m.defrag.total))
	}
}
