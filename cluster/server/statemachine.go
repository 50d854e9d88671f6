package server

import (
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/membership"
	"etcdscope/cluster/server/authz"
	"etcdscope/cluster/state"
	"etcdscope/mvcc"
	"etcdscope/mvcc/auth"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
	"etcdscope/watch"
)

// stateMachine is the replicated state: everything that is derived from the log and stored in the backend. It also
// holds the watchers, which must see each change in the same step as the store (etcd: WatchableKV).
type stateMachine struct {
	*env
	dir *DataDir

	kv       *mvcc.Store
	watchers *watch.Hub
	lessor   *lease.Lessor
	auth     *auth.Store
	cluster  membership.Cluster
	alarms   alarmStore
	applied  raft.Index

	// lastRead describes the most recently served read, for display.
	lastRead state.ServedRead
	results  readMeter
}

func (sm *stateMachine) inject(v *env, dir *DataDir) { sm.env, sm.dir = v, dir }

func (sm *stateMachine) unshare() {
	if sm.kv == nil {
		return
	}
	sm.kv = sm.kv.Clone(sm.dir.backend)
	sm.watchers = sm.watchers.Clone(sm.kv)
	sm.lessor, sm.auth = sm.lessor.Clone(), sm.auth.Clone()
}

// open loads the state at startup. snapshotIndex is the index of the latest snapshot in the WAL.
//
// If the backend is older than that snapshot, the member died before it could install a database from the leader. That
// database is installed now, because the entries in between are gone (etcd: RecoverSnapshotBackend).
func (sm *stateMachine) open(snapshotIndex raft.Index) error {
	if err := sm.load(); err != nil {
		return err
	}
	if raft.Index(sm.kv.ConsistentIndex()) < snapshotIndex && sm.ruleOn(config.RuleBackendCoversSnapshot) {
		sm.auth = nil // there are no tokens to preserve yet
		if err := sm.loadSnapshot(snapshotIndex); err != nil {
			return err
		}
	}
	sm.watchers = watch.New(sm.kv, watch.Config{Rules: sm.config.RuleSet().Watch})
	return nil
}

// applySnapshot replaces the state of a running member with the received database at index. Watchers and auth tokens
// are preserved.
func (sm *stateMachine) applySnapshot(index raft.Index) error {
	if err := sm.loadSnapshot(index); err != nil {
		return err
	}
	sm.watchers.Restore(sm.kv)
	sm.applied = index
	return nil
}

func (sm *stateMachine) loadSnapshot(index raft.Index) error {
	if err := sm.dir.useSnapDB(index); err != nil {
		return err
	}
	if err := sm.load(); err != nil {
		return err
	}
	sm.dir.removeSnapDBsThrough(index)
	return nil
}

// load reads the state from the backend.
func (sm *stateMachine) load() (err error) {
	sm.dir.mount()
	rules := sm.config.RuleSet()
	if sm.kv, err = mvcc.OpenWith(sm.dir.backend, rules.Mvcc); err != nil {
		return err
	}
	if sm.cluster, err = membership.Load(sm.kv); err != nil {
		return err
	}
	sm.alarms = nil
	sm.lessor = lease.New(lease.Config{
		MinTTL: minLeaseTTL(&sm.config.Timing),
		Member: uint64(sm.id), Checkpoints: sm.config.Flags.LeaseCheckpoint, Rules: rules.Lease,
	})
	if err := sm.loadAuth(); err != nil {
		return err
	}
	if sm.kv.ConsistentIndex() == 0 {
		return nil // no entry has ever been applied
	}
	err = sm.kv.Rows(mvcc.BucketLease, func(k, v []byte) error { return sm.lessor.Restore(lease.Row{Key: k, Value: v}) })
	if err != nil {
		return err
	}
	if err := sm.alarms.restore(sm.kv); err != nil {
		return err
	}
	return sm.kv.ForEachLeasedKey(func(key []byte, id int64) error {
		sm.lessor.Assign(string(key), lease.ID(id))
		return nil
	})
}

// loadAuth reads users and roles from the backend. An existing auth store is recovered in place to keep its tokens.
func (sm *stateMachine) loadAuth() (err error) {
	rows := func(b auth.Bucket, f func(k, v []byte) error) error { return sm.kv.Rows(mvcc.Bucket(b), f) }
	cfg := auth.Config{Second: auth.Time(clock.Second), Rules: sm.config.RuleSet().Auth}
	switch {
	case sm.auth != nil:
		err = sm.auth.Recover(rows)
	case sm.kv.ConsistentIndex() == 0:
		sm.auth = auth.New(cfg)
	default:
		sm.auth, err = auth.Open(cfg, rows)
	}
	return err
}

// notify passes the changes of a write transaction to the lessor and the watchers. It runs in the same event as the
// write, so no client can read the new revision first.
func (sm *stateMachine) notify(events []mvcc.Event, e *event.Event) {
	e.Payload.(*event.Applied).N += len(events)
	if len(events) == 0 {
		return
	}
	if sm.lessor.Len() > 0 {
		for i := range events {
			sm.lessor.Assign(string(events[i].KV.Key), lease.ID(events[i].KV.Lease))
		}
	}
	sm.watchers.Notify(sm.kv.Revision(), events)
}

// describe records the revision and digests that the invariant checker compares between members.
func (sm *stateMachine) describe(applied *event.Applied) {
	applied.Rev, applied.Hash, applied.AuthHash = sm.kv.Revision(), sm.kv.Digest(), sm.auth.Digest()
}

// newResponse returns an empty response at the current revision.
func (sm *stateMachine) newResponse() *api.Response { return &api.Response{Rev: sm.kv.Revision()} }

// errorResponse returns a response that carries err, which it also records in e.
func (sm *stateMachine) errorResponse(err error, e *event.Event) *api.Response {
	e.Err = apierr.Message(err)
	return &api.Response{Rev: sm.kv.Revision(), Err: e.Err}
}

func (sm *stateMachine) hasLease(id int64) bool { return sm.lessor.Exists(lease.ID(id)) }

// quotaAvailable reports whether the backend can grow by cost bytes. The result may differ between members.
func (sm *stateMachine) quotaAvailable(cost int64) bool {
	return cost == 0 || mvcc.QuotaAllows(sm.config.Flags.Quota(), sm.dir.backend.Size(), cost) && sm.storeFits()
}

// read serves a read-only request from the current state, after checking its permissions. readIndex is the index
// that a linearizable read has waited for, or 0.
func (sm *stateMachine) read(req *api.Request, readIndex raft.Index) *api.Response {
	resp := sm.query(req)
	sm.results.add(resp, sm.now(), sm.config.Timing.Client)
	sm.lastRead = state.ServedRead{
		Op: req.ID, At: sm.now(), Err: resp.Err, KVs: resp.KVs, Index: readIndex,
		FileRevision: sm.dir.backend.Info().Revision,
	}
	return resp
}

func (sm *stateMachine) query(req *api.Request) *api.Response {
	if _, err := sm.authorize(req); err != nil {
		return &api.Response{Err: apierr.Message(err), Rev: sm.kv.Revision()}
	}
	if sm.results.exhausted(sm.now()) {
		return &api.Response{Err: apierr.ErrTooManyRequests.Error(), Rev: sm.kv.Revision()}
	}
	switch body := req.Body.(type) {
	case *api.MemberList:
		return &api.Response{Rev: sm.kv.Revision(), Members: sm.cluster.Members}
	case *api.EndpointHealth:
		return &api.Response{Rev: sm.kv.Revision(), Result: api.Result{Alarms: sm.alarms}}
	case *api.Get:
		res, err := sm.kv.Range(body.Key, body.End, body.Options)
		if err != nil {
			return &api.Response{Err: apierr.Message(err), Rev: res.Rev}
		}
		return &api.Response{Rev: res.Rev, KVs: res.KVs, Count: res.Count, Result: api.Result{More: res.More}}
	}
	res, _, err := sm.kv.Apply(req.KVOp().Txn, sm.hasLease)
	if err != nil {
		return &api.Response{Err: apierr.Message(err), Rev: sm.kv.Revision()}
	}
	return &api.Response{Rev: res.Rev, Result: api.Result{Txn: &res}}
}

// authorize returns the user who holds the request's auth token, and makes the permission checks that etcd makes when a
// request arrives. The user is empty if authentication is disabled or there is no token.
func (sm *stateMachine) authorize(req *api.Request) (user auth.Info, err error) {
	if !sm.auth.Enabled() {
		return user, nil
	}
	if req.Token != "" {
		if user, err = sm.auth.AuthInfoFromToken(req.Token, auth.Time(sm.localNow())); err != nil {
			return user, err
		}
	}
	return user, sm.permissions().CheckRequest(req, user)
}

// authorizeOrReject is like authorize, but sends any error to the client.
func (sm *stateMachine) authorizeOrReject(req *api.Request, e *event.Event) (user auth.Info, ok bool) {
	user, err := sm.authorize(req)
	if err != nil {
		sm.respond(req, sm.errorResponse(err, e), e)
	}
	return user, err == nil
}

// checkPermission returns an error if user may not execute the write request r.
func (sm *stateMachine) checkPermission(r *pb.InternalRaftRequest, user auth.Info) error {
	if !sm.auth.Enabled() {
		return nil
	}
	return sm.permissions().CheckApply(r, user)
}

func (sm *stateMachine) permissions() authz.Checker {
	return authz.Checker{Users: sm.auth, Leases: sm.lessor}
}

// rootUser returns the identity that the member uses for its own requests, such as revoking expired leases.
func (sm *stateMachine) rootUser() auth.Info {
	if !sm.auth.Enabled() {
		return auth.Info{}
	}
	return auth.Info{User: auth.Root, Revision: sm.auth.Revision()}
}
