package client

import (
	"bytes"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/state"
	"etcdscope/mvcc"
	"etcdscope/mvcc/auth"
	"etcdscope/mvcc/lease"
)

// Operations are evicted after a while, so what they reveal about an external program is kept in a state.Program.
// Nothing in the simulation reads it.

// Limits on what is remembered about one program.
const (
	maxProgramLeases = 16
	maxClaims        = 64
	maxKeyLen        = 256 // bytes of a claimed or rejected key
)

// CheckRename returns an error if the client does not exist.
func (c *Clients) CheckRename(id int) error {
	if !slices.ContainsFunc(c.list, func(cl *client) bool { return cl.id == id }) {
		return &errdefs.CommandError{Reason: errdefs.ClientNotStarted, Client: id}
	}
	return nil
}

// Rename sets the name under which a client is shown. The empty name restores the default.
func (c *Clients) Rename(id int, name string) { c.Client(id).alias = name }

// editProgram replaces the client's Program, which views and clones share, with a copy and returns the copy. Its slices
// are still shared.
func (cl *client) editProgram() *state.Program {
	var p state.Program
	if cl.program != nil {
		p = *cl.program
	}
	cl.program = &p
	return &p
}

// noteRequest records that an external client has sent o.
func (c *Clients) noteRequest(cl *client, o *api.Op) {
	p := cl.editProgram()
	if p.Name != o.Caller.Program { // a different program now uses this client ID
		p.Name, p.Rejection, cl.alias = o.Caller.Program, state.Rejection{}, ""
	}
	switch p.LastSeen = c.env.Now(); {
	case !o.Login:
		p.User = o.Caller.User
	case p.User != o.Caller.User: // anybody can try any name
		p.User = ""
	}
	for i, claim := range p.Claims {
		if !claim.Releasing && releases(o, &claim) {
			p.Claims = slices.Clone(p.Claims)
			p.Claims[i].Releasing = true
		}
	}
	if put := claimingPut(o); put != nil {
		claim := state.Claim{Key: string(put.Key), Lease: lease.ID(put.Lease), Election: len(put.Value) > 0}
		if i := claimIndex(p, put); i >= 0 {
			claim.Created = p.Claims[i].Created // a repeated attempt fails although the key is the program's
		}
		p.Claims = without(p.Claims, func(x state.Claim) bool { return x.Key == claim.Key })
		if len(p.Claims) < maxClaims { // the oldest claims are at the heads of the queues
			p.Claims = append(p.Claims, claim)
		}
	}
}

// claimingPut returns the put of a transaction that creates a key with a lease only if the key does not exist, or nil.
// A plain put counts too if it attaches a key named "leader" to a lease, as the first node of a Patroni cluster does.
func claimingPut(o *api.Op) *mvcc.PutOp {
	if put := o.KVOp().Put; put != nil && put.Lease != 0 && len(put.Key) <= maxKeyLen &&
		bytes.HasSuffix(put.Key, []byte("/leader")) {
		return put
	}
	txn, ok := o.Body.(*api.Txn)
	if !ok {
		return nil
	}
	for _, op := range txn.Success {
		if put := op.Put; put != nil && put.Lease != 0 && len(put.Key) <= maxKeyLen &&
			slices.ContainsFunc(txn.Compare, func(x mvcc.Compare) bool { return requiresAbsent(&x, put.Key) }) {
			return put
		}
	}
	return nil
}

func requiresAbsent(x *mvcc.Compare, key []byte) bool {
	return (x.Target == mvcc.CompareCreate || x.Target == mvcc.CompareVersion) && x.Result == mvcc.Equal &&
		x.Number == 0 && bytes.Equal(x.Key, key)
}

func claimIndex(p *state.Program, put *mvcc.PutOp) int {
	return slices.IndexFunc(p.Claims, func(x state.Claim) bool {
		return x.Key == string(put.Key) && x.Lease == lease.ID(put.Lease)
	})
}

// releases reports whether o deletes the key of a claim or revokes its lease.
func releases(o *api.Op, claim *state.Claim) bool {
	deletes := func(op mvcc.Op) bool { return op.Delete != nil && op.Writes([]byte(claim.Key)) }
	switch body := o.Body.(type) {
	case *api.LeaseRevoke:
		return body.ID == claim.Lease
	case *api.Txn:
		return slices.ContainsFunc(body.Success, deletes)
	}
	return deletes(o.KVOp())
}

// without returns a copy of list without the elements that match.
func without[T any](list []T, match func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(list), match)
}

// noteEnd records the outcome of an operation that has just ended.
func (c *Clients) noteEnd(o *api.Op) {
	if !o.Caller.External() {
		return
	}
	p := c.Client(o.Client()).editProgram()
	p.LastSeen = c.env.Now()
	if put := claimingPut(o); put != nil {
		noteClaimResult(p, claimIndex(p, put), o)
	}
	if o.Err != "" {
		noteRejection(p, o)
		return
	}
	released := func(x state.Claim) bool { return releases(o, &x) && (o.Txn == nil || o.Txn.Succeeded) }
	if slices.ContainsFunc(p.Claims, released) {
		p.Claims = without(p.Claims, released)
	}
	switch body := o.Body.(type) {
	case *api.LeaseRevoke:
		p.Leases = without(p.Leases, func(l state.ProgramLease) bool { return l.ID == body.ID })
	case *api.LeaseGrant:
		noteLease(p, o.Lease, 0)
	case *api.LeaseKeepAlive:
		noteLease(p, o.Lease, 1)
	}
}

// noteClaimResult records the outcome of the request o for claim i, which may be -1.
func noteClaimResult(p *state.Program, i int, o *api.Op) {
	switch created := o.State == api.OpDone && (o.Txn == nil || o.Txn.Succeeded); {
	case i < 0 || p.Claims[i].Created != 0 && !created:
	case o.State == api.OpFailed:
		p.Claims = slices.Delete(slices.Clone(p.Claims), i, i+1)
	case created:
		p.Claims = slices.Clone(p.Claims)
		p.Claims[i].Created = o.Rev
	}
}

// noteLease records the response to a lease grant or a keep-alive.
func noteLease(p *state.Program, result *api.LeaseResult, renewals int) {
	if result == nil || result.TTL <= 0 {
		return
	}
	l := state.ProgramLease{ID: result.ID, TTL: result.TTL, RenewedAt: p.LastSeen, Renewals: renewals}
	same := func(x state.ProgramLease) bool { return x.ID == l.ID }
	if i := slices.IndexFunc(p.Leases, same); i >= 0 && renewals > 0 {
		l.Renewals, l.LostAt = l.Renewals+p.Leases[i].Renewals, p.Leases[i].LostAt
	}
	if p.Leases = append(without(p.Leases, same), l); len(p.Leases) > maxProgramLeases {
		if old := p.Leases[0]; old.LostAt != 0 {
			p.Claims = without(p.Claims, func(x state.Claim) bool { return x.Lease == old.ID })
		}
		p.Leases = p.Leases[1:]
	}
}

func noteRejection(p *state.Program, o *api.Op) {
	if string(o.Key()) == "health" && (o.Err == auth.ErrUserEmpty.Error() || o.Err == auth.ErrPermissionDenied.Error()) {
		return // a health check, which counts these errors as success
	}
	r := state.Rejection{
		Count: 1, Err: o.Err, Request: api.RequestName(o.Body), Key: string(o.Key()[:min(len(o.Key()), maxKeyLen)]),
		At: p.LastSeen,
	}
	if r.Err == errGone {
		r.Err = ""
	}
	if r.Err == p.Rejection.Err {
		r.Count += p.Rejection.Count
	}
	p.Rejection = r
}

// NoteRevoked records that a member has revoked leases, for the programs that still count on them. hadKeys reports
// whether any keys were deleted.
func (c *Clients) NoteRevoked(ids []lease.ID, hadKeys bool) {
	revoked := func(l state.ProgramLease) bool { return l.LostAt == 0 && slices.Contains(ids, l.ID) }
	live := func(l state.ProgramLease) bool { return l.LostAt == 0 && !revoked(l) }
	for _, cl := range c.list {
		if cl.program == nil || !slices.ContainsFunc(cl.program.Leases, revoked) {
			continue
		}
		// It is no loss if the program asked for it, or has moved its keys to another lease.
		p := cl.editProgram()
		replaced := !hadKeys && slices.ContainsFunc(p.Leases, live)
		p.Leases = without(p.Leases, func(l state.ProgramLease) bool {
			return revoked(l) && (replaced || c.asksToRevoke(cl.id, l.ID))
		})
		for i, l := range p.Leases {
			if revoked(l) {
				p.Leases[i].LostAt = c.env.Now()
			}
		}
	}
}

func (c *Clients) asksToRevoke(client int, id lease.ID) bool {
	return slices.ContainsFunc(c.Ops, func(o *api.Op) bool {
		revoke, ok := o.Body.(*api.LeaseRevoke)
		return ok && revoke.ID == id && o.Client() == client && o.State != api.OpFailed
	})
}
