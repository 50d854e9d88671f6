package mvcc

import (
	"errors"
	"fmt"
)

var errRevisionNotFound = errors.New("mvcc: revision not found")

// generation holds the revisions of a key from its creation to its tombstone.
type generation struct {
	ver     int64 // number of changes since creation, including the tombstone; unaffected by compaction
	created Revision
	revs    []Revision
}

func (g *generation) empty() bool { return len(g.revs) == 0 }

func (g *generation) lastRev() Revision { return g.revs[len(g.revs)-1] }

// newest returns the index of the latest revision at or below atRev, or -1.
func (g *generation) newest(atRev int64) int {
	at := len(g.revs) - 1
	for at >= 0 && g.revs[at].Main > atRev {
		at--
	}
	return at
}

// cowToken is a copy-on-write ownership token. An index uses it to mark the keys and slices that it may modify in
// place. Tokens are compared by address, so the type must not have size zero.
type cowToken struct{ _ byte }

// keyIndex holds all revisions of one key. It is copy-on-write, because views and clones share it.
type keyIndex struct {
	key        []byte
	modified   Revision
	owner      *cowToken    // token of the index that may modify the struct in place
	sliceOwner *cowToken    // token of the index that may append to the slices in place
	past       []generation // each ends with its tombstone
	last       generation   // empty after a tombstone
}

// next returns a copy of k for the index that owns the token l. That index may append to the copy's slices without
// affecting k.
func (k *keyIndex) next(l *cowToken) *keyIndex {
	n := *k
	if n.sliceOwner != l {
		n.past = n.past[:len(n.past):len(n.past)]
		n.last.revs = n.last.revs[:len(n.last.revs):len(n.last.revs)]
		n.sliceOwner = l
	}
	return &n
}

// put returns a copy with rev added. rev must be greater than all existing revisions.
func (k *keyIndex) put(l *cowToken, rev Revision) *keyIndex {
	n := k.next(l)
	n.append(rev)
	return n
}

// append is like put, but modifies k, which must not be shared.
func (k *keyIndex) append(rev Revision) {
	if rev.Compare(k.modified) <= 0 {
		panic(fmt.Sprintf("mvcc: put of %q at revision %v, want one after %v", k.key, rev, k.modified))
	}
	k.add(rev)
}

func (k *keyIndex) add(rev Revision) {
	if k.last.empty() {
		k.last.created = rev
	}
	k.last.revs = append(k.last.revs, rev)
	k.last.ver++
	k.modified = rev
}

// tombstone ends the last generation of k, which must not be shared. It returns errRevisionNotFound if the key is
// already deleted.
func (k *keyIndex) tombstone(rev Revision) error {
	if k.isEmpty() {
		panic(fmt.Sprintf("mvcc: tombstone of %q, which has no revision", k.key))
	}
	if k.last.empty() {
		return errRevisionNotFound
	}
	k.append(rev)
	k.past = append(k.past, k.last)
	k.last = generation{}
	return nil
}

// keySlot holds a keyIndex and its first revision in one allocation.
type keySlot struct {
	keyIndex
	revs [1]Revision
}

// restore initializes the key from its first row in the file. Earlier versions may have been compacted.
func (r *keySlot) restore(l *cowToken, c *change) *keyIndex {
	k := &r.keyIndex
	k.key, k.sliceOwner, k.last.revs = c.KV.Key, l, r.revs[:0]
	k.add(c.rev)
	if c.Delete {
		k.past, k.last = []generation{k.last}, generation{}
		return k
	}
	if c.KV.CreateRevision != c.rev.Main {
		k.last.created = Revision{Main: c.KV.CreateRevision}
	}
	k.last.ver = c.KV.Version
	return k
}

// isEmpty reports whether the key has no revisions left.
func (k *keyIndex) isEmpty() bool { return len(k.past) == 0 && k.last.empty() }

func (k *keyIndex) generations() int { return len(k.past) + 1 }

func (k *keyIndex) generation(i int) *generation {
	if i == len(k.past) {
		return &k.last
	}
	return &k.past[i]
}

// findGeneration returns the generation in which the key exists at atRev, or nil.
func (k *keyIndex) findGeneration(atRev int64) *generation {
	for i := k.generations() - 1; i >= 0; i-- {
		g := k.generation(i)
		if g.empty() {
			continue
		}
		if i < len(k.past) && g.lastRev().Main <= atRev {
			return nil
		}
		if g.revs[0].Main <= atRev {
			return g
		}
	}
	return nil
}

// version is the index metadata of one version of a key.
type version struct {
	modified, created Revision
	ver               int64
}

// get returns the version of the key at a main revision.
func (k *keyIndex) get(atRev int64) (version, bool) {
	g := k.findGeneration(atRev)
	if g == nil {
		return version{}, false
	}
	for n := len(g.revs) - 1; n >= 0; n-- {
		if g.revs[n].Main <= atRev {
			return version{g.revs[n], g.created, g.ver - int64(len(g.revs)-n-1)}, true
		}
	}
	return version{}, false
}

// compactPoint returns the first generation that survives a compaction at atRev, and the index in it of the latest
// revision at or below atRev, or -1. Reads and watchers at atRev need that revision.
func (k *keyIndex) compactPoint(atRev int64) (gen, at int) {
	for gen < len(k.past) && k.obsolete(gen, atRev) {
		gen++
	}
	return gen, k.generation(gen).newest(atRev)
}

// obsolete reports whether a compaction at atRev removes all of a past generation: either its tombstone is before
// atRev, or the key was both deleted and recreated at atRev.
func (k *keyIndex) obsolete(gen int, atRev int64) bool {
	end, next := k.past[gen].lastRev().Main, k.generation(gen+1)
	return end < atRev || (end == atRev && !next.empty() && next.revs[0].Main == atRev)
}

// keep returns the key's latest revision at or below atRev, if HashKV must include that revision to match etcd's hash.
// Tombstones are excluded, because older etcd versions deleted them. A key that was deleted and recreated in the same
// main revision is excluded too: no valid request does that, and etcd's compaction would lose the key, although this
// package keeps it.
func (k *keyIndex) keep(atRev int64) (Revision, bool) {
	gen := 0
	for gen < len(k.past) && k.past[gen].lastRev().Main < atRev {
		gen++
	}
	at := k.generation(gen).newest(atRev)
	if at < 0 || (gen < len(k.past) && at == len(k.past[gen].revs)-1) {
		return Revision{}, false
	}
	return k.generation(gen).revs[at], true
}

// compact removes the revisions that are invisible to reads at or after atRev, and returns the one kept at or below
// atRev, if any. n is k if there was nothing to remove.
func (k *keyIndex) compact(l *cowToken, atRev int64) (n *keyIndex, kept Revision, ok bool) {
	gen, at := k.compactPoint(atRev)
	if gen == 0 && at < 0 {
		return k, Revision{}, false
	}
	n = k.next(l)
	n.past = append([]generation(nil), n.past[gen:]...)
	if at < 0 {
		return n, Revision{}, false
	}
	g := n.generation(0)
	kept = g.revs[at]
	g.revs = g.revs[at:]
	return n, kept, true
}

// drop implements Rules.DropTombstone and Rules.DropNewest: it removes the key's oldest revision, which a correct
// compaction keeps. It reports whether it removed the revision. k must not be shared.
func (k *keyIndex) drop(r Rules) bool {
	tombstone := len(k.past) > 0 && len(k.past[0].revs) == 1
	switch {
	case tombstone && r.DropTombstone:
		k.past = k.past[1:]
	case !tombstone && r.DropNewest:
		g := k.generation(0)
		if g.revs = g.revs[1:]; len(g.revs) == 0 {
			*g = generation{}
		}
	default:
		return false
	}
	return true
}
