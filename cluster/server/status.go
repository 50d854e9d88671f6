package server

import (
	"fmt"
	"slices"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// serveLocal answers what a member can answer alone; it is false for requests that need Raft or the leader.
func (m *Server) serveLocal(o *event.Request, e *event.Event) bool {
	_, lists := o.Body.(*event.MemberList)
	if o.Way() != event.Alone && !(lists && !m.config.On(config.RuleMemberListLinearizable)) {
		return false
	}
	if _, away := m.turnedAway(o, e); away {
		return true
	}
	switch b := o.Body.(type) {
	case *event.Get, *event.MemberList:
		m.host.Respond(o.ID, m.readNow(o), e.ID)
	case *event.LeaseList:
		r := &event.Reply{Rev: m.store.Revision()}
		for _, l := range m.lessor.Leases(m.localNow()) {
			r.Leases = append(r.Leases, l.ID)
		}
		m.host.Respond(o.ID, r, e.ID)
	case *event.EndpointStatus:
		m.host.Respond(o.ID, &event.Reply{Rev: m.store.Revision(), Answer: event.Answer{Status: m.status()}}, e.ID)
	case *event.EndpointHashKV:
		m.host.Respond(o.ID, m.hashKV(b), e.ID)
	case *event.HandOver:
		m.handOver(o, b.To, e)
	case *event.Database:
		m.sendBackup(o, e)
	case *event.Defrag:
		m.startDefrag(o, e)
	}
	return true
}

// stall keeps a request that needs the store until a defragmentation is over.
func (m *Server) stall(o *event.Request) bool {
	if m.defrag == nil || o.Kind() == event.ClientEndpointStatus || o.Logged() {
		return false
	}
	m.defrag.stalled = append(slices.Clip(m.defrag.stalled), o)
	return true
}

// status is how the member describes itself.
func (m *Server) status() *event.Status {
	v := m.node.View()
	s := &event.Status{
		ID: m.id, Size: m.backend.Size(), SizeInUse: m.backend.SizeInUse(), Quota: m.config.Flags.Quota(),
		Leader: m.lead, Learner: m.membership.IsLearner(m.id), Term: v.Term, Commit: v.Commit, Applied: m.applied,
	}
	if m.lead == raft.None {
		s.Errors = append(s.Errors, "etcdserver: no leader")
	}
	for _, a := range m.alarms {
		s.Errors = append(s.Errors, fmt.Sprintf("memberID:%d alarm:%v", uint64(a.Member), a.Kind))
	}
	return s
}

// hashKV returns the hash of the keys at a revision; at a compacted one, the hash that the compaction left. Or it is
// that of the whole file.
func (m *Server) hashKV(o *event.EndpointHashKV) *event.Reply {
	r := &event.Reply{Rev: m.store.Revision()}
	hash, err := mvcc.RevisionHash{}, error(nil)
	if !o.File {
		hash, err = m.store.HashByRev(o.Rev)
	} else if err = m.store.Commit(); err == nil {
		hash.Hash, err = m.backend.Hash()
	}
	if err != nil {
		r.Err = event.WireError(err)
		return r
	}
	r.HashKV = &hash
	return r
}

// readNow reads the local store, if the client has the right to.
func (m *Server) readNow(o *event.Request) *event.Reply {
	if _, err := m.admits(o); err != nil {
		return &event.Reply{Err: event.WireError(err), Rev: m.store.Revision()}
	}
	switch b := o.Body.(type) {
	case *event.MemberList:
		return &event.Reply{Rev: m.store.Revision(), Members: m.membership.Members}
	case *event.EndpointHealth:
		return &event.Reply{Rev: m.store.Revision(), Answer: event.Answer{Alarms: m.alarms}}
	case *event.Get:
		res, err := m.store.Range(b.Key, b.End, b.Options)
		if err != nil {
			return &event.Reply{Err: event.WireError(err), Rev: res.Rev}
		}
		return &event.Reply{Rev: res.Rev, Kvs: res.KVs, Count: res.Count, Answer: event.Answer{More: res.More}}
	}
	res, _, err := m.store.Apply(o.Does().Txn, m.hasLease)
	if err != nil {
		return &event.Reply{Err: event.WireError(err), Rev: m.store.Revision()}
	}
	return &event.Reply{Rev: res.Rev, Answer: event.Answer{Txn: &res}}
}
