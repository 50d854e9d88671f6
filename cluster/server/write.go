package server

import (
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/server/wire"
	"etcdscope/mvcc"
	"etcdscope/mvcc/auth"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
)

// effect carries out one entry's request and returns the answer for the client that waits for it here.
func (m *Server) effect(entry *raft.Entry, e *event.Event) (uint64, *api.Response) {
	if len(entry.Data) == 0 {
		m.promote(e)
		return 0, nil
	}
	var req pb.InternalRaftRequest
	if err := proto.Unmarshal(entry.Data, &req); err != nil {
		e.Note = event.Note{Code: event.EntryUndecodable, Text: err.Error()}
		return 0, nil
	}
	id := req.Header.GetID()
	return id, m.dispatch(&req, id, e)
}

// answerEarly tells clients that their writes are done as soon as they are committed, where the rule to wait for the
// store is off.
func (m *Server) answerEarly(committed []raft.Entry, e *event.Event) {
	if len(m.waiting) == 0 || m.config.On(config.RuleAckAfterApply) {
		return
	}
	for i := range committed {
		var req pb.InternalRaftRequest
		if err := proto.Unmarshal(committed[i].Data, &req); err == nil && (req.Put != nil || req.DeleteRange != nil) {
			m.answer(req.Header.GetID(), &api.Response{Rev: m.store.Revision()}, e)
		}
	}
}

// dispatch is etcd's chain of appliers: an alarm of corruption stops nearly everything, one of space what would grow
// the store; then rights are checked. The quota is checked before the request is carried out, and reported after it.
func (m *Server) dispatch(req *pb.InternalRaftRequest, id uint64, e *event.Event) *api.Response {
	var txn *mvcc.TxnRequest
	if req.Txn != nil {
		txn = wire.ParseTxn(req.Txn)
	}
	price := wire.Cost(req, txn)
	who := auth.Info{User: req.Header.GetUsername(), Revision: req.Header.GetAuthRevision()}
	switch {
	case len(m.alarms) == 0:
	case m.alarmed(api.AlarmCorrupt) && wire.ModifiesStore(req):
		return m.refusal(errCorrupt, e)
	case m.alarmed(api.AlarmNoSpace) && price > 0:
		return m.refusal(apierr.ErrNoSpace, e)
	}
	if err := m.mayAt(applied, req, who); err != nil {
		return m.refusal(err, e)
	}
	room := m.room(price)
	if !room && !m.config.On(config.RuleQuotaByAlarm) {
		return m.refusal(apierr.ErrNoSpace, e)
	}
	r := m.carryOut(req, txn, id, e)
	if !room && r.Err == "" {
		r.Err = apierr.ErrNoSpace.Error()
		m.noRoom(id)
	}
	return r
}

// noRoom raises the alarm because a request that was applied found no room; its client is told when the alarm stands.
func (m *Server) noRoom(id uint64) {
	if m.alarmed(api.AlarmNoSpace) {
		return
	}
	raised := m.propose(wire.ActivateAlarmRequest(api.Alarm{Member: m.id, Kind: api.AlarmNoSpace}))
	for i := range m.waiting {
		if w := &m.waiting[i]; w.id == id && raised != 0 {
			w.id, w.err = raised, apierr.ErrNoSpace.Error()
		}
	}
}

// refusal is an answer that nothing was done. It must be the same on every member.
func (m *Server) refusal(err error, e *event.Event) *api.Response {
	e.Err = apierr.Message(err)
	return &api.Response{Rev: m.store.Revision(), Err: e.Err}
}

// carryOut is the applier at the end of the chain: it changes the store.
func (m *Server) carryOut(req *pb.InternalRaftRequest, txn *mvcc.TxnRequest, id uint64, e *event.Event) *api.Response {
	switch {
	case req.Put != nil:
		return m.put(req.Put, id, e)
	case req.DeleteRange != nil:
		return m.deleteRange(req.DeleteRange, e)
	case txn != nil:
		return m.transact(txn, id, e)
	case req.Compaction != nil:
		return m.compact(req.Compaction, id, e)
	case req.LeaseGrant != nil:
		return m.grant(req.LeaseGrant, e)
	case req.LeaseRevoke != nil:
		return m.revoke(lease.ID(req.LeaseRevoke.ID), e)
	case req.LeaseCheckpoint != nil:
		return m.checkpoint(req.LeaseCheckpoint, e)
	case req.Alarm != nil:
		return m.alarm(req.Alarm, e)
	case req.ClusterMemberAttrSet != nil:
		if err := m.published(req.ClusterMemberAttrSet); err != nil {
			e.Err = err.Error()
		}
	case req.Authenticate != nil:
		return m.authenticate(req.Authenticate, e)
	case wire.IsAuthRequest(req):
		return m.keep(req, id, e)
	}
	return &api.Response{Rev: m.store.Revision()}
}

// put stores a value. One that asks for nothing special needs no transaction around it.
func (m *Server) put(r *pb.PutRequest, id uint64, e *event.Event) *api.Response {
	if r.Lease != 0 || r.IgnoreValue || r.IgnoreLease {
		out := m.transact(&mvcc.TxnRequest{Success: []mvcc.Op{{Put: wire.ParsePut(r)}}}, id, e)
		if out.Txn != nil && len(out.Txn.Results) == 1 && out.Txn.Results[0].Put.Prev != nil {
			out.Prev = []mvcc.KeyValue{*out.Txn.Results[0].Put.Prev}
		}
		out.Txn = nil
		return out
	}
	txn := m.store.Write()
	prev := txn.Put(r.Key, r.Value, 0, r.PrevKv)
	m.follow(txn.End(), e)
	out := &api.Response{Rev: m.store.Revision()}
	if prev != nil && r.PrevKv {
		out.Prev = []mvcc.KeyValue{*prev}
	}
	return out
}

func (m *Server) deleteRange(r *pb.DeleteRangeRequest, e *event.Event) *api.Response {
	txn := m.store.Write()
	deleted, prev := txn.DeleteRange(r.Key, api.DecodeRangeEnd(r.RangeEnd), r.PrevKv)
	m.follow(txn.End(), e)
	return &api.Response{Rev: m.store.Revision(), Count: deleted, Prev: prev}
}

// transact does a transaction. Up to etcd 3.6 a member at which no client waits for the answer leaves out the reads: it
// does what another member refuses because of a read.
func (m *Server) transact(r *mvcc.TxnRequest, id uint64, e *event.Event) *api.Response {
	if !m.config.On(config.RuleTxnChecks) && !m.awaited(id) {
		r = r.WithoutReads()
	}
	res, events, err := m.store.Apply(r, m.hasLease)
	m.follow(events, e)
	if err != nil {
		return m.refusal(err, e)
	}
	return &api.Response{Rev: m.store.Revision(), Result: api.Result{Txn: &res}}
}

func (m *Server) hasLease(id int64) bool { return m.lessor.Exists(lease.ID(id)) }

// awaited says whether a client waits here for the answer to a request.
func (m *Server) awaited(id uint64) bool {
	return slices.ContainsFunc(m.waiting, func(w waiter) bool { return w.id == id })
}

// follow tells leases and watchers of changes, in the same event, so that no client reads the revision before.
func (m *Server) follow(events []mvcc.Event, e *event.Event) {
	e.Payload.(*event.Applied).N += len(events)
	if len(events) == 0 {
		return
	}
	if m.lessor.Len() > 0 {
		for i := range events {
			m.lessor.Assign(string(events[i].KV.Key), lease.ID(events[i].KV.Lease))
		}
	}
	m.hub.Notify(m.store.Revision(), events)
}
