package invariant

import (
	"bytes"
	"slices"

	"etcdscope/cluster/state"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// version is what members had behind an entry. Members that came to differ stay different: that is told once, where it
// begins. From there on they are on another line, which must do with each entry what the others do.
type version struct {
	line        int // of the members that have it; 0: the one that the run began with
	n           int // how many changes the entry made
	rev         int64
	state, auth uint64  // digests of the keys; of users and roles
	first       raft.ID // the first member that had it
}

// is says whether two members with these versions have the same. The digest of the keys covers every version that a
// compaction has left, so it also tells of rows that are missing or twice; the other one covers the hashes of
// passwords.
func (v *version) is(o *version) bool {
	return v.rev == o.rev && v.state == o.state && v.auth == o.auth
}

// find returns the first version behind a committed entry of which something is true, or nil.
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

// ofOthers is the version that a member is compared with. After a restart it may have applied the entry itself before.
func (k *commit) ofOthers(now *version) *version {
	if other := k.find(func(v *version) bool { return v.first != now.first }); other != nil {
		return other
	}
	return &k.version
}

// keep remembers a version; clones share the list.
func (k *commit) keep(v *version) {
	if k.rev == 0 {
		k.version = *v
		return
	}
	k.more = append(slices.Clip(k.more), *v)
}

// otherLine is the line of a member that differs from all others.
func (c *Checker) otherLine() int {
	c.lines++
	return c.lines
}

// takesEffect checks what an entry made of a member that has applied it.
func (c *Checker) takesEffect(m *member) {
	e, applied := c.e, c.e.Applied()
	if applied.N > 0 && applied.Rev > c.written.seen {
		c.learns(c.world.Changes(e.Member, c.written.seen+1, applied.Rev))
	}
	k := c.commits.at(uint64(applied.Index))
	now := version{m.line, applied.N, applied.Rev, applied.Hash, applied.Auth, e.Member}
	own := k.find(func(v *version) bool { return v.line == m.line })
	if own == nil || !own.is(&now) {
		if alike := k.find(now.is); alike != nil {
			m.line = alike.line
			return
		}
	}
	switch {
	case own == nil && (k.rev == 0 || c.sameEffect(k.ofOthers(&now), &now)):
		c.dense(&now)
	case own == nil:
		c.differ(k.ofOthers(&now), &now)
	case own.is(&now):
		return
	default:
		now.line = c.otherLine()
		c.differ(k.ofOthers(&now), &now)
	}
	if k.rev == 0 && applied.N > 0 && applied.Rev > 0 {
		*c.maker(applied.Rev) = uint64(applied.Index)
	}
	m.line = now.line
	k.keep(&now)
}

// differ reports that a member has made something else of an entry than another one.
func (c *Checker) differ(other, now *version) {
	if now.rev != other.rev {
		c.violate(WrongRevision, Violation{Index: c.e.Applied().Index, Rev: now.rev, Other: uint64(other.rev)})
	}
	switch {
	case now.state != other.state:
		c.violate(KeysDiffer, Violation{Peer: other.first, Index: c.e.Applied().Index})
	case now.auth != other.auth:
		c.violate(UsersDiffer, Violation{Peer: other.first, Index: c.e.Applied().Index})
	}
}

// sameEffect says whether an entry changed the same in two members that differed before.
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

// finds takes in a member that begins with what its database holds, and says what differs from what all others had at
// that entry.
func (c *Checker) finds(v *state.MemberView, index raft.Index) (keys, users bool) {
	m, k := c.member(v.ID), c.commits.at(uint64(index))
	now := version{line: m.line, rev: v.Store.Revision, state: v.Store.Digest, auth: v.AuthDigest(), first: v.ID}
	if alike := k.find(now.is); alike != nil {
		m.line = alike.line
		return false, false
	}
	if k.rev != 0 {
		users = k.find(func(o *version) bool { return o.state == now.state }) != nil
		keys, now.line = !users, c.otherLine()
	}
	m.line = now.line
	k.keep(&now)
	return keys, users
}
