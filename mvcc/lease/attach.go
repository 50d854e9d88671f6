package lease

import (
	"cmp"
	"slices"
)

// Detach detaches a key from its lease, if it has one.
func (r *Lessor) Detach(key string) {
	a, ok := r.owners.Delete(attachment{key: key})
	if ok {
		r.keys.Delete(a)
		r.view = nil
	}
}

// Assign attaches key to lease id, replacing any previous attachment. If id is 0 or does not exist, the key is left
// without a lease. Call it after every put, and with id 0 after every delete.
func (r *Lessor) Assign(key string, id ID) {
	if old := r.GetLease(key); old == id {
		return
	}
	r.Detach(key)
	if id != 0 && r.Exists(id) {
		r.owners.ReplaceOrInsert(attachment{key, id})
		r.keys.ReplaceOrInsert(attachment{key, id})
		r.view = nil
	}
}

// GetLease returns the lease that key is attached to, or 0.
func (r *Lessor) GetLease(key string) ID {
	a, _ := r.owners.Get(attachment{key: key})
	return a.id
}

// Keys returns the sorted keys attached to a lease.
func (r *Lessor) Keys(id ID) (keys []string) {
	r.keys.AscendGreaterOrEqual(attachment{id: id}, func(a attachment) bool {
		if a.id == id {
			keys = append(keys, a.key)
		}
		return a.id == id
	})
	return keys
}

// shuffle sorts keys in an order that differs between members, to simulate map iteration order.
func shuffle(keys []string, member uint64) {
	slices.SortStableFunc(keys, func(a, b string) int {
		return cmp.Compare(digest(member).text(a), digest(member).text(b))
	})
}
