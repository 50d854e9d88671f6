package mvcc

import (
	"bytes"
	"errors"
	"fmt"
	"testing"

	bolt "go.etcd.io/bbolt"

	"etcdscope/scopetest/effort"
)

// crashImages returns the number of images that each test in this file tries.
func crashImages() int { return effort.Pick(200, 1200, 50_000) }

// prng is a deterministic random number generator (splitmix64).
type prng uint64

// intN returns a random number in [0, n).
func (c *prng) intN(n int) int {
	*c += 0x9e3779b97f4a7c15
	x := uint64(*c)
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return int((x ^ x>>31) % uint64(n))
}

// sectorBytes is the unit of atomic disk writes.
const sectorBytes = 512

// workload runs random operations on a store. It is also the store's Device, and captures an image at every fsync.
type workload struct {
	t      testing.TB
	r      prng
	dir    string
	store  *Store
	keys   int
	images []*image
}

func (l *workload) HasWriteFault(string) bool                { return true }
func (l *workload) Reserve(_ string, n int64) (int64, error) { return n, nil }
func (l *workload) WriteOffset(_ string, off, _ int64) int64 { return off }
func (l *workload) Sync(string) (durable bool, err error) {
	l.images = append(l.images, l.store.Backend().image)
	return true, nil
}

// run runs the workload on a new store and returns the image of its file after each transaction.
func (l *workload) run() []*image {
	l.keys, l.images = 1<<(1+l.r.intN(9)), nil
	l.store = newStore(l.t, l.dir)
	l.store.Backend().SetDevice(l)
	for i := range 1 + l.r.intN(25) {
		for range 1 + l.r.intN(12) {
			l.change()
		}
		l.store.SetConsistentIndex(uint64(i)+1, 1)
		commit(l.t, l.store)
	}
	if err := l.store.Backend().Close(); err != nil {
		l.t.Fatal(err)
	}
	return l.images
}

func (l *workload) change() {
	key := fmt.Sprintf("key%03d", l.r.intN(l.keys))
	switch l.r.intN(12) {
	case 0:
		txn := l.store.Write()
		txn.DeleteRange([]byte(key), []byte(key+"z"), false)
		txn.End()
	case 1:
		l.store.SetRow(BucketLease, key[:3+l.r.intN(4)], bytes.Repeat([]byte{7}, l.r.intN(40)))
	case 2:
		l.store.DeleteRow(BucketLease, key[:3+l.r.intN(4)])
	case 3:
		if rev := l.store.Revision() - int64(l.r.intN(20)); rev > l.store.CompactRevision() && rev > 1 {
			if err := l.store.Compact(rev); err != nil {
				l.t.Fatal(err)
			}
		}
	case 4:
		if _, err := l.store.CompactStep(1 + l.r.intN(30)); err != nil {
			l.t.Fatal(err)
		}
	default:
		put(l.store, key, string(bytes.Repeat([]byte{byte('a' + l.r.intN(26))}, l.r.intN(1<<l.r.intN(14)))))
	}
}

// content returns a hash of all rows in m, and the hash of a store opened on it.
func content(t testing.TB, dir string, m *image) (rows uint32, store uint64) {
	t.Helper()
	b := &Backend{dir: dir, image: m}
	defer func() {
		if err := b.Close(); err != nil {
			t.Error(err)
		}
	}()
	var status SnapshotStatus
	if err := b.view(func(tx *bolt.Tx) error { return status.read(tx) }); err != nil {
		t.Fatal(err)
	}
	s, err := Open(b)
	if err != nil {
		t.Fatal(err)
	}
	h := s.Hash()
	put(s, "afterwards", "the file can be written")
	commit(t, s)
	return status.Hash, h
}

// tear returns the result of writing only some sectors of p over old.
func (l *workload) tear(old, p *pageData) *pageData {
	torn := *old
	for s := 0; s < imagePage; s += sectorBytes {
		if l.r.intN(2) == 0 {
			copy(torn[s:s+sectorBytes], p[s:])
		}
	}
	return &torn
}

// legal returns an image that a power loss during the commit could leave, and whether the commit completed.
func (l *workload) legal(before, after *image) (m *image, ended bool) {
	m = &image{pages: append([]*pageData(nil), before.pages...)}
	all := l.r.intN(3) == 0
	for _, i := range changedPages(before, after) {
		old := &pageData{}
		if i < len(before.pages) {
			old = before.pages[i]
		}
		switch {
		case all || l.r.intN(3) == 0:
			m.put(i, after.pages[i])
		case l.r.intN(2) == 0:
			m.put(i, l.tear(old, after.pages[i]))
		case l.r.intN(4) == 0:
			m.put(i, old) // the file grew before anything was written
		}
	}
	if all {
		ended = l.meta(m, before, after)
	}
	m.checkCrash(before, after)
	return m, ended
}

// meta writes a random prefix of the meta page and reports whether the result is the complete page.
func (l *workload) meta(m, before, after *image) (whole bool) {
	for i := range 2 {
		if *before.pages[i] == *after.pages[i] {
			continue
		}
		page, n := *before.pages[i], l.r.intN(pageHeaderBytes+metaBytes+40)
		copy(page[:n], after.pages[i][:n])
		m.pages[i] = &page
		whole = whole || page == *after.pages[i]
	}
	return whole
}

// TestLegalCrashImages checks that a power loss leaves a readable file, whichever pages and sectors were written. The
// file must hold the new commit if the meta page is complete, and the previous commit otherwise.
func TestLegalCrashImages(t *testing.T) {
	l := &workload{t: t, r: prng(effort.Seed() + 1), dir: t.TempDir()}
	ended, left := 0, crashImages()
	for left > 0 {
		images := l.run()
		for i, after := range images[1:] {
			before := images[i]
			oldRows, oldStore := content(t, l.dir, before)
			newRows, newStore := content(t, l.dir, after)
			for range 8 {
				m, done := l.legal(before, after)
				left--
				if m.damage != nil {
					t.Fatalf("rejected: %v", m.damage)
				}
				wantRows, wantStore := oldRows, oldStore
				if done {
					wantRows, wantStore = newRows, newStore
					ended++
				}
				if rows, store := content(t, l.dir, m); rows != wantRows || store != wantStore {
					t.Fatalf("rows %08x, store %016x; want %08x, %016x", rows, store, wantRows, wantStore)
				}
			}
		}
	}
	if ended == 0 {
		t.Error("no image contained a completed commit")
	}
}

// damage returns an image that only a faulty disk could leave, and the name of the fault.
func (l *workload) damage(before, after *image) (*image, string) {
	kind, changed := l.r.intN(5), changedPages(before, after)
	if kind == 0 && len(changed) == 0 {
		kind = 1 // the commit wrote nothing but its meta page
	}
	switch kind {
	case 0: // the meta page reached stable storage before the data, as if an fsync were missing
		lost := l.r.intN(len(changed))
		keep := func(i, _ int) bool { return i != lost && l.r.intN(3) > 0 }
		return crashImage(before, after, keep, true), "meta before data"
	case 1:
		return after.withFlippedBit(int64(l.r.intN(int(after.size()))), uint(l.r.intN(8))), "flipped bit"
	case 2:
		return &image{pages: after.pages[:l.r.intN(len(after.pages))], sums: after.sums}, "truncated file"
	case 3:
		m := &image{pages: append([]*pageData(nil), after.pages...), sums: after.sums}
		i := l.r.intN(len(m.pages))
		if *m.pages[i] == (pageData{}) {
			i = 0
		}
		m.pages[i] = &pageData{}
		return m, "zeroed page"
	default:
		return misdirected(before, after, l.r.intN(len(after.pages))), "misdirected write"
	}
}

// TestDamagedImagesAreRejected checks that files corrupted by a faulty disk are rejected before bbolt opens them.
func TestDamagedImagesAreRejected(t *testing.T) {
	l := &workload{t: t, r: prng(effort.Seed() + 2), dir: t.TempDir()}
	for left := crashImages(); left > 0; {
		images := l.run()
		for i, after := range images[1:] {
			for range 8 {
				m, what := l.damage(images[i], after)
				left--
				b := &Backend{dir: l.dir, image: m}
				if _, err := Open(b); !errors.Is(err, ErrDamaged) || b.db != nil {
					t.Fatalf("%s: %v, opened %v", what, err, b.db != nil)
				}
			}
		}
	}
}
