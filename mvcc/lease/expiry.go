package lease

// Parameters of the revoke loop, from etcd's lease/lessor.go.
const (
	RevokeBatch  = 500 // maximum number of leases revoked per round
	retrySeconds = 3   // delay before a revoke is proposed again
)

// tracksExpiry reports whether leases expire on this member. Normally they do so only on the leader.
func (r *Lessor) tracksExpiry() bool { return r.primary || r.config.Rules.FollowersExpire }

// refresh sets the expiry of l to now plus its remaining TTL plus extend.
func (r *Lessor) refresh(l *lease, now, extend Time) { r.expireAt(l, now+extend+r.seconds(l.left())) }

func (r *Lessor) expireAt(l *lease, at Time) {
	l.expiry = at
	r.deadlines.move(l, &l.due, at)
}

// Renew resets a lease to its full TTL and returns that TTL in seconds. clear reports whether the caller must propose a
// checkpoint of 0, because other members still hold a shorter remaining TTL.
//
// Errors are ErrNotPrimary, ErrNotFound and ErrExpired. After ErrExpired, the server waits for the revoke to be applied
// and then responds with ErrNotFound.
func (r *Lessor) Renew(id ID, now Time) (ttl int64, clear bool, err error) {
	if !r.primary {
		return 0, false, ErrNotPrimary
	}
	l := r.find(id)
	switch {
	case l == nil:
		return 0, false, ErrNotFound
	case l.expiry <= now:
		return 0, false, ErrExpired
	}
	l = r.mutable(l)
	r.expireAt(l, now+r.seconds(l.ttl))
	r.scheduleCheckpointFor(l, l.ttl, now)
	return l.ttl, l.remaining > 0, nil
}

// Expired returns up to limit expired leases (RevokeBatch if limit is 0), earliest first. A lease that is not revoked
// is returned again three seconds later.
func (r *Lessor) Expired(now Time, limit int) (ids []ID) {
	if limit <= 0 {
		limit = RevokeBatch
	}
	for len(ids) < limit {
		l, at := r.first(r.deadlines, (*lease).dueAt)
		if l == nil || at > now {
			break
		}
		ids = append(ids, l.id)
		l = r.mutable(l)
		r.deadlines.postpone(l, &l.due, now+min(retrySeconds*r.config.Second, Forever-now))
	}
	return ids
}

// NextExpiry returns the time at which Expired will next return a lease. ok is false if there is no such time.
func (r *Lessor) NextExpiry() (at Time, ok bool) {
	l, at := r.first(r.deadlines, (*lease).dueAt)
	return at, l != nil
}

// Revoke removes a lease, or returns ErrNotFound. The caller must delete the returned keys, in order, and the returned
// row in one transaction.
func (r *Lessor) Revoke(id ID) (keys []string, row Row, err error) {
	l := r.find(id)
	if l == nil {
		return nil, Row{}, ErrNotFound
	}
	keys = r.Keys(id)
	for _, key := range keys {
		r.Detach(key)
	}
	r.leases.Delete(l)
	r.view = nil
	if r.config.Rules.UnsortedRevoke {
		shuffle(keys, r.config.Member)
	}
	return keys, Row{Key: rowKey(id)}, nil
}
