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

// claimSteps holds for each kind of step the state in which its answer counts, and what to do with it.
var claimSteps = [...]struct {
	in api.LockState
	do func(c *Clients, i int, step *api.Op, e *event.Event)
}{
	api.StepGrantLease:       {api.LockGrantingLease, (*Clients).granted},
	api.StepEnqueue:          {api.LockEnqueuing, (*Clients).queued},
	api.StepFindPredecessor:  {api.LockFindingPredecessor, (*Clients).looked},
	api.StepWatchPredecessor: {api.LockWaiting, (*Clients).waited},
	api.StepVerifyKey:        {api.LockVerifying, (*Clients).checked},
	api.StepDeleteKey:        {api.LockReleasing, (*Clients).deleted},
	api.StepRevokeLease:      {api.LockReleasing, (*Clients).revoked},
	api.StepProclaim:         {api.LockHeld, (*Clients).proclaimed},
	api.StepGetLeader:        {api.LockObserving, (*Clients).toldLeader},
	api.StepWatchLeader:      {api.LockObserving, (*Clients).followed},
}

// The errors of clients that do not get a lock, or lose it, in the words of etcd's client and of etcdctl.
const (
	errSessionExpired = "mutex: session is expired"
	errNotLeader      = "election: not leader"
	errSessionOver    = "session expired"
	errCandidateOver  = "elect: session expired"
	errGivenUp        = "context canceled"
)

// beginClaim starts a lock, an election or an observation.
func (c *Clients) beginClaim(o *api.Op, e *event.Event) {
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
		c.askWhoLeads(o.ID, e)
		return
	}
	c.part(o.ID, api.StepGrantLease, &api.LeaseGrant{TTL: ttl}, e)
}

// part sends the request of one step.
func (c *Clients) part(of api.OpID, r api.LockStep, body api.Body, e *event.Event) api.OpID {
	o, i := c.Op(of)
	by := &api.Caller{Client: o.Client(), Via: o.Caller.Via, User: o.Caller.User, Password: o.Caller.Password}
	c.reclaim(i, func(l *api.Contender) { l.Requests++ })
	return c.request(&api.Op{Request: api.Request{Caller: by, Body: body}, Parent: of, Step: r}, e.ID)
}

// stepped continues the lock or the election of which an operation was a step.
func (c *Clients) stepped(step *api.Op, e *event.Event) {
	c.askNext(step.ID, e.ID)
	o, i := c.Op(step.Parent)
	if o == nil || !o.Contender.Active() {
		return
	}
	if step.Step == api.StepKeepAlive {
		c.sessionOver(i, e)
		return
	}
	if at := &claimSteps[step.Step]; at.in == o.Contender.State {
		at.do(c, i, step, e)
	}
}

// granted: the session has its lease. Its keep-alive begins, and the key goes into the queue, unless it is there
// already; a lock asks for the owner in the same transaction.
func (c *Clients) granted(i int, step *api.Op, e *event.Event) {
	o := c.Ops[i]
	if step.State != api.OpDone {
		c.failClaim(i, step.Err, e)
		return
	}
	id := step.Lease.ID
	key := fmt.Sprintf("%s/%x", o.LockName(), int64(id))
	renewal := c.part(o.ID, api.StepKeepAlive, &api.LeaseKeepAlive{LeaseRef: api.LeaseRef{ID: id}}, e)
	put, get := &mvcc.PutOp{Key: []byte(key), Value: []byte(o.Contender.Value)}, &mvcc.RangeOp{Key: []byte(key)}
	if c.Config.On(config.RuleKeyHasLease) {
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
	_, i = c.Op(o.ID) // requests may have moved it
	c.reclaim(i, func(l *api.Contender) { l.State, l.Lease, l.Key, l.KeepAliveOp = api.LockEnqueuing, id, key, renewal })
	c.part(o.ID, api.StepEnqueue, txn, e)
}

// queueOf returns the range of the keys of all clients that want a name.
func queueOf(name string) (key, end []byte) { return []byte(name + "/"), []byte(name + "0") }

// firstOf asks for the key of the owner: the one that was created first.
func (c *Clients) firstOf(o *api.Op) *mvcc.RangeOp {
	key, end := queueOf(o.LockName())
	by := mvcc.SortByCreate
	if !c.Config.On(config.RuleLockOrder) {
		by = mvcc.SortByKey
	}
	return &mvcc.RangeOp{Key: key, End: end, Options: mvcc.RangeOptions{Target: by, Order: mvcc.SortAscend, Limit: 1}}
}

// queued: the key has its place. Its create revision is the token of the client that will hold the name by it.
func (c *Clients) queued(i int, step *api.Op, e *event.Event) {
	if step.State != api.OpDone {
		c.failClaim(i, step.Err, e)
		return
	}
	results, token := step.Txn.Results, step.Rev
	if !step.Txn.Succeeded {
		token = results[0].Range.KVs[0].CreateRevision
	}
	l := c.reclaim(i, func(l *api.Contender) { l.Token = token })
	if c.Ops[i].Kind() == opcode.ClientLock {
		if owner := results[1].Range.KVs; len(owner) == 0 || string(owner[0].Key) == l.Key {
			c.acquired(i, config.RuleLockOrder, e)
			return
		}
	}
	c.lookAhead(i, e)
}

// lookAhead asks for the key right before the client's own: only the deletion of that one can bring its turn.
func (c *Clients) lookAhead(i int, e *event.Event) {
	o := c.Ops[i]
	l := c.reclaim(i, func(l *api.Contender) { l.State = api.LockFindingPredecessor })
	key, end := queueOf(o.LockName())
	get := &api.Get{RangeOp: mvcc.RangeOp{Key: key, End: end, Options: mvcc.RangeOptions{
		Limit: 1, Target: mvcc.SortByCreate, Order: mvcc.SortDescend, MaxCreate: l.Token - 1,
	}}}
	if !c.Config.On(config.RuleLockOrder) {
		get.End, get.Options.Target, get.Options.MaxCreate = []byte(l.Key), mvcc.SortByKey, 0
	}
	if !c.Config.On(config.RuleLockPredecessor) {
		get.Options.Order = mvcc.SortAscend // the owner's
	}
	c.part(o.ID, api.StepFindPredecessor, get, e)
}

// looked: the client watches the key before its own from the revision of the answer. If there is none, it is its turn.
func (c *Clients) looked(i int, step *api.Op, e *event.Event) {
	o := c.Ops[i]
	switch {
	case step.State != api.OpDone:
		c.abandon(i, step.Err, e)
	case len(step.KVs) > 0:
		behind := string(step.KVs[0].Key)
		awaited := c.part(o.ID, api.StepWatchPredecessor, &api.Watch{Key: step.KVs[0].Key, Rev: step.Rev}, e)
		_, i = c.Op(o.ID)
		c.reclaim(i, func(l *api.Contender) { l.State, l.Predecessor, l.WatchOp = api.LockWaiting, behind, awaited })
		c.turn(i, e, config.RuleLockPredecessor, event.LockBlocked, behind)
	case o.Kind() == opcode.ClientLock && c.Config.On(config.RuleReadOwnKey):
		c.reclaim(i, func(l *api.Contender) { l.State = api.LockVerifying })
		c.part(o.ID, api.StepVerifyKey, &api.Get{RangeOp: mvcc.RangeOp{Key: []byte(o.Contender.Key)}}, e)
	default:
		c.acquired(i, config.RuleLockOrder, e)
	}
}

// waited: the key before is deleted; another one may be before it.
func (c *Clients) waited(i int, step *api.Op, e *event.Event) {
	switch {
	case step.State != api.OpPending:
		c.abandon(i, step.Err, e)
	case slices.ContainsFunc(step.Received, func(x mvcc.Event) bool { return x.Delete }):
		c.cancel(step.ID)
		c.reclaim(i, func(l *api.Contender) { l.Predecessor, l.WatchOp = "", 0 })
		c.lookAhead(i, e)
	}
}

// checked: a client that has waited long may find that its session, and the key with it, is gone.
func (c *Clients) checked(i int, step *api.Op, e *event.Event) {
	switch {
	case step.State != api.OpDone:
		c.abandon(i, step.Err, e)
	case len(step.KVs) == 0:
		c.failClaim(i, errSessionExpired, e)
		e.Lock.Rule = config.RuleReadOwnKey
	default:
		c.acquired(i, config.RuleReadOwnKey, e)
	}
}

// acquired: from now on the client believes that it holds the lock, or leads.
func (c *Clients) acquired(i int, rule string, e *event.Event) {
	l := c.reclaim(i, func(l *api.Contender) { l.State, l.Predecessor = api.LockHeld, "" })
	o := c.Update(i, func(o *api.Op) { o.State, o.Returned, o.Rev = api.OpDone, c.world.Now(), e.ClientResult().Rev })
	c.Client(o.Client()).Pending--
	c.turn(i, e, rule, event.LockAcquired, "")
	if l.SessionExpired && c.Config.On(config.RuleSessionEnds) {
		c.loseClaim(i, errOver(o), e)
	}
}
