package session

import (
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/mvcc/lease"
)

// Expiry records a lease that expired while external clients were being served. It is kept for display, because a
// client may learn of the expiry late or never.
type Expiry struct {
	lease.Lease        // the lease and its attached keys
	Event       uint64 // event in which a member first revoked it, or 0
	At          clock.Time
}

// keptExpiries is the maximum number of expiries retained.
const keptExpiries = 32

// Expiries returns the most recent lease expiries up to the current position, oldest first.
func (s *Session) Expiries() (all []Expiry) {
	for _, x := range s.external.expiries {
		if x.Event != 0 && x.Event <= s.pos && s.timeOf(x.Event) == x.At {
			all = append(all, x)
		}
	}
	return all
}

// noteExpiries updates the list of lease expiries from an event. An expiry is added when the leader detects it, and
// completed when the first member revokes the lease.
func (s *Session) noteExpiries(e *event.Event) {
	finds := e.Kind == event.LeaseExpire
	if len(e.Leases) == 0 || !finds && !e.Applied().LeasesExpired {
		return
	}
	o := &s.external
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
