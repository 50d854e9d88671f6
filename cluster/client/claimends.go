package client

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc"
)

// sessionOver: the lease of a claim is gone, as a member says or by the client's own clock. The client holds no more
// what it held by that.
func (c *Clients) sessionOver(i int, e *event.Event) {
	o := c.Ops[i]
	c.reclaim(i, func(l *api.Contender) { l.SessionExpired = true })
	switch {
	case !o.HoldsLock():
		c.turn(i, e, config.RuleSessionEnds, event.LockSessionExpired, "")
	case c.Config.On(config.RuleSessionEnds):
		c.loseClaim(i, errOver(o), e)
	default:
		c.turn(i, e, config.RuleSessionEnds, event.LockHeldAfterExpiry, "")
	}
}

// errOver is what etcdctl says when the session of a holder is over.
func errOver(o *api.Op) string {
	if o.Kind() == opcode.ClientElect {
		return errCandidateOver
	}
	return errSessionOver
}

// failClaim ends a claim that was never granted. The client renews the lease no more, and the end of the lease deletes
// the key.
func (c *Clients) failClaim(i int, why string, e *event.Event) {
	o := c.Ops[i]
	l := c.reclaim(i, func(l *api.Contender) { l.State, l.Predecessor = api.LockFailed, "" })
	c.Update(i, func(o *api.Op) { o.State, o.Returned, o.Err = api.OpFailed, c.world.Now(), why })
	c.Client(o.Client()).Pending--
	c.cancel(l.KeepAliveOp)
	c.cancel(l.WatchOp)
	if o.Kind() == opcode.ClientObserve {
		c.turn(i, e, "", event.ElectionObserveEnded, why)
		return
	}
	c.turn(i, e, "", event.LockRejected, why)
}

// abandon deletes the key of a claim that waits in the queue, and ends the claim.
func (c *Clients) abandon(i int, why string, e *event.Event) {
	o := c.Ops[i]
	c.part(o.ID, api.StepDeleteKey, deletion(o.Contender.Key), e)
	_, i = c.Op(o.ID)
	c.failClaim(i, why, e)
}

// loseClaim ends a claim that was granted: the client knows that it holds the name no more.
func (c *Clients) loseClaim(i int, why string, e *event.Event) {
	l := c.reclaim(i, func(l *api.Contender) { l.State = api.LockLost })
	c.Update(i, func(o *api.Op) { o.Err = why })
	c.cancel(l.KeepAliveOp)
	c.turn(i, e, config.RuleSessionEnds, event.LockLost, why)
}

// Release gives a claim up: it deletes the key, which lets the next client in, and then ends the session.
func (c *Clients) Release(tag string, e *event.Event) {
	o, i := c.claim(tag)
	if o.State == api.OpPending {
		o = c.Update(i, func(o *api.Op) { o.State, o.Returned, o.Err = api.OpFailed, c.world.Now(), errGivenUp })
		c.Client(o.Client()).Pending--
	}
	c.cancel(o.Contender.WatchOp)
	l := c.reclaim(i, func(l *api.Contender) { l.State, l.Predecessor, l.WatchOp = api.LockReleasing, "", 0 })
	c.turn(i, e, "", event.LockReleasing, "")
	del := deletion(l.Key)
	if o.Kind() == opcode.ClientLock {
		e.Op = c.part(o.ID, api.StepDeleteKey, del, e)
		return
	}
	e.Op = c.part(o.ID, api.StepDeleteKey, &api.Txn{TxnRequest: *api.TxnIfOwner(l, api.TraitsOf(del).KVOp)}, e)
}

func deletion(key string) *api.Delete {
	return &api.Delete{DeleteOp: mvcc.DeleteOp{Key: []byte(key)}}
}

// deleted: the key is gone, and the session ends. If the deletion has failed, the end of the lease deletes the key.
func (c *Clients) deleted(i int, _ *api.Op, e *event.Event) {
	o := c.Ops[i]
	c.cancel(o.Contender.KeepAliveOp)
	c.part(o.ID, api.StepRevokeLease, &api.LeaseRevoke{LeaseRef: api.LeaseRef{ID: o.Contender.Lease}}, e)
}

func (c *Clients) revoked(i int, _ *api.Op, e *event.Event) {
	c.reclaim(i, func(l *api.Contender) { l.State = api.LockReleased })
	c.turn(i, e, "", event.LockReleased, "")
}

// Proclaim stores another value under the key of a leader.
func (c *Clients) Proclaim(tag string, value []byte, e *event.Event) {
	o, _ := c.claim(tag)
	put := &mvcc.PutOp{Key: []byte(o.Contender.Key), Value: value}
	if c.Config.On(config.RuleKeyHasLease) {
		put.Lease = int64(o.Contender.Lease)
	}
	txn := api.TxnIfOwner(o.Contender, mvcc.Op{Put: put})
	e.Op = c.part(o.ID, api.StepProclaim, &api.Txn{TxnRequest: *txn}, e)
}

// proclaimed: a leader whose key is gone learns that it leads no more.
func (c *Clients) proclaimed(i int, step *api.Op, e *event.Event) {
	switch {
	case step.State != api.OpDone:
	case !step.Txn.Succeeded:
		c.loseClaim(i, errNotLeader, e)
	default:
		value := string(step.KVOp().Txn.Success[0].Put.Value)
		c.reclaim(i, func(l *api.Contender) { l.Value = value })
		c.turn(i, e, "", event.ElectionProclaimed, value)
	}
}

// CheckLock refuses to give up what is no lock, or is held no more.
func (c *Clients) CheckLock(tag string) error { return c.checkRelease(tag, opcode.ClientLock) }

// CheckElection is CheckLock for an election.
func (c *Clients) CheckElection(tag string) error { return c.checkRelease(tag, opcode.ClientElect) }

func (c *Clients) checkRelease(tag string, kind opcode.Code) error {
	o, err := c.claimOf(tag, kind)
	switch {
	case err != nil:
		return err
	case o.Contender.State == api.LockGrantingLease:
		return &errdefs.CommandError{Reason: errdefs.NotEnqueued, Client: o.Client(), Text: tag}
	case o.Contender.State == api.LockReleasing || !o.Contender.Active():
		return o.NotHeldError()
	}
	return c.CheckAwake(o.Client())
}

// CheckLeads refuses to proclaim anything without being the leader.
func (c *Clients) CheckLeads(tag string) error {
	o, err := c.claimOf(tag, opcode.ClientElect)
	switch {
	case err != nil:
		return err
	case !o.HoldsLock():
		return o.NotHeldError()
	}
	return c.CheckAwake(o.Client())
}

// claimOf returns the lock with a tag, or the election, and refuses the other one.
func (c *Clients) claimOf(tag string, kind opcode.Code) (*api.Op, error) {
	o, _ := c.claim(tag)
	switch {
	case o == nil || o.Kind() == opcode.ClientObserve:
		return nil, &errdefs.CommandError{Reason: errdefs.NoSuchLock, Text: tag}
	case o.Kind() == kind:
		return o, nil
	case kind == opcode.ClientLock:
		return nil, &errdefs.CommandError{Reason: errdefs.IsElection, Text: tag}
	}
	return nil, &errdefs.CommandError{Reason: errdefs.IsLock, Text: tag}
}
