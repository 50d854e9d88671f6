package client

import (
	"fmt"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc"
)

// lockSteps maps each step of the lock protocol to the contender state in which the step's response is expected, and to
// the function that handles the response.
var lockSteps = [...]struct {
	in api.LockState
	do func(c *Clients, i int, step *api.Op, e *event.Event)
}{
	api.StepGrantLease:       {api.LockGrantingLease, (*Clients).onGranted},
	api.StepEnqueue:          {api.LockEnqueuing, (*Clients).onEnqueued},
	api.StepFindPredecessor:  {api.LockFindingPredecessor, (*Clients).onPredecessorFound},
	api.StepWatchPredecessor: {api.LockWaiting, (*Clients).onPredecessorEvent},
	api.StepVerifyKey:        {api.LockVerifying, (*Clients).onVerified},
	api.StepDeleteKey:        {api.LockReleasing, (*Clients).onDeleted},
	api.StepRevokeLease:      {api.LockReleasing, (*Clients).onRevoked},
	api.StepProclaim:         {api.LockHeld, (*Clients).onProclaimed},
	api.StepGetLeader:        {api.LockObserving, (*Clients).onLeaderRead},
	api.StepWatchLeader:      {api.LockObserving, (*Clients).onLeaderEvent},
}

// Lock and election errors, with the messages of clientv3 and etcdctl.
const (
	errSessionExpired = "mutex: session is expired"
	errNotLeader      = "election: not leader"
	errSessionOver    = "session expired"
	errCandidateOver  = "elect: session expired"
	errGivenUp        = "context canceled"
)

// startContender starts a lock, election or observe operation.
func (c *Clients) startContender(o *api.Op, e *event.Event) {
	o.Contender = &api.Contender{State: api.LockGrantingLease}
	ttl := int64(0)
	switch b := o.Body.(type) {
	case *api.Lock:
		ttl = b.TTL
	case *api.Elect:
		ttl, o.Contender.Value = b.TTL, string(b.Value)
	}
	cl := c.Client(o.Client())
	cl.endpoint = c.choose(cl, o.Caller.Via)
	c.register(o, cl)
	e.Op = o.ID
	if o.Kind() == opcode.ClientObserve {
		c.getLeader(o.ID, e)
		return
	}
	c.sendStep(o.ID, api.StepGrantLease, &api.LeaseGrant{TTL: ttl}, e)
}

// sendStep sends the request for one step of a lock, election or observe operation.
func (c *Clients) sendStep(of api.OpID, r api.LockStep, body api.Body, e *event.Event) api.OpID {
	o, i := c.Op(of)
	by := &api.Caller{
		Client: o.Client(), Via: o.Caller.Via, User: o.Caller.User, Password: o.Caller.Password,
		Generated: o.Caller.Generated,
	}
	c.updateContender(i, func(l *api.Contender) { l.Requests++ })
	return c.request(&api.Op{Request: api.Request{Caller: by, Body: body}, Parent: of, Step: r}, e.ID)
}

// stepDone is called when an operation ends or receives watch events. It starts any operation that was queued behind
// that one. If the operation is a step of a lock or election, stepDone also advances the lock protocol.
func (c *Clients) stepDone(step *api.Op, e *event.Event) {
	c.sendNext(step.ID, e.ID)
	o, i := c.Op(step.Parent)
	if o == nil || !o.Contender.Active() {
		return
	}
	if step.Step == api.StepKeepAlive {
		c.sessionExpired(i, e)
		return
	}
	if at := &lockSteps[step.Step]; at.in == o.Contender.State {
		at.do(c, i, step, e)
	}
}

// onGranted handles the grant of a contender's lease: it starts the keep-alive and creates the contender's key unless
// the key exists. For a lock, the same transaction also reads the current holder.
func (c *Clients) onGranted(i int, step *api.Op, e *event.Event) {
	o := c.Ops[i]
	if step.State != api.OpDone {
		c.failContender(i, step.Err, e)
		return
	}
	id := step.Lease.ID
	key := fmt.Sprintf("%s/%x", o.LockName(), int64(id))
	renewal := c.sendStep(o.ID, api.StepKeepAlive, &api.LeaseKeepAlive{LeaseRef: api.LeaseRef{ID: id}}, e)
	put, get := &mvcc.PutOp{Key: []byte(key), Value: []byte(o.Contender.Value)}, &mvcc.RangeOp{Key: []byte(key)}
	if c.Config.On(config.RuleSessionKeyLease) {
		put.Lease = int64(id)
	}
	txn := &api.Txn{TxnRequest: mvcc.TxnRequest{
		Compare: []mvcc.Compare{{Key: []byte(key), Target: mvcc.CompareCreate, Result: mvcc.Equal}},
		Success: []mvcc.Op{{Put: put}}, Failure: []mvcc.Op{{Range: get}},
	}}
	if o.Kind() == opcode.ClientLock {
		owner := mvcc.Op{Range: c.firstOf(o)}
		txn.Success, txn.Failure = append(txn.Success, owner), append(txn.Failure, owner)
	}
	_, i = c.Op(o.ID) // sending may have changed the index
	c.updateContender(i, func(l *api.Contender) {
		l.State, l.Lease, l.Key, l.KeepAliveOp = api.LockEnqueuing, id, key, renewal
	})
	c.sendStep(o.ID, api.StepEnqueue, txn, e)
}

// queueOf returns the key range of all contenders for name.
func queueOf(name string) (key, end []byte) { return []byte(name + "/"), []byte(name + "0") }

// firstOf returns a range request for the key with the lowest create revision, which belongs to the lock holder or
// election leader.
func (c *Clients) firstOf(o *api.Op) *mvcc.RangeOp {
	key, end := queueOf(o.LockName())
	by := mvcc.SortByCreate
	if !c.Config.On(config.RuleLockOrder) {
		by = mvcc.SortByKey
	}
	return &mvcc.RangeOp{Key: key, End: end, Options: mvcc.RangeOptions{Target: by, Order: mvcc.SortAscend, Limit: 1}}
}

// onEnqueued handles the creation of the contender's key. Its create revision is the fencing token.
func (c *Clients) onEnqueued(i int, step *api.Op, e *event.Event) {
	if step.State != api.OpDone {
		c.failContender(i, step.Err, e)
		return
	}
	results, token := step.Txn.Results, step.Rev
	if !step.Txn.Succeeded {
		token = results[0].Range.KVs[0].CreateRevision
	}
	l := c.updateContender(i, func(l *api.Contender) { l.Token = token })
	if c.Ops[i].Kind() == opcode.ClientLock {
		if owner := results[1].Range.KVs; len(owner) == 0 || string(owner[0].Key) == l.Key {
			c.acquired(i, config.RuleLockOrder, e)
			return
		}
	}
	c.findPredecessor(i, e)
}

// findPredecessor reads the key that was created just before the contender's own. A contender waits only for that key,
// not for all older ones.
func (c *Clients) findPredecessor(i int, e *event.Event) {
	o := c.Ops[i]
	l := c.updateContender(i, func(l *api.Contender) { l.State = api.LockFindingPredecessor })
	key, end := queueOf(o.LockName())
	get := &api.Get{RangeOp: mvcc.RangeOp{Key: key, End: end, Options: mvcc.RangeOptions{
		Limit: 1, Target: mvcc.SortByCreate, Order: mvcc.SortDescend, MaxCreate: l.Token - 1,
	}}}
	if !c.Config.On(config.RuleLockOrder) {
		get.End, get.Options.Target, get.Options.MaxCreate = []byte(l.Key), mvcc.SortByKey, 0
	}
	if !c.Config.On(config.RuleLockPredecessor) {
		get.Options.Order = mvcc.SortAscend // watch the owner instead
	}
	c.sendStep(o.ID, api.StepFindPredecessor, get, e)
}

// onPredecessorFound watches the predecessor's key from the revision of the response. If there is no predecessor, the
// contender has reached the front of the queue.
func (c *Clients) onPredecessorFound(i int, step *api.Op, e *event.Event) {
	o := c.Ops[i]
	switch {
	case step.State != api.OpDone:
		c.abandon(i, step.Err, e)
	case len(step.KVs) > 0:
		predecessor := string(step.KVs[0].Key)
		awaited := c.sendStep(o.ID, api.StepWatchPredecessor, &api.Watch{Key: step.KVs[0].Key, Rev: step.Rev}, e)
		_, i = c.Op(o.ID)
		c.updateContender(i, func(l *api.Contender) {
			l.State, l.Predecessor, l.WatchOp = api.LockWaiting, predecessor, awaited
		})
		c.recordTransition(i, e, config.RuleLockPredecessor, event.LockBlocked, predecessor)
	case o.Kind() == opcode.ClientLock && c.Config.On(config.RuleLockVerifyKey):
		c.updateContender(i, func(l *api.Contender) { l.State = api.LockVerifying })
		c.sendStep(o.ID, api.StepVerifyKey, &api.Get{RangeOp: mvcc.RangeOp{Key: []byte(o.Contender.Key)}}, e)
	default:
		c.acquired(i, config.RuleLockOrder, e)
	}
}

// onPredecessorEvent looks for another predecessor once the watched key is deleted.
func (c *Clients) onPredecessorEvent(i int, step *api.Op, e *event.Event) {
	switch {
	case step.State != api.OpPending:
		c.abandon(i, step.Err, e)
	case slices.ContainsFunc(step.Received, func(x mvcc.Event) bool { return x.Delete }):
		c.cancel(step.ID)
		c.updateContender(i, func(l *api.Contender) { l.Predecessor, l.WatchOp = "", 0 })
		c.findPredecessor(i, e)
	}
}

// onVerified handles the final read of the contender's own key, which is gone if the session expired during the wait.
func (c *Clients) onVerified(i int, step *api.Op, e *event.Event) {
	switch {
	case step.State != api.OpDone:
		c.abandon(i, step.Err, e)
	case len(step.KVs) == 0:
		c.failContender(i, errSessionExpired, e)
		e.Lock.Rule = config.RuleLockVerifyKey
	default:
		c.acquired(i, config.RuleLockVerifyKey, e)
	}
}

// acquired records that the client now believes it holds the lock or has won the election.
func (c *Clients) acquired(i int, rule string, e *event.Event) {
	l := c.updateContender(i, func(l *api.Contender) { l.State, l.Predecessor = api.LockHeld, "" })
	o := c.Update(i, func(o *api.Op) { o.State, o.ReturnTime, o.Rev = api.OpDone, c.env.Now(), e.ClientResult().Rev })
	c.Client(o.Client()).Pending--
	c.recordTransition(i, e, rule, event.LockAcquired, "")
	if l.SessionExpired && c.Config.On(config.RuleSessionExpiry) {
		c.loseLock(i, sessionError(o), e)
	}
}
