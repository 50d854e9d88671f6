package server

import (
	"encoding/base64"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/server/authz"
	"etcdscope/cluster/server/wire"
	"etcdscope/mvcc"
	"etcdscope/mvcc/auth"
)

// authServer handles logins and requests about users and roles. Its state is in the stateMachine's auth store.
type authServer struct {
	*env
	raft     raftInterface
	state    *stateMachine
	proposer *proposer
	batch    *batchTx
}

func (a *authServer) inject(v *env, r raftInterface, sm *stateMachine, p *proposer, batch *batchTx) {
	a.env, a.raft, a.state, a.proposer, a.batch = v, r, sm, p, batch
}

// authenticate checks the password of an Authenticate request and proposes an entry that issues an auth token.
func (a *authServer) authenticate(req *api.Request, e *event.Event) {
	revision, err := a.state.auth.CheckPassword(req.Caller.User, req.Password)
	p := proposal{Request: req, id: a.nextRequestID(), authRevision: revision}
	if err == nil {
		r := &pb.InternalAuthenticateRequest{Name: req.Caller.User, SimpleToken: a.tokenPrefix(p.id ^ req.Caller.Salt())}
		p.data, err = a.proposer.marshal(&pb.InternalRaftRequest{Authenticate: r}, p.id, auth.Info{})
	}
	onBehalfOf(req.ID, e, func() {
		if err != nil {
			a.reject(req, apierr.Message(err), e)
		} else {
			a.proposer.propose(p, e)
		}
		a.raft.processReady(e)
	})
}

// tokenPrefix returns the random part of a simple token.
func (a *authServer) tokenPrefix(requestID uint64) string {
	return auth.TokenPrefix(func(i int) uint64 {
		return clock.Rand(a.config.Seed, clock.ForToken, uint64(a.id), requestID, uint64(i))
	})
}

// internalRequest converts a request about users and roles for the log. A password is hashed before it is proposed, so
// that all members store the same hash and no WAL contains the plaintext.
func (a *authServer) internalRequest(r *api.Auth, requestID uint64) (*pb.InternalRaftRequest, error) {
	if r.Password == "" || !a.ruleOn(config.RulePasswordHashed) {
		return wire.AuthRequest(r, r.Password, ""), nil
	}
	hash := []byte(r.Password)
	if !auth.IsConcealed(r.Password) {
		var err error
		if hash, err = a.hashPassword(r.Password, requestID); err != nil {
			return nil, err
		}
	}
	return wire.AuthRequest(r, "", base64.StdEncoding.EncodeToString(hash)), nil
}

// hashPassword hashes a password with a salt that depends on the member and the request.
func (a *authServer) hashPassword(password string, requestID uint64) ([]byte, error) {
	var salt [auth.SaltBytes]byte
	for i := range salt {
		salt[i] = byte(clock.Rand(a.config.Seed, clock.ForSalt, uint64(a.id), requestID, uint64(i)))
	}
	return auth.HashPassword(password, salt, a.config.Flags.HashCost())
}

// applyAuthenticate stores the token of a login. The proposing member has already checked the password.
func (a *authServer) applyAuthenticate(r *pb.InternalAuthenticateRequest, e *event.Event) *api.Response {
	token, err := a.state.auth.Authenticate(r.Name, r.SimpleToken, a.state.kv.ConsistentIndex(), auth.Time(a.localNow()))
	if err != nil {
		return a.state.errorResponse(err, e)
	}
	return &api.Response{Rev: a.state.kv.Revision(), Token: token}
}

// applyAuth applies a request about users and roles. Changes are committed to the backend immediately.
func (a *authServer) applyAuth(r *pb.InternalRaftRequest, requestID uint64, e *event.Event) *api.Response {
	store, kv := a.state.auth, a.state.kv
	hasher := func(password string) ([]byte, error) { return a.hashPassword(password, requestID) }
	result, rows, err := authz.Apply(store, r, hasher)
	if err != nil {
		return a.state.errorResponse(err, e)
	}
	for _, row := range rows {
		if row.Value == nil {
			kv.DeleteRow(mvcc.Bucket(row.Bucket), string(row.Key))
		} else {
			kv.SetRow(mvcc.Bucket(row.Bucket), string(row.Key), row.Value)
		}
	}
	if len(rows) > 0 {
		a.batch.forceCommit()
		e.Note = event.Note{Code: event.AuthChanged, N: int64(store.Revision())}
	}
	result.Enabled, result.Revision = store.Enabled(), store.Revision()
	resp := a.state.newResponse()
	resp.Auth = result
	return resp
}
