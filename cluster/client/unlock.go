package client

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc"
)

// sessionExpired handles the expiry of a contender's lease, as reported by a member or inferred from the client's own
// clock. If the contender holds the lock, it gives the lock up.
func (c *Clients) sessionExpired(i int, e *event.Event) {
	o := c.Ops[i]
	c.updateContender(i, func(l *api.Contender) { l.SessionExpired = true })
	switch {
	case !o.HoldsLock():
		c.recordTransition(i, e, config.RuleSessionExpiry, event.LockSessionExpired, "")
	case c.Config.On(config.RuleSessionExpiry):
		c.loseLock(i, sessionError(o), e)
	default:
		c.recordTransition(i, e, config.RuleSessionExpiry, event.LockHeldAfterExpiry, "")
	}
}

// sessionError returns the error that etcdctl prints when a holder's session expires.
func sessionError(o *api.Op) string {
	if o.Kind() == opcode.ClientElect {
		return errCandidateOver
	}
	return errSessionOver
}

// failContender ends a contender that never acquired the lock. The client stops renewing the lease, whose expiry
// deletes the key.
func (c *Clients) failContender(i int, reason string, e *event.Event) {
	o := c.Ops[i]
	l := c.updateContender(i, func(l *api.Contender) { l.State, l.Predecessor = api.LockFailed, "" })
	c.Update(i, func(o *api.Op) { o.State, o.ReturnTime, o.Err = api.OpFailed, c.env.Now(), reason })
	c.Client(o.Client()).Pending--
	c.cancel(l.KeepAliveOp)
	c.cancel(l.WatchOp)
	if o.Kind() == opcode.ClientObserve {
		c.recordTransition(i, e, "", event.ElectionObserveEnded, reason)
		return
	}
	c.recordTransition(i, e, "", event.LockRejected, reason)
}

// abandon deletes the key of a waiting contender and ends it.
func (c *Clients) abandon(i int, reason string, e *event.Event) {
	o := c.Ops[i]
	c.sendStep(o.ID, api.StepDeleteKey, deletion(o.Contender.Key), e)
	_, i = c.Op(o.ID)
	c.failContender(i, reason, e)
}

// loseLock ends the operation of a lock holder or election leader whose client has learned that it lost that status.
func (c *Clients) loseLock(i int, reason string, e *event.Event) {
	l := c.updateContender(i, func(l *api.Contender) { l.State = api.LockLost })
	c.Update(i, func(o *api.Op) { o.Err = reason })
	c.cancel(l.KeepAliveOp)
	c.recordTransition(i, e, config.RuleSessionExpiry, event.LockLost, reason)
}

// Release unlocks or resigns: it deletes the contender's key, which unblocks the next contender, and then revokes the
// lease.
func (c *Clients) Release(tag string, e *event.Event) {
	o, i := c.contender(tag)
	if o.State == api.OpPending {
		o = c.Update(i, func(o *api.Op) { o.State, o.ReturnTime, o.Err = api.OpFailed, c.env.Now(), errGivenUp })
		c.Client(o.Client()).Pending--
	}
	c.cancel(o.Contender.WatchOp)
	l := c.updateContender(i, func(l *api.Contender) { l.State, l.Predecessor, l.WatchOp = api.LockReleasing, "", 0 })
	c.recordTransition(i, e, "", event.LockReleasing, "")
	del := deletion(l.Key)
	if o.Kind() == opcode.ClientLock {
		e.Op = c.sendStep(o.ID, api.StepDeleteKey, del, e)
		return
	}
	e.Op = c.sendStep(o.ID, api.StepDeleteKey, &api.Txn{TxnRequest: *api.TxnIfOwner(l, api.TraitsOf(del).KVOp)}, e)
}

func deletion(key string) *api.Delete {
	return &api.Delete{DeleteOp: mvcc.DeleteOp{Key: []byte(key)}}
}

// onDeleted handles the response to deleting a contender's key by revoking the contender's lease. If the deletion
// failed, the revocation removes the key.
func (c *Clients) onDeleted(i int, _ *api.Op, e *event.Event) {
	o := c.Ops[i]
	c.cancel(o.Contender.KeepAliveOp)
	c.sendStep(o.ID, api.StepRevokeLease, &api.LeaseRevoke{LeaseRef: api.LeaseRef{ID: o.Contender.Lease}}, e)
}

func (c *Clients) onRevoked(i int, _ *api.Op, e *event.Event) {
	c.updateContender(i, func(l *api.Contender) { l.State = api.LockReleased })
	c.recordTransition(i, e, "", event.LockReleased, "")
}

// Proclaim updates the value of an election's leader, like concurrency.Election.Proclaim.
func (c *Clients) Proclaim(tag string, value []byte, e *event.Event) {
	o, _ := c.contender(tag)
	put := &mvcc.PutOp{Key: []byte(o.Contender.Key), Value: value}
	if c.Config.On(config.RuleSessionKeyLease) {
		put.Lease = int64(o.Contender.Lease)
	}
	txn := api.TxnIfOwner(o.Contender, mvcc.Op{Put: put})
	e.Op = c.sendStep(o.ID, api.StepProclaim, &api.Txn{TxnRequest: *txn}, e)
}

// onProclaimed handles the response to Proclaim. A leader whose key is gone learns here that it lost leadership.
func (c *Clients) onProclaimed(i int, step *api.Op, e *event.Event) {
	switch {
	case step.State != api.OpDone:
	case !step.Txn.Succeeded:
		c.loseLock(i, errNotLeader, e)
	default:
		value := string(step.KVOp().Txn.Success[0].Put.Value)
		c.updateContender(i, func(l *api.Contender) { l.Value = value })
		c.recordTransition(i, e, "", event.ElectionProclaimed, value)
	}
}

// CheckLock returns an error unless tag names a lock that can be released.
func (c *Clients) CheckLock(tag string) error { return c.checkRelease(tag, opcode.ClientLock) }

// CheckElection returns an error unless tag names a campaign that can be resigned.
func (c *Clients) CheckElection(tag string) error { return c.checkRelease(tag, opcode.ClientElect) }

func (c *Clients) checkRelease(tag string, kind opcode.Code) error {
	o, err := c.contenderOf(tag, kind)
	switch {
	case err != nil:
		return err
	case o.Contender.State == api.LockGrantingLease:
		return &errdefs.CommandError{Reason: errdefs.NotEnqueued, Client: o.Client(), Text: tag}
	case o.Contender.State == api.LockReleasing || !o.Contender.Active():
		return o.NotHeldError()
	}
	return c.CheckNotPaused(o.Client())
}

// CheckIsLeader returns an error unless the campaign named by tag holds leadership and its client is not paused.
func (c *Clients) CheckIsLeader(tag string) error {
	o, err := c.contenderOf(tag, opcode.ClientElect)
	switch {
	case err != nil:
		return err
	case !o.HoldsLock():
		return o.NotHeldError()
	}
	return c.CheckNotPaused(o.Client())
}

// contenderOf returns the contender with the given tag, or an error if there is none or it is of another kind.
func (c *Clients) contenderOf(tag string, kind opcode.Code) (*api.Op, error) {
	o, _ := c.contender(tag)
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
