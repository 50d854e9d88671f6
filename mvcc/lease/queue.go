package lease

import "github.com/google/btree"

// queueItem is a deadline of a lease.
type queueItem struct {
	at Time
	id ID
}

// queue is a priority queue of leases, ordered by a deadline. It is updated lazily: a postponed or revoked lease keeps
// its old item until Lessor.first reaches it. Renewals and revokes therefore do not touch the tree.
type queue struct{ tree *btree.BTreeG[queueItem] }

func newQueue() queue {
	return queue{btree.NewG(degree, func(a, b queueItem) bool { return a.at < b.at || a.at == b.at && a.id < b.id })}
}

func (q queue) clone() queue { return queue{q.tree.Clone()} }

// move sets the deadline *time of l to at. Forever means no deadline.
func (q queue) move(l *lease, time *Time, at Time) {
	if at < *time {
		q.tree.ReplaceOrInsert(queueItem{at, l.id})
	}
	*time = at
}

// postpone moves l, which must be at the head of the queue, to a later time.
func (q queue) postpone(l *lease, time *Time, at Time) {
	q.tree.DeleteMin()
	*time = Forever
	q.move(l, time, at)
}

// first returns the lease with the earliest deadline, and that deadline. It returns nil if q is empty.
func (r *Lessor) first(q queue, time func(*lease) Time) (*lease, Time) {
	for {
		m, ok := q.tree.Min()
		if !ok {
			return nil, Forever
		}
		l, at := r.find(m.id), Forever
		if l != nil {
			at = time(l)
		}
		if at == m.at {
			return l, at
		}
		q.tree.DeleteMin()
		if at != Forever {
			q.tree.ReplaceOrInsert(queueItem{at, m.id})
		}
	}
}

func (l *lease) dueAt() Time        { return l.due }
func (l *lease) checkpointAt() Time { return l.checkpoint }
