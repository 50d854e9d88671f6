package invariant

import (
	"bytes"
	"slices"

	"etcdscope/cluster/state"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// version summarizes a member's store after it has applied an entry. Members whose stores agree form a lineage. A
// member whose store diverges never converges again, so the checker reports the divergence once and moves the member to
// a new lineage. Later entries must still make the same changes in every lineage.
type version struct {
	lineage     int // 0 for the original lineage
	n           int // number of changes made by the entry
	rev         int64
	state, auth uint64  // digests of the keys, and of the users and roles
	first       raft.ID // first member to reach this state
}

// equal reports whether v and o are the same state. The key digest covers all uncompacted revisions, so it detects
// missing or duplicate rows. The auth digest covers password hashes.
func (v *version) equal(o *version) bool {
	return v.rev == o.rev && v.state == o.state && v.auth == o.auth
}

// find returns the first store version recorded for the entry k for which the function is returns true, or nil.
func (k *commit) find(is func(*version) bool) *version {
	if k.rev != 0 && is(&k.version) {
		return &k.version
	}
	for i := range k.more {
		if is(&k.more[i]) {
			return &k.more[i]
		}
	}
	return nil
}

// reference returns the recorded version against which the version now is compared. It prefers a version recorded by a
// different member, because a restarted member may have applied the same entry before.
func (k *commit) reference(now *version) *version {
	if other := k.find(func(v *version) bool { return v.first != now.first }); other != nil {
		return other
	}
	return &k.version
}

// add records a version. It clips the slice because clones share it.
func (k *commit) add(v *version) {
	if k.rev == 0 {
		k.version = *v
		return
	}
	k.more = append(slices.Clip(k.more), *v)
}

// newLineage allocates a lineage for a member that differs from all others.
func (c *Checker) newLineage() int {
	c.lineages++
	return c.lineages
}

// checkEffect checks the state of a member that has applied an entry.
func (c *Checker) checkEffect(m *member) {
	e, applied := c.e, c.e.Applied()
	if applied.N > 0 && applied.Rev > c.written.seen {
		c.recordChanges(c.state.Changes(e.Member, c.written.seen+1, applied.Rev))
	}
	k := c.commits.at(uint64(applied.Index))
	now := version{m.lineage, applied.N, applied.Rev, applied.Hash, applied.AuthHash, e.Member}
	own := k.find(func(v *version) bool { return v.lineage == m.lineage })
	if own == nil || !own.equal(&now) {
		if alike := k.find(now.equal); alike != nil {
			m.lineage = alike.lineage
			return
		}
	}
	switch {
	case own == nil && (k.rev == 0 || c.sameEffect(k.reference(&now), &now)):
		c.checkRevisionDense(&now)
	case own == nil:
		c.reportDivergence(k.reference(&now), &now)
	case own.equal(&now):
		return
	default:
		now.lineage = c.newLineage()
		c.reportDivergence(k.reference(&now), &now)
	}
	if k.rev == 0 && applied.N > 0 && applied.Rev > 0 {
		*c.entryOf(applied.Rev) = uint64(applied.Index)
	}
	m.lineage = now.lineage
	k.add(&now)
}

// reportDivergence reports that an entry left two members in different states.
func (c *Checker) reportDivergence(other, now *version) {
	if now.rev != other.rev {
		c.violate(WrongRevision, Violation{Index: c.e.Applied().Index, Rev: now.rev, Conflict: uint64(other.rev)})
	}
	switch {
	case now.state != other.state:
		c.violate(KeysDiverged, Violation{Peer: other.first, Index: c.e.Applied().Index})
	case now.auth != other.auth:
		c.violate(AuthDiverged, Violation{Peer: other.first, Index: c.e.Applied().Index})
	}
}

// sameEffect reports whether an entry made the same changes on two members that had already diverged.
func (c *Checker) sameEffect(a, b *version) bool {
	if a.n != b.n {
		return false
	}
	changed := func(v *version) []mvcc.Event {
		if s := c.view().Members[v.first-1].Store; s != nil && v.n > 0 && a.first != b.first {
			return s.Changes(v.rev, v.rev)
		}
		return nil
	}
	one, two := changed(a), changed(b)
	return len(one) == 0 || len(two) == 0 || slices.EqualFunc(one, two, func(x, y mvcc.Event) bool {
		return x.Delete == y.Delete && bytes.Equal(x.KV.Key, y.KV.Key) && bytes.Equal(x.KV.Value, y.KV.Value)
	})
}

// recordRecovered records a member's recovered backend and reports whether its keys or users differ from those of all
// other members at index.
func (c *Checker) recordRecovered(v *state.MemberView, index raft.Index) (keys, users bool) {
	m, k := c.member(v.ID), c.commits.at(uint64(index))
	now := version{lineage: m.lineage, rev: v.Store.Revision, state: v.Store.Digest, auth: v.AuthDigest(), first: v.ID}
	if alike := k.find(now.equal); alike != nil {
		m.lineage = alike.lineage
		return false, false
	}
	if k.rev != 0 {
		users = k.find(func(o *version) bool { return o.state == now.state }) != nil
		keys, now.lineage = !users, c.newLineage()
	}
	m.lineage = now.lineage
	k.add(&now)
	return keys, users
}
