package interop

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"go.etcd.io/etcd/pkg/v3/traceutil"
	"go.etcd.io/etcd/server/v3/lease"
	etcdmvcc "go.etcd.io/etcd/server/v3/storage/mvcc"
	"pgregory.net/rapid"

	"etcdscope/mvcc"
)

// stores holds our store and etcd's, which receive the same operations.
type stores struct {
	dir   string
	ours  *mvcc.Store
	etcd  *etcdStore
	files int
}

func newStores(tb failer, dir string) *stores {
	tb.Helper()
	dir = runDir(tb, dir)
	s := &stores{dir: dir, ours: newOurStore(tb, dir)}
	s.etcd = openEtcdStore(s.fresh())
	return s
}

// fresh returns an unused file path.
func (s *stores) fresh() string {
	s.files++
	return filepath.Join(s.dir, fmt.Sprint("db", s.files))
}

func (s *stores) close(tb failer) {
	tb.Helper()
	check(tb, s.ours.Backend().Close())
	s.etcd.close(tb)
	check(tb, os.RemoveAll(s.dir))
}

var (
	drawKey = rapid.Custom(func(t *rapid.T) []byte {
		if rapid.IntRange(0, 9).Draw(t, "binary") == 0 {
			return rapid.SliceOfN(rapid.SampledFrom([]byte{0, 1, 'a', 0xff}), 1, 3).Draw(t, "key")
		}
		return []byte(rapid.StringMatching(`[a-e]{1,2}`).Draw(t, "key"))
	})
	drawEnd = rapid.Custom(func(t *rapid.T) []byte {
		return rapid.OneOf(rapid.Just([]byte(nil)), rapid.Just([]byte{}), drawKey).Draw(t, "end")
	})
)

func sameKV(a, b mvcc.KeyValue) bool {
	return bytes.Equal(a.Key, b.Key) && bytes.Equal(a.Value, b.Value) && a.CreateRevision == b.CreateRevision &&
		a.ModRevision == b.ModRevision && a.Version == b.Version && a.Lease == b.Lease
}

// sameResult reports whether two range results, or their errors, are equal.
func sameResult(a mvcc.RangeResult, aErr error, b mvcc.RangeResult, bErr error) bool {
	if aErr != nil || bErr != nil {
		return aErr != nil && errors.Is(bErr, aErr)
	}
	return slices.EqualFunc(a.KVs, b.KVs, sameKV) && a.Count == b.Count && a.More == b.More && a.Rev == b.Rev
}

// read compares a random range at a random revision, which may be one past the current one.
func (s *stores) read(t *rapid.T) {
	key, end := drawKey.Draw(t, "key"), drawEnd.Draw(t, "end")
	o := mvcc.RangeOptions{
		Rev:       rapid.Int64Range(-1, s.ours.Revision()+1).Draw(t, "rev"),
		Limit:     rapid.Int64Range(0, 4).Draw(t, "limit"),
		CountOnly: rapid.IntRange(0, 4).Draw(t, "count") == 0,
		KeysOnly:  rapid.IntRange(0, 4).Draw(t, "keys") == 0,
	}
	got, gotErr := s.ours.Range(key, end, o)
	want, wantErr := rangeEtcd(s.etcd.kv, key, end, o)
	if !sameResult(got, gotErr, want, wantErr) {
		t.Fatalf("range %q %q %+v:\nours %+v, %v\netcd %+v, %v", key, end, o, got, gotErr, want, wantErr)
	}
}

// hash compares the hashes up to a random revision.
func (s *stores) hash(t *rapid.T) {
	rev := rapid.Int64Range(0, s.ours.Revision()+1).Draw(t, "rev")
	compareHash(t, s.ours, s.etcd, rev)
}

func compareHash(t failer, ours *mvcc.Store, etcd *etcdStore, rev int64) {
	t.Helper()
	got, err := ours.HashByRev(rev)
	want, _, wantErr := etcd.kv.HashStorage().HashByRev(rev)
	if !sameRejection(err, wantErr) || err == nil && got != mvcc.RevisionHash(want) {
		t.Fatalf("hash at %d: ours %+v, %v, etcd %+v, %v", rev, got, err, want, wantErr)
	}
}

// write runs a random transaction of puts, deletes and reads. It never puts a key that it deleted: no request can do
// that, and compaction at that revision diverges (docs/DIVERGENCE.md; TestHashOfKeyBack).
func (s *stores) write(t *rapid.T) {
	ours, etcd := s.ours.Write(), s.etcd.write()
	deleted := map[string]bool{}
	for range rapid.IntRange(1, 4).Draw(t, "operations") {
		key := drawKey.Draw(t, "key")
		switch rapid.SampledFrom([]string{"put", "put", "put", "delete", "read"}).Draw(t, "operation") {
		case "put":
			if !deleted[string(key)] {
				putBoth(t, ours, etcd, key)
			}
		case "delete":
			for _, kv := range deleteBoth(t, ours, etcd, key, drawEnd.Draw(t, "end")) {
				deleted[string(kv.Key)] = true
			}
		case "read":
			end, o := drawEnd.Draw(t, "end"), mvcc.RangeOptions{Limit: rapid.Int64Range(0, 2).Draw(t, "limit")}
			o.Rev = rapid.Int64Range(0, s.ours.Revision()+2).Draw(t, "rev")
			got, gotErr := ours.Range(key, end, o)
			want, wantErr := rangeEtcd(etcd, key, end, o)
			if !sameResult(got, gotErr, want, wantErr) {
				t.Fatalf(
					"in a transaction, %q %q %+v:\nours %+v, %v\netcd %+v, %v",
					key,
					end,
					o,
					got,
					gotErr,
					want,
					wantErr,
				)
			}
		}
	}
	changes := etcd.Changes()
	etcd.End()
	events := ours.End()
	if len(events) != len(changes) {
		t.Fatalf("ours changed %+v, etcd %v", events, changes)
	}
	for i, kv := range changes {
		want := mvcc.Event{KV: fromKeyValue(kv)}
		if kv.CreateRevision == 0 { // etcd's marker for a deletion; watchers get the revision
			want.Delete, want.KV.ModRevision = true, s.ours.Revision()
		}
		if events[i].Delete != want.Delete || !sameKV(events[i].KV, want.KV) {
			t.Fatalf("change %d: ours %+v, etcd %+v", i, events[i], want)
		}
	}
}

// before returns the values that a write replaces. As in etcd's txn package, they must be read beforehand.
func before(t failer, etcd etcdmvcc.TxnWrite, key, end []byte) []mvcc.KeyValue {
	t.Helper()
	res, err := rangeEtcd(etcd, key, end, mvcc.RangeOptions{})
	check(t, err)
	return res.KVs
}

func putBoth(t *rapid.T, ours *mvcc.Txn, etcd etcdmvcc.TxnWrite, key []byte) {
	value := rapid.SliceOfN(rapid.Byte(), 0, 30).Draw(t, "value")
	id := rapid.SampledFrom([]int64{0, 0, 1, 1 << 60}).Draw(t, "lease")
	want := before(t, etcd, key, nil)
	prev := ours.Put(key, value, id, true)
	etcd.Put(key, value, lease.LeaseID(id))
	var got []mvcc.KeyValue
	if prev != nil {
		got = append(got, *prev)
	}
	if !slices.EqualFunc(got, want, sameKV) {
		t.Fatalf("put %q replaced %+v, etcd has %+v", key, got, want)
	}
}

func deleteBoth(t *rapid.T, ours *mvcc.Txn, etcd etcdmvcc.TxnWrite, key, end []byte) []mvcc.KeyValue {
	want := before(t, etcd, key, end)
	n, prev := ours.DeleteRange(key, end, true)
	m, _ := etcd.DeleteRange(key, end)
	if n != m || !slices.EqualFunc(prev, want, sameKV) {
		t.Fatalf("delete %q %q: ours %d %+v, etcd %d %+v", key, end, n, prev, m, want)
	}
	return prev
}

func (s *stores) commit(t failer) {
	t.Helper()
	check(t, s.ours.Commit())
	s.etcd.kv.Commit()
}

// crash discards uncommitted writes in both stores.
func (s *stores) crash(t failer) {
	t.Helper()
	again, err := mvcc.Open(s.ours.Backend())
	check(t, err)
	s.ours = again
	s.etcd = s.etcd.crash(t, s.fresh())
	s.finish(t)
}

func (s *stores) restart(t failer) {
	t.Helper()
	s.commit(t)
	s.etcd = s.etcd.restart(t)
	again, err := mvcc.Open(s.ours.Backend())
	check(t, err)
	s.ours = again
}

// swap reopens each store on the other's file.
func (s *stores) swap(t failer) {
	t.Helper()
	s.commit(t)
	path := s.fresh()
	saveOurs(t, s.ours, path)
	s.adopt(t)
	s.etcd = openEtcdStore(path)
}

// adopt closes etcd's store and reopens ours on its file.
func (s *stores) adopt(t failer) {
	t.Helper()
	s.etcd.close(t)
	check(t, s.ours.Backend().Close())
	s.ours = openOurStore(t, s.dir, s.etcd.path)
}

// interrupt starts a compaction in both stores, runs part of it in ours, and crashes, so that the restart must resume
// it.
func (s *stores) interrupt(t *rapid.T) {
	rev := rapid.Int64Range(1, s.ours.Revision()).Draw(t, "rev")
	_, wantErr := s.etcd.kv.Compact(traceutil.TODO(), rev)
	err := s.ours.Compact(rev)
	if !sameRejection(err, wantErr) {
		t.Fatalf("compact %d: ours %v, etcd %v", rev, err, wantErr)
	}
	for range rapid.IntRange(0, 3).Draw(t, "batches") {
		_, err := s.ours.CompactStep(2)
		check(t, err)
	}
	s.crash(t)
	if s.ours.CompactRevision() < rev {
		t.Fatalf("compacted at %d, after a crash at %d", rev, s.ours.CompactRevision())
	}
}

// finish completes a compaction resumed after a restart. etcd's runs in the background and buffers its completion
// marker.
func (s *stores) finish(t failer) {
	t.Helper()
	for s.ours.Compacting() {
		_, err := s.ours.CompactStep(3)
		check(t, err)
	}
	done, err := s.etcd.kv.Compact(traceutil.TODO(), -1) // rejected, but only after running compactions
	if done == nil {
		t.Fatal(err)
	}
	<-done
	s.commit(t)
}

// step applies one operation to both stores.
func (s *stores) step(t *rapid.T, what string) {
	switch what {
	case "write":
		s.write(t)
	case "read":
		s.read(t)
	case "hash":
		s.hash(t)
	case "commit":
		s.commit(t)
	case "crash":
		s.crash(t)
	case "restart":
		s.restart(t)
	case "swap":
		s.swap(t)
	case "compact":
		s.compactBoth(t)
		s.commit(t) // ours has already committed
	case "interrupt":
		s.interrupt(t)
	}
	if got, want := s.ours.Revision(), s.etcd.kv.Rev(); got != want {
		t.Fatalf("after %s ours is at revision %d, etcd at %d", what, got, want)
	}
}

// TestMVCC checks that random operations give the same results, errors, revisions and hashes in both stores across
// commits, crashes, restarts, compactions and swapped files. Each kind of interruption is tried at each point of a run
// of 200 operations.
func TestMVCC(t *testing.T) {
	const operations = 200
	dir := t.TempDir()
	between := []string{"crash", "restart", "swap", "compact", "interrupt"}
	steps := slices.Concat(between, []string{"commit", "hash", "hash"})
	for range 40 {
		steps = append(steps, "write", "read")
	}
	for _, thing := range between {
		t.Run(thing, func(t *testing.T) {
			checks(t, 1)
			for point := range operations {
				rapid.Check(t, func(t *rapid.T) {
					s := newStores(
						t,
						dir,
					) // not closed on failure: close would block on an open transaction
					for i := range operations {
						if i == point {
							s.step(t, thing)
						} else {
							s.step(t, rapid.SampledFrom(steps).Draw(t, "step"))
						}
					}
					compareHash(t, s.ours, s.etcd, 0)
					s.close(t)
				})
			}
		})
	}
}

// TestHashOfKeyBack is a regression test. A key deleted and put again in one main revision counts for compaction but
// not for etcd's hash, which then has nothing to keep and omits no row.
func TestHashOfKeyBack(t *testing.T) {
	s := newStores(t, t.TempDir())
	defer s.close(t)
	write := func(deleteFirst bool, keys ...string) {
		ours, etcd := s.ours.Write(), s.etcd.write()
		if deleteFirst {
			ours.DeleteRange([]byte("a"), []byte{}, false)
			etcd.DeleteRange([]byte("a"), []byte{})
		}
		for _, key := range keys {
			ours.Put([]byte(key), nil, 0, false)
			etcd.Put([]byte(key), nil, lease.NoLease)
		}
		etcd.End()
		ours.End()
	}
	write(false, "a", "b", "c")
	write(false, "b")
	write(true, "b", "c")
	s.commit(t)
	check(t, s.etcd.compact(3))
	check(t, s.ours.Compact(3))
	s.finish(t)
	compareHash(t, s.ours, s.etcd, 0)
}
