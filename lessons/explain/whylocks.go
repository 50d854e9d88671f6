package explain

import (
	"strconv"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
)

// lock lists which conditions for holding a client's lock are met.
func (q *explainer) lock() {
	if m := &q.a.Situation; q.lockConditions(m.Client, m.Value.Key) {
		q.a.Reason = LockHeld
	}
}

// renewals is the number of keep-alives that a client sends per TTL. If the leader's clock runs this many times too
// fast, the lease expires between two keep-alives.
const renewals = 3

// lease explains a lease expiry: either the lease was not renewed or the leader's clock is fast.
func (q *explainer) lease() {
	if q.a.Situation.Kind == LockExpired {
		q.lock()
	}
	e := q.event(q.a.Situation.Event)
	if e == nil {
		return
	}
	if m := q.g.Member(e.Member); m != nil && m.Clock.Rate > clock.NominalRate {
		if m.Clock.Rate >= renewals*clock.NominalRate {
			q.a.Reason, q.a.Situation.Member = FastClock, m.ID
		}
		rate := strconv.FormatFloat(float64(m.Clock.Rate)/clock.NominalRate, 'f', -1, 64)
		q.add(Fails, ClockRate, Evidence{Member: m.ID, Text: rate})
	}
}

// locks lists the lock conditions for both clients that believe they hold the lock.
func (q *explainer) locks() {
	m := &q.a.Situation
	a, b := q.lockConditions(m.Client, m.Value.Key), q.lockConditions(m.N, m.Value.Key)
	if a && b {
		q.a.Reason = LockHeldTwice
	}
}

// deadlock lists the lock that each of two clients holds and the one it waits for.
func (q *explainer) deadlock() {
	m := &q.a.Situation
	q.add(Holds, HoldsLock, Evidence{Client: m.Client, Value: m.Value})
	q.add(Fails, WaitingForLock, Evidence{Client: m.Client, Value: m.Replacement})
	q.add(Holds, HoldsLock, Evidence{Client: m.N, Value: m.Replacement})
	q.add(Fails, WaitingForLock, Evidence{Client: m.N, Value: m.Value})
}

// fenced lists the conditions of the lock that guarded a rejected write.
func (q *explainer) fenced() {
	for _, o := range q.g.View.Ops {
		if o.Client() == q.a.Situation.Client && o.Err == apierr.ErrNotOwner {
			if l := q.g.View.OpByTag(o.Body.(*api.Put).LockTag); l != nil {
				q.lockConditions(l.Client(), l.LockName())
				return
			}
		}
	}
}

// lockConditions lists the conditions for a client to hold a lock, up to the first that fails on the server, and
// reports whether all are met.
func (q *explainer) lockConditions(client int, name string) (all bool) {
	var o *api.Op
	for _, x := range q.g.View.Contenders() {
		if x.Client() == client && x.LockName() == name {
			o = x
		}
	}
	if o == nil {
		return false
	}
	facts := [...]Statement{LockPresumedHeld, LeaseAlive, KeyExists, FirstInQueue} // in the order of View.LockChecks
	all = true
	for i, c := range q.g.View.LockChecks(o) {
		mark := Holds
		if !c.Holds {
			mark, all = Fails, false
		}
		q.add(mark, facts[min(i, len(facts)-1)], Evidence{Client: client})
		if i > 0 && !c.Holds {
			break // each remaining condition depends on this one
		}
	}
	return all
}

// compacted adds the compaction revision.
func (q *explainer) compacted() {
	if lead := q.g.Leader; lead != nil && lead.Store != nil {
		q.add(Fails, CompactedTo, Evidence{N: int(lead.Store.CompactRevision)})
	}
}
