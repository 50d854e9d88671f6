package state

import (
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc"
	"etcdscope/mvcc/lease"
)

// Contenders returns the lock, election and observer operations, oldest first.
func (v *View) Contenders() (ops []*api.Op) {
	for _, o := range v.Ops {
		if o.Contender != nil {
			ops = append(ops, o)
		}
	}
	return ops
}

// Predecessor returns the operation whose key o is waiting for, or nil.
func (v *View) Predecessor(o *api.Op) *api.Op {
	if o.Contender == nil || o.Contender.Predecessor == "" {
		return nil
	}
	for _, other := range v.Ops {
		if other.Contender != nil && other.Contender.Key == o.Contender.Predecessor {
			return other
		}
	}
	return nil
}

// LockCondition is a condition for a client to hold a lock or lead an election.
type LockCondition uint8

// The conditions, in the order in which they are checked. Their names are catalog keys in package i18n.
const (
	CondPresumedHeld LockCondition = iota + 1 // the client believes that it holds the lock
	CondHasLease                              // its session has been granted a lease
	CondLeaseAlive                            // the lease has not expired
	CondEnqueued                              // its key has been created
	CondKeyExists                             // the key still exists with the same create revision
	// CondFirstInQueue holds if no older key is in the queue. Otherwise the LockCheck describes the oldest key.
	CondFirstInQueue
	NumLockConditions // one more than the highest condition
)

// LockCheck is the result of checking one LockCondition, with the values involved.
type LockCheck struct {
	Condition LockCondition
	Holds     bool
	Client    int // client that owns Key, or 0 if unknown
	Paused    bool
	Lease     lease.ID
	Remaining int64 // seconds left of the lease's TTL; both are 0 if there is no lease
	TTL       int64
	Key       string
	Token     int64
}

// LockChecks checks, against the leader's store, whether the contender o really holds its lock or leads its election.
// It returns one result per LockCondition, starting with the client's own belief, and omits conditions whose
// prerequisite does not hold. It returns nil if o is not a contender or there is no leader.
func (v *View) LockChecks(o *api.Op) (list []LockCheck) {
	lead := v.Leader()
	if o.Contender == nil || o.Kind() == opcode.ClientObserve || lead == nil || lead.Store == nil {
		return nil
	}
	l := o.Contender
	all := LockCheck{
		Client: o.Client(), Paused: v.paused(o.Client()), Lease: l.Lease, Key: l.Key, Token: l.Token,
	}
	add := func(what LockCondition, holds bool) {
		all.Condition, all.Holds = what, holds
		list = append(list, all)
	}
	add(CondPresumedHeld, o.HoldsLock())
	if l.Lease == 0 {
		add(CondHasLease, false)
		return list
	}
	alive := false
	all.Remaining, all.TTL, alive = lead.LeaseTTL(v, l.Lease)
	add(CondLeaseAlive, alive)
	if l.Token == 0 {
		add(CondEnqueued, false)
		return list
	}
	if add(CondKeyExists, lead.hasKey(l)); !lead.hasKey(l) {
		return list
	}
	if first := v.queueHead(o, lead); first != nil {
		return append(list, *first)
	}
	add(CondFirstInQueue, true)
	return list
}

// hasKey reports whether the contender's key exists and has not been recreated.
func (m *MemberView) hasKey(l *api.Contender) bool {
	kv, ok := m.Store.Get(l.Key, 0)
	return ok && kv.CreateRevision == l.Token
}

// LeaseTTL returns the remaining and granted TTL of a lease in seconds, and whether the member has the lease.
func (m *MemberView) LeaseTTL(v *View, id lease.ID) (left, ttl int64, alive bool) {
	for _, x := range m.LeaseList(v.At) {
		if x.ID == id {
			return int64(x.Remaining), int64(x.TTL), true
		}
	}
	return 0, 0, false
}

func (v *View) paused(client int) bool {
	for _, cl := range v.Clients {
		if cl.ID == client {
			return cl.Paused
		}
	}
	return false
}

// queueHead describes the oldest key in the queue of o's lock or election. It returns nil unless that key is older than
// o's own key.
func (v *View) queueHead(o *api.Op, lead *MemberView) *LockCheck {
	var first mvcc.KeyValue
	for _, h := range lead.Store.Keys(lead.Store.Len()) {
		kv, ok := lead.Store.Get(h.Key, 0)
		before := kv.CreateRevision < o.Contender.Token && (first.Key == nil || kv.CreateRevision < first.CreateRevision)
		if ok && before && strings.HasPrefix(h.Key, o.LockName()+"/") {
			first = kv
		}
	}
	if first.Key == nil {
		return nil
	}
	out := &LockCheck{Condition: CondFirstInQueue, Key: string(first.Key), Token: first.CreateRevision}
	for _, other := range v.Contenders() {
		if other.Contender.Key == out.Key && other.Kind() != opcode.ClientObserve {
			out.Client, out.Paused, out.Lease = other.Client(), v.paused(other.Client()), other.Contender.Lease
			out.Remaining, out.TTL, _ = lead.LeaseTTL(v, out.Lease)
			break
		}
	}
	return out
}
