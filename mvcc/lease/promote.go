package lease

import (
	"cmp"
	"slices"
)

// Limits on the expiry rate after a promotion, from etcd's lease/lessor.go.
const (
	spreadThreshold = 1000 // minimum number of leases for which expiries are spread out
	perSecond       = 750  // maximum expiries per second after spreading
)

// IsPrimary reports whether the lessor has been promoted, and so expires leases.
func (r *Lessor) IsPrimary() bool { return r.primary }

// Promote makes the lessor primary. Call it when a new leader has applied the first entry of its term. Clients could
// not renew while there was no leader, so every lease gets its remaining TTL plus an election timeout. If there are
// many leases, their expiries are spread out so that the revokes do not starve other requests.
func (r *Lessor) Promote(electionTimeout, now Time) {
	r.primary, r.view = true, nil
	if r.config.Rules.PromoteWithoutExtension {
		electionTimeout = 0
	}
	all := r.all()
	for i, l := range all {
		l = r.mutable(l)
		if r.config.Rules.PromoteToFullTTL {
			l.remaining = 0
		}
		r.refresh(l, now, electionTimeout)
		r.scheduleCheckpoint(l, now)
		all[i] = l
	}
	if len(all) >= spreadThreshold {
		r.spread(all)
	}
}

// spread postpones expiries so that at most perSecond of them fall within any second.
func (r *Lessor) spread(all []*lease) {
	slices.SortStableFunc(all, func(a, b *lease) int { return cmp.Compare(a.expiry, b.expiry) })
	for i := perSecond; i < len(all); i++ {
		if earliest := all[i-perSecond].expiry + r.config.Second; all[i].expiry < earliest {
			r.expireAt(all[i], earliest)
		}
	}
}

// Demote makes the lessor non-primary, so that its leases no longer expire. Call it when the member loses leadership.
func (r *Lessor) Demote() {
	if r.primary, r.view = false, nil; r.tracksExpiry() {
		return
	}
	for _, l := range r.all() {
		l = r.mutable(l)
		l.expiry, l.due, l.checkpoint = Forever, Forever, Forever
	}
	r.deadlines, r.checkpoints = newQueue(), newQueue()
}
