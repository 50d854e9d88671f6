package server

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/raft"
)

// SetRules puts a configuration into force that differs in rules.
func (m *Server) SetRules(c *config.Config) {
	m.config = c
	if !m.up {
		return
	}
	set := c.RuleSet()
	m.node.SetRules(set.Raft)
	m.wal.SetRules(set.Wal)
	m.mount()
	m.store.SetRules(set.Mvcc)
	m.lessor.SetRules(set.Lease)
	m.auth.SetRules(set.Auth)
	m.hub.SetRules(set.Watch)
	m.dirty = true
}

// SetFlags puts a configuration into force that differs in flags, and plans the periodic work again.
func (m *Server) SetFlags(c *config.Config, by uint64) {
	m.config, m.dirty = c, true
	if !m.up {
		return
	}
	m.lessor.SetCheckpoints(c.Flags.LeaseCheckpoint, m.localNow())
	m.wantLeaseCheck(by)
	if !m.checking {
		m.planChecks(by)
		m.planCompactor(true, by)
	}
}

// SetClockRate lets the server's clock run at another rate.
func (m *Server) SetClockRate(rate int64, by uint64) {
	m.clock.Set(m.host.Now(), rate)
	m.dirty = true
	if !m.up {
		return
	}
	m.leaseAt = 0
	m.wantLeaseCheck(by)
	if !m.paused && !m.checking {
		m.scheduleTick()
	}
}

// SetElectionTimer sets how many ticks the election timer has left.
func (m *Server) SetElectionTimer(ticks int) {
	m.node.SetTimer(ticks)
	m.dirty = true
}

// Campaign makes the server stand for election now.
func (m *Server) Campaign(e *event.Event) {
	m.dirty = true
	m.node.Campaign()
	m.drain(e)
}

// MoveLeader asks the server, which leads, to hand over; it does when the other has its whole log (thesis §3.10).
func (m *Server) MoveLeader(to raft.ID, e *event.Event) {
	if m.Member(to) == nil || m.membership.IsLearner(to) {
		e.Err = apierr.ErrBadLeaderTransferee
		return
	}
	m.dirty = true
	if err := m.node.TransferLeader(to); err != nil {
		e.Err = err.Error()
	}
	m.drain(e)
}

// handOver is MoveLeader for a real program, which is answered when the other one leads.
func (m *Server) handOver(o *api.Request, to raft.ID, e *event.Event) {
	if !m.leads() {
		e.Err = apierr.ErrNotLeader
	} else if to != m.id {
		m.MoveLeader(to, e)
	}
	if e.Err != "" || to == m.id {
		m.host.Respond(o.ID, &api.Response{Err: e.Err}, e.ID)
		return
	}
	m.waiting = append(m.waiting, waiter{Request: o, id: m.requestID()})
}

// handedOver answers those who wanted the member to lead that does now.
func (m *Server) handedOver(e *event.Event) {
	for _, w := range slices.Clone(m.waiting) {
		if h, ok := w.Body.(*api.MoveLeader); ok && h.To == m.lead {
			m.answer(w.id, &api.Response{}, e)
		}
	}
}
