package state

import (
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc"
	"etcdscope/mvcc/lease"
)

// Contenders lists the locks, elections and observations of this moment, oldest first.
func (v *View) Contenders() (ops []*api.Op) {
	for _, o := range v.Ops {
		if o.Contender != nil {
			ops = append(ops, o)
		}
	}
	return ops
}

// Predecessor returns the operation whose key o waits for, or nil.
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

// LockCondition says what must be so for a client to hold a lock or to lead an election.
type LockCondition uint8

// The conditions. Package i18n says them in words.
const (
	CondClientBelieves LockCondition = iota + 1 // the client believes that it holds it, which proves nothing
	CondHasLease                                // its session has a lease
	CondLeaseAlive                              // that lease lives
	CondEnqueued                                // its key has a place in the queue
	CondKeyExists                               // the key is there, with its token
	CondFirstInQueue                            // no key was created before it; else Key, Token, Client, lease: the first's
	NumLockConditions                           // how many there are, with none
)

// LockCheck is one of the conditions that must all hold, with what belongs to it.
type LockCheck struct {
	Condition LockCondition
	Holds     bool
	Client    int // the key's client; 0: not known
	Paused    bool
	Lease     lease.ID
	Remaining int64 // seconds that are left of the lease's TTL; of both, 0 where there is no lease
	TTL       int64
	Key       string
	Token     int64
}

// LockChecks lists what must be true for a client to hold a lock or to lead an election, as the store of the cluster's
// leader has it: a session that lives, a key in the queue, and no key before it. What the client believes comes first,
// because it proves nothing.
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
	add(CondClientBelieves, o.HoldsLock())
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

// hasKey says whether the key of a claim is there, and not another one under its name.
func (m *MemberView) hasKey(l *api.Contender) bool {
	kv, ok := m.Store.Get(l.Key, 0)
	return ok && kv.CreateRevision == l.Token
}

// LeaseTTL says whether a lease lives, and how many seconds are left of it, of how many.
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

// queueHead is the first key of the queue if it is before the one of a claim, or nil.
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
