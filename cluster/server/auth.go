package server

import (
	"cmp"
	"encoding/base64"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/server/authz"
	"etcdscope/cluster/server/wire"
	"etcdscope/mvcc"
	"etcdscope/mvcc/auth"
)

// authRequest is a request about users and roles. A password is hashed before it is proposed: all members then keep the
// same hash, and no WAL has the password.
func (m *Server) authRequest(a *api.Auth, id uint64) (*pb.InternalRaftRequest, error) {
	password, hashed := a.Password, ""
	if password != "" && m.config.On(config.RulePasswordHashed) {
		hash, err := m.hash(password, id)
		if err != nil {
			return nil, err
		}
		password, hashed = "", base64.StdEncoding.EncodeToString(hash)
	}
	return wire.AuthRequest(a, password, hashed), nil
}

// hash hashes a password with a salt of the member's own.
func (m *Server) hash(password string, request uint64) ([]byte, error) {
	var salt [auth.SaltBytes]byte
	for i := range salt {
		salt[i] = byte(clock.Rand(m.config.Seed, clock.ForSalt, uint64(m.id), request, uint64(i)))
	}
	return auth.HashPassword(password, salt, m.config.Flags.HashCost())
}

// authenticate applies a login: the member that proposed it has checked the password, and all members keep the token.
func (m *Server) authenticate(r *pb.InternalAuthenticateRequest, e *event.Event) *api.Response {
	token, err := m.auth.Authenticate(r.Name, r.SimpleToken, m.store.ConsistentIndex(), auth.Time(m.localNow()))
	if err != nil {
		return m.refusal(err, e)
	}
	return &api.Response{Rev: m.store.Revision(), Token: token}
}

// keep applies a request about users and roles.
func (m *Server) keep(req *pb.InternalRaftRequest, id uint64, e *event.Event) *api.Response {
	out := &api.Response{Rev: m.store.Revision()}
	hash := func(password string) ([]byte, error) { return m.hash(password, id) }
	answer, rows, err := authz.Apply(m.auth, req, hash)
	if err != nil {
		return m.refusal(err, e)
	}
	for _, r := range rows {
		if r.Value == nil {
			m.store.DeleteRow(mvcc.Bucket(r.Bucket), string(r.Key))
		} else {
			m.store.SetRow(mvcc.Bucket(r.Bucket), string(r.Key), r.Value)
		}
	}
	if len(rows) > 0 {
		m.commitNow = true
		e.Note = event.Note{Code: event.AuthChanged, N: int64(m.auth.Revision())}
	}
	answer.Enabled, answer.Revision = m.auth.Enabled(), m.auth.Revision()
	out.Auth = answer
	return out
}

// openAuth reads users and roles from the database: the member's own when it starts, a leader's after a snapshot.
func (m *Server) openAuth() error {
	rows := func(b auth.Bucket, row func(k, v []byte) error) error { return m.store.Rows(mvcc.Bucket(b), row) }
	if m.auth != nil && m.node != nil {
		return m.auth.Recover(rows)
	}
	cfg := auth.Config{Second: auth.Time(clock.Second), Rules: m.config.RuleSet().Auth}
	if m.auth = auth.New(cfg); m.store.ConsistentIndex() == 0 {
		return nil // nothing was ever saved
	}
	s, err := auth.Open(cfg, rows)
	m.auth = cmp.Or(s, m.auth)
	return err
}
