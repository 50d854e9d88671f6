package session

import (
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/mvcc/lease"
)

// Expiry is a lease that has run out while real programs were there. A program hears of that late or never, and on the
// screen it is over in a moment.
type Expiry struct {
	lease.Lease        // with the keys that it had
	Event       uint64 // in which the first member deleted them; 0: none has yet
	At          clock.Time
}

// keptExpiries is how many are remembered.
const keptExpiries = 32

// Expiries lists the newest up to the present moment, the oldest first.
func (s *Session) Expiries() (all []Expiry) {
	for _, x := range s.outside.expiries {
		if x.Event != 0 && x.Event <= s.pos && s.timeOf(x.Event) == x.At {
			all = append(all, x)
		}
	}
	return all
}

// noteExpiries sees a leader find that leases have run out, and then the first member end them.
func (s *Session) noteExpiries(e *event.Event) {
	finds := e.Kind == event.LeaseExpire
	if len(e.Leases) == 0 || !finds && !e.Applied().LeasesExpired {
		return
	}
	o := &s.outside
	for _, id := range e.Leases {
		i := slices.IndexFunc(o.expiries, func(x Expiry) bool { return x.ID == id && x.Event == 0 })
		switch {
		case i >= 0 && !finds:
			o.expiries[i].Event, o.expiries[i].At = e.ID, e.At
		case i < 0 && finds:
			if leases := s.live.PartialView().Members[e.Member-1].Leases; leases != nil {
				l, _ := leases.TimeToLive(id, 0)
				o.expiries = append(o.expiries[max(0, len(o.expiries)+1-keptExpiries):], Expiry{Lease: l})
			}
		}
	}
}
