package server

import (
	"errors"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/membershippb"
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

// applierV3 applies committed requests to the state machine. It executes key-value and alarm requests itself, and
// delegates the others. It has no state of its own.
type applierV3 struct {
	*env
	state      *stateMachine
	proposer   *proposer
	leases     leaseApplier
	auth       authApplier
	compaction compactionApplier
}

// leaseApplier applies lease requests.
type leaseApplier interface {
	applyGrant(r *pb.LeaseGrantRequest, e *event.Event) *api.Response
	applyRevoke(id lease.ID, e *event.Event) *api.Response
	applyCheckpoint(r *pb.LeaseCheckpointRequest, e *event.Event) *api.Response
}

// authApplier applies logins and requests about users and roles.
type authApplier interface {
	applyAuthenticate(r *pb.InternalAuthenticateRequest, e *event.Event) *api.Response
	applyAuth(r *pb.InternalRaftRequest, id uint64, e *event.Event) *api.Response
}

// compactionApplier applies compaction requests.
type compactionApplier interface {
	applyCompaction(r *pb.CompactionRequest, id uint64, e *event.Event) *api.Response
}

var errCorrupt = errors.New("etcdserver: corrupt cluster")

func (a *applierV3) inject(v *env, sm *stateMachine, p *proposer, l leaseApplier, u authApplier, c compactionApplier) {
	a.env, a.state, a.proposer, a.leases, a.auth, a.compaction = v, sm, p, l, u, c
}

// applyEntryNormal decodes and applies the data of an entry. It returns the request ID and the response, which is nil
// if none is due yet.
func (a *applierV3) applyEntryNormal(data []byte, e *event.Event) (uint64, *api.Response) {
	var r pb.InternalRaftRequest
	if err := proto.Unmarshal(data, &r); err != nil {
		e.Note = event.Note{Code: event.EntryUndecodable, Text: err.Error()}
		return 0, nil
	}
	id := r.Header.GetID()
	return id, a.apply(&r, id, e)
}

// apply runs a request through the checks of etcd's chain of appliers: the CORRUPT alarm, the NOSPACE alarm,
// permissions and the quota. A request that exceeds the quota is still executed, because the size of the backend
// differs between members; only its response is an error.
func (a *applierV3) apply(r *pb.InternalRaftRequest, id uint64, e *event.Event) *api.Response {
	var txn *mvcc.TxnRequest
	if r.Txn != nil {
		txn = wire.ParseTxn(r.Txn)
	}
	cost := wire.Cost(r, txn)
	switch {
	case a.state.alarms.has(api.AlarmCorrupt) && wire.ModifiesStore(r):
		return a.state.errorResponse(errCorrupt, e)
	case a.state.alarms.has(api.AlarmNoSpace) && cost > 0:
		return a.state.errorResponse(apierr.ErrNoSpace, e)
	}
	if a.ruleOn(config.RuleAuthAtApply) {
		user := auth.Info{User: r.Header.GetUsername(), Revision: r.Header.GetAuthRevision()}
		if err := a.state.checkPermission(r, user); err != nil {
			return a.state.errorResponse(err, e)
		}
	}
	fits := a.state.quotaAvailable(cost)
	if !fits && !a.ruleOn(config.RuleQuotaAlarm) {
		return a.state.errorResponse(apierr.ErrNoSpace, e)
	}
	resp := a.dispatch(r, txn, id, e)
	if !fits && resp.Err == "" {
		resp.Err = apierr.ErrNoSpace.Error()
		if !a.state.alarms.has(api.AlarmNoSpace) {
			a.proposer.quotaExceeded(id)
		}
	}
	return resp
}

// dispatch executes a request that has passed all checks. txn is the parsed form of r.Txn.
func (a *applierV3) dispatch(r *pb.InternalRaftRequest, txn *mvcc.TxnRequest, id uint64, e *event.Event) *api.Response {
	switch {
	case r.Put != nil:
		return a.put(r.Put, id, e)
	case r.DeleteRange != nil:
		return a.deleteRange(r.DeleteRange, e)
	case txn != nil:
		return a.txn(txn, id, e)
	case r.Compaction != nil:
		return a.compaction.applyCompaction(r.Compaction, id, e)
	case r.LeaseGrant != nil:
		return a.leases.applyGrant(r.LeaseGrant, e)
	case r.LeaseRevoke != nil:
		return a.leases.applyRevoke(lease.ID(r.LeaseRevoke.ID), e)
	case r.LeaseCheckpoint != nil:
		return a.leases.applyCheckpoint(r.LeaseCheckpoint, e)
	case r.Alarm != nil:
		return a.alarm(r.Alarm, e)
	case r.ClusterMemberAttrSet != nil:
		if err := a.setMemberAttributes(r.ClusterMemberAttrSet); err != nil {
			e.Err = err.Error()
		}
	case r.Authenticate != nil:
		return a.auth.applyAuthenticate(r.Authenticate, e)
	case wire.IsAuthRequest(r):
		return a.auth.applyAuth(r, id, e)
	}
	return a.state.newResponse()
}

// put stores a key. A put that depends on a lease or on the existing key can fail, so it runs as a transaction.
func (a *applierV3) put(r *pb.PutRequest, id uint64, e *event.Event) *api.Response {
	if r.Lease != 0 || r.IgnoreValue || r.IgnoreLease {
		resp := a.txn(&mvcc.TxnRequest{Success: []mvcc.Op{{Put: wire.ParsePut(r)}}}, id, e)
		if resp.Txn != nil && len(resp.Txn.Results) == 1 && resp.Txn.Results[0].Put.Prev != nil {
			resp.Prev = []mvcc.KeyValue{*resp.Txn.Results[0].Put.Prev}
		}
		resp.Txn = nil
		return resp
	}
	txn := a.state.kv.Write()
	prev := txn.Put(r.Key, r.Value, 0, r.PrevKv)
	a.state.notify(txn.End(), e)
	resp := a.state.newResponse()
	if prev != nil && r.PrevKv {
		resp.Prev = []mvcc.KeyValue{*prev}
	}
	return resp
}

func (a *applierV3) deleteRange(r *pb.DeleteRangeRequest, e *event.Event) *api.Response {
	txn := a.state.kv.Write()
	deleted, prev := txn.DeleteRange(r.Key, api.DecodeRangeEnd(r.RangeEnd), r.PrevKv)
	a.state.notify(txn.End(), e)
	return &api.Response{Rev: a.state.kv.Revision(), Count: deleted, Prev: prev}
}

// txn executes a transaction. Up to etcd 3.6, a member with no client waiting for the result skipped the transaction's
// reads. That member could then apply a transaction that another member rejected because a read failed. Disabling the
// corresponding safety rule reproduces this bug.
func (a *applierV3) txn(r *mvcc.TxnRequest, id uint64, e *event.Event) *api.Response {
	if !a.ruleOn(config.RuleTxnChecks) && !a.proposer.isRegistered(id) {
		r = r.WithoutReads()
	}
	result, events, err := a.state.kv.Apply(r, a.state.hasLease)
	a.state.notify(events, e)
	if err != nil {
		return a.state.errorResponse(err, e)
	}
	return &api.Response{Rev: a.state.kv.Revision(), Result: api.Result{Txn: &result}}
}

// alarm applies an alarm request. As in etcd, even listing the alarms goes through the log.
func (a *applierV3) alarm(r *pb.AlarmRequest, e *event.Event) *api.Response {
	resp := a.state.newResponse()
	alarm := api.Alarm{Member: raft.ID(r.MemberID), Kind: api.AlarmKind(r.Alarm)}
	switch r.Action {
	case pb.AlarmRequest_GET:
		resp.Alarms = slices.Clone(a.state.alarms)
	case pb.AlarmRequest_ACTIVATE:
		if a.state.alarms.activate(alarm, a.state.kv) {
			e.Note = event.Note{Code: event.AlarmRaised, Member: alarm.Member, N: int64(alarm.Kind)}
		}
		resp.Alarms = []api.Alarm{alarm}
	case pb.AlarmRequest_DEACTIVATE:
		if a.state.alarms.deactivate(alarm, a.state.kv) {
			e.Note = event.Note{Code: event.AlarmDisarmed, Member: alarm.Member, N: int64(alarm.Kind)}
			resp.Alarms = []api.Alarm{alarm}
		}
	}
	return resp
}

// setMemberAttributes stores the name and client URLs that a member has published, unless it has since been removed.
func (a *applierV3) setMemberAttributes(r *membershippb.ClusterMemberAttrSetRequest) error {
	existing := a.state.cluster.Member(r.GetMember_ID())
	if existing == nil || r.MemberAttributes == nil {
		return nil
	}
	m := *existing
	m.Name, m.ClientURLs = r.MemberAttributes.Name, r.MemberAttributes.ClientUrls
	a.state.cluster.Put(m)
	return a.state.cluster.SaveMember(m.ID, a.state.kv)
}
