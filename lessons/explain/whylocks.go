package explain

import (
	"strconv"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
)

// lock shows what holds and what is missing for the lock of a client.
func (q *answerer) lock() {
	if m := &q.a.Situation; q.claims(m.Client, m.Value.Key) {
		q.a.Reason = LockHeld
	}
}

// renewals is how often a client renews a lease in its time. A clock that runs so much too fast ends it before.
const renewals = 3

// lease shows why a lease has ended: it was not renewed, or the clock of the leader ended it all the same.
func (q *answerer) lease() {
	if q.a.Situation.Kind == LockExpired {
		q.lock()
	}
	e := q.event(q.a.Situation.Event)
	if e == nil {
		return
	}
	if m := q.g.Member(e.Member); m != nil && m.Clock.Rate > clock.NominalRate {
		if m.Clock.Rate >= renewals*clock.NominalRate {
			q.a.Reason, q.a.Situation.Who = FastClock, m.ID
		}
		rate := strconv.FormatFloat(float64(m.Clock.Rate)/clock.NominalRate, 'f', -1, 64)
		q.add(Fails, ClockRate, Evidence{Who: m.ID, Text: rate})
	}
}

// locks shows the same for each of two clients that believe that they have the lock.
func (q *answerer) locks() {
	m := &q.a.Situation
	a, b := q.claims(m.Client, m.Value.Key), q.claims(m.N, m.Value.Key)
	if a && b {
		q.a.Reason = BothHold
	}
}

// deadlock shows what each of two clients has, and what it waits for.
func (q *answerer) deadlock() {
	m := &q.a.Situation
	q.add(Holds, HoldsLock, Evidence{Client: m.Client, Value: m.Value})
	q.add(Fails, WantsLock, Evidence{Client: m.Client, Value: m.Instead})
	q.add(Holds, HoldsLock, Evidence{Client: m.N, Value: m.Instead})
	q.add(Fails, WantsLock, Evidence{Client: m.N, Value: m.Value})
}

// fenced shows the same for the lock under which a client wrote.
func (q *answerer) fenced() {
	for _, o := range q.g.View.Ops {
		if o.Client() == q.a.Situation.Client && o.Err == apierr.ErrNotOwner {
			if l := q.g.View.OpByTag(o.Body.(*api.Put).LockTag); l != nil {
				q.claims(l.Client(), l.LockName())
				return
			}
		}
	}
}

// claims shows what a lock of a client needs, up to what is missing, and says whether all of it is there.
func (q *answerer) claims(client int, name string) (all bool) {
	var o *api.Op
	for _, x := range q.g.View.Contenders() {
		if x.Client() == client && x.LockName() == name {
			o = x
		}
	}
	if o == nil {
		return false
	}
	facts := [...]Statement{AssumesLock, LeaseAlive, KeyExists, FirstInLine} // in the order of WhyNotHeld
	all = true
	for i, c := range q.g.View.LockChecks(o) {
		mark := Holds
		if !c.Holds {
			mark, all = Fails, false
		}
		q.add(mark, facts[min(i, len(facts)-1)], Evidence{Client: client})
		if i > 0 && !c.Holds {
			break // without a lease there is no key, and without a key no place in the line
		}
	}
	return all
}

// compacted shows how far the history is deleted.
func (q *answerer) compacted() {
	if lead := q.g.Lead; lead != nil && lead.Store != nil {
		q.add(Fails, CompactedTo, Evidence{N: int(lead.Store.CompactRevision)})
	}
}
