package server

import (
	"fmt"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// serveLocal answers what a member can answer alone; it is false for requests that need Raft or the leader.
func (m *Server) serveLocal(o *api.Request, e *event.Event) bool {
	_, lists := o.Body.(*api.MemberList)
	if o.Mode() != api.Local && !(lists && !m.config.On(config.RuleMemberListLinearizable)) {
		return false
	}
	if _, away := m.turnedAway(o, e); away {
		return true
	}
	switch b := o.Body.(type) {
	case *api.Get, *api.MemberList:
		m.host.Respond(o.ID, m.readNow(o), e.ID)
	case *api.LeaseList:
		r := &api.Response{Rev: m.store.Revision()}
		for _, l := range m.lessor.Leases(m.localNow()) {
			r.Leases = append(r.Leases, l.ID)
		}
		m.host.Respond(o.ID, r, e.ID)
	case *api.EndpointStatus:
		m.host.Respond(o.ID, &api.Response{Rev: m.store.Revision(), Result: api.Result{Status: m.status()}}, e.ID)
	case *api.EndpointHashKV:
		m.host.Respond(o.ID, m.hashKV(b), e.ID)
	case *api.MoveLeader:
		m.handOver(o, b.To, e)
	case *api.SnapshotSave:
		m.sendBackup(o, e)
	case *api.Defrag:
		m.startDefrag(o, e)
	}
	return true
}

// stall keeps a request that needs the store until a defragmentation is over.
func (m *Server) stall(o *api.Request) bool {
	if m.defrag == nil || o.Kind() == opcode.ClientEndpointStatus || o.IsProposal() {
		return false
	}
	m.defrag.stalled = append(slices.Clip(m.defrag.stalled), o)
	return true
}

// status is how the member describes itself.
func (m *Server) status() *api.Status {
	v := m.node.View()
	s := &api.Status{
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
func (m *Server) hashKV(o *api.EndpointHashKV) *api.Response {
	r := &api.Response{Rev: m.store.Revision()}
	hash, err := mvcc.RevisionHash{}, error(nil)
	if !o.Backend {
		hash, err = m.store.HashByRev(o.Rev)
	} else if err = m.store.Commit(); err == nil {
		hash.Hash, err = m.backend.Hash()
	}
	if err != nil {
		r.Err = apierr.Message(err)
		return r
	}
	r.HashKV = &hash
	return r
}

// readNow reads the local store, if the client has the right to.
func (m *Server) readNow(o *api.Request) (response *api.Response) {
	defer func() { m.observeRead(o, response) }()
	if _, err := m.admits(o); err != nil {
		return &api.Response{Err: apierr.Message(err), Rev: m.store.Revision()}
	}
	switch b := o.Body.(type) {
	case *api.MemberList:
		return &api.Response{Rev: m.store.Revision(), Members: m.membership.Members}
	case *api.EndpointHealth:
		return &api.Response{Rev: m.store.Revision(), Result: api.Result{Alarms: m.alarms}}
	case *api.Get:
		res, err := m.store.Range(b.Key, b.End, b.Options)
		if err != nil {
			return &api.Response{Err: apierr.Message(err), Rev: res.Rev}
		}
		return &api.Response{Rev: res.Rev, KVs: res.KVs, Count: res.Count, Result: api.Result{More: res.More}}
	}
	res, _, err := m.store.Apply(o.KVOp().Txn, m.hasLease)
	if err != nil {
		return &api.Response{Err: apierr.Message(err), Rev: m.store.Revision()}
	}
	return &api.Response{Rev: res.Rev, Result: api.Result{Txn: &res}}
}
