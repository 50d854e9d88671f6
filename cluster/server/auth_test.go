package server

import (
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/config"
	"etcdscope/mvcc/auth"
)

// newAuthServer returns an authServer with authentication enabled. The password of root is "secret".
func newAuthServer(f *fixture) *authServer {
	a := &authServer{}
	a.inject(f.env, f.raft, f.state, f.proposer, &batchTx{})
	applyAuth(f, a, api.Auth{Method: api.UserAdd, User: auth.Root, Password: "secret"})
	applyAuth(f, a, api.Auth{Method: api.UserGrantRole, User: auth.Root, Role: auth.Root})
	applyAuth(f, a, api.Auth{Method: api.AuthEnable})
	return a
}

func applyAuth(f *fixture, a *authServer, body api.Auth) {
	f.t.Helper()
	r, err := a.internalRequest(&body, 1)
	must(f.t, err)
	equal(f.t, "plaintext password in the entry", r.AuthUserAdd.GetPassword(), "")
	equal(f.t, "error", a.applyAuth(r, 1, newEvent()).Err, "")
}

func login(op api.OpID, password string) *api.Request {
	return &api.Request{ID: op, Caller: &api.Caller{User: auth.Root}, Login: true, Password: password}
}

func applyLogin(f *fixture, a *authServer) {
	r := f.proposed()
	f.proposer.trigger(r.Header.ID, a.applyAuthenticate(r.Authenticate, newEvent()), newEvent())
}

func TestAuthServerIssuesATokenThroughTheLog(t *testing.T) {
	f := newFixture(t, config.Config{})
	a := newAuthServer(f)
	equal(t, "commit forced", a.batch.forced, true)
	a.authenticate(login(1, "wrong"), newEvent())
	equal(t, "error", f.response(1).Err, apierr.Message(auth.ErrAuthFailed))

	a.authenticate(login(2, "secret"), newEvent())
	applyLogin(f, a)
	req := request(3, getBody("k"))
	req.Token = f.response(2).Token
	user, err := f.state.authorize(req)
	must(t, err)
	equal(t, "user", user.User, auth.Root)
}

func TestLoginIsRepeatedIfUsersChangeMeanwhile(t *testing.T) {
	f := newFixture(t, config.Config{})
	a := newAuthServer(f)
	a.authenticate(login(1, "secret"), newEvent())
	applyAuth(f, a, api.Auth{Method: api.UserPasswd, User: auth.Root, Password: "changed"})
	applyLogin(f, a)
	f.wantNoResponse(1)
	equal(t, "repeated logins", f.handled, []api.OpID{1})
}
