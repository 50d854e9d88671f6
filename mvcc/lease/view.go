package lease

import (
	"cmp"
	"slices"

	"github.com/google/btree"
)

// Lease describes one lease, for views and responses.
type Lease struct {
	ID         ID
	TTL        int64    // granted TTL, in seconds
	Checkpoint int64    // seconds left at the last checkpoint, or 0 if there is none
	Remaining  int64    // whole seconds left, at least 0; equal to TTL on a non-primary lessor
	Expiry     Time     // Forever on a non-primary lessor
	Keys       []string // sorted
}

// View is an immutable snapshot of a Lessor.
type View struct {
	Primary bool
	Len     int

	second Time
	leases *btree.BTreeG[*lease] // immutable
	keys   *btree.BTreeG[attachment]
}

// View returns an immutable snapshot of the lessor in constant time.
func (r *Lessor) View() *View {
	if r.view == nil {
		r.owner = new(cowToken)
		r.view = &View{
			Primary: r.primary, Len: r.leases.Len(), second: r.config.Second,
			leases: r.leases.Clone(), keys: r.keys.Clone(),
		}
	}
	return r.view
}

// TimeToLive describes a lease and reports whether it exists.
func (v *View) TimeToLive(id ID, now Time) (Lease, bool) {
	l, ok := v.leases.Get(&lease{id: id})
	if !ok {
		return Lease{}, false
	}
	return v.describe(l, now), true
}

// Leases returns all leases sorted by expiry, as in etcd, and then by ID.
func (v *View) Leases(now Time) []Lease {
	all := make([]Lease, 0, v.Len)
	v.leases.Ascend(func(l *lease) bool {
		all = append(all, v.describe(l, now))
		return true
	})
	slices.SortStableFunc(all, func(a, b Lease) int { return cmp.Compare(a.Expiry, b.Expiry) })
	return all
}

func (v *View) describe(l *lease, now Time) Lease {
	d := Lease{ID: l.id, TTL: l.ttl, Checkpoint: l.remaining, Remaining: l.ttl, Expiry: l.expiry}
	if l.expiry != Forever {
		d.Remaining = max(0, int64((l.expiry-now)/v.second))
	}
	v.keys.AscendGreaterOrEqual(attachment{id: l.id}, func(a attachment) bool {
		if a.id == l.id {
			d.Keys = append(d.Keys, a.key)
		}
		return a.id == l.id
	})
	return d
}

// TimeToLive is shorthand for r.View().TimeToLive.
func (r *Lessor) TimeToLive(id ID, now Time) (Lease, bool) { return r.View().TimeToLive(id, now) }

// Leases is shorthand for r.View().Leases.
func (r *Lessor) Leases(now Time) []Lease { return r.View().Leases(now) }
