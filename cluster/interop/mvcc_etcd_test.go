package interop

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/pkg/v3/traceutil"
	"go.etcd.io/etcd/server/v3/lease"
	"go.etcd.io/etcd/server/v3/storage/backend"
	etcdmvcc "go.etcd.io/etcd/server/v3/storage/mvcc"

	"etcdscope/mvcc"
)

// etcdStore is etcd's MVCC store on a real backend that commits only on request.
type etcdStore struct {
	path    string
	backend backend.Backend
	kv      etcdmvcc.KV
}

// noLeases allows keys to refer to leases that were never granted, as our store does.
var noLeases = &lease.FakeLessor{LeaseSet: map[lease.LeaseID]struct{}{}}

// openEtcdStore opens or creates the file at path, with fsync and compaction sleeps disabled.
func openEtcdStore(path string) *etcdStore {
	return openEtcdStoreWith(path, etcdmvcc.StoreConfig{CompactionSleepInterval: time.Nanosecond})
}

func openEtcdStoreWith(path string, c etcdmvcc.StoreConfig) *etcdStore {
	b := openEtcdBackend(path)
	return &etcdStore{path: path, backend: b, kv: etcdmvcc.NewStore(silent, b, noLeases, c)}
}

func openEtcdBackend(path string) backend.Backend {
	c := backend.DefaultBackendConfig(silent)
	c.Path, c.UnsafeNoFsync, c.BatchInterval, c.MmapSize = path, true, time.Hour, 1<<26
	return backend.New(c)
}

// close commits pending writes and closes the store, as in a clean shutdown.
func (s *etcdStore) close(tb failer) {
	tb.Helper()
	check(tb, s.kv.Close())
	check(tb, s.backend.Close())
}

// crash reopens the file, losing uncommitted writes.
func (s *etcdStore) crash(tb failer, path string) *etcdStore {
	tb.Helper()
	data, err := os.ReadFile(s.path)
	check(tb, err)
	s.close(tb)
	check(tb, os.WriteFile(path, data, 0o600))
	return openEtcdStore(path)
}

// restart closes and reopens the store.
func (s *etcdStore) restart(tb failer) *etcdStore {
	tb.Helper()
	s.close(tb)
	return openEtcdStore(s.path)
}

// write begins a transaction.
func (s *etcdStore) write() etcdmvcc.TxnWrite { return s.kv.Write(traceutil.TODO()) }

// compact compacts at rev and waits for completion.
func (s *etcdStore) compact(rev int64) error {
	done, err := s.kv.Compact(traceutil.TODO(), rev)
	if err == nil {
		<-done
	}
	return err
}

// ranger is an etcd store or transaction.
type ranger interface {
	Range(ctx context.Context, key, end []byte, ro etcdmvcc.RangeOptions) (*etcdmvcc.RangeResult, error)
}

// rangeEtcd returns etcd's result in the form of our Range. It derives More from the counts, as server/etcdserver/txn
// does.
func rangeEtcd(r ranger, key, end []byte, o mvcc.RangeOptions) (mvcc.RangeResult, error) {
	res, err := r.Range(context.Background(), key, end, etcdmvcc.RangeOptions{
		Rev: o.Rev, Limit: o.Limit, CountOnly: o.CountOnly, FastKeysOnly: o.KeysOnly, WithTotalCount: true,
	})
	if err != nil {
		return mvcc.RangeResult{}, errors.Join(err, sameError[err])
	}
	out := mvcc.RangeResult{Count: int64(res.Count), Rev: res.Rev}
	for _, kv := range res.KVs {
		out.KVs = append(out.KVs, fromKeyValue(kv))
	}
	out.More = !o.CountOnly && len(out.KVs) < res.Count
	return out, nil
}

// sameError maps etcd's errors to ours.
var sameError = map[error]error{
	etcdmvcc.ErrCompacted: mvcc.ErrCompacted,
	etcdmvcc.ErrFutureRev: mvcc.ErrFutureRev,
}

func fromKeyValue(kv *mvccpb.KeyValue) mvcc.KeyValue {
	return mvcc.KeyValue{
		Key: kv.Key, Value: kv.Value, CreateRevision: kv.CreateRevision, ModRevision: kv.ModRevision,
		Version: kv.Version, Lease: kv.Lease,
	}
}

// saveOurs writes our store's file as of its last commit.
func saveOurs(tb failer, s *mvcc.Store, path string) {
	tb.Helper()
	f, err := os.Create(filepath.Clean(path))
	check(tb, err)
	_, err = s.Backend().WriteTo(f)
	check(tb, errors.Join(err, f.Close()))
}

// openOurStore copies a file to dir and opens the copy.
func openOurStore(tb failer, dir, path string) *mvcc.Store {
	tb.Helper()
	data, err := os.ReadFile(filepath.Clean(path))
	check(tb, err)
	b, err := mvcc.OpenBytes(dir, data)
	check(tb, err)
	s, err := mvcc.Open(b)
	check(tb, err)
	return s
}

// newOurStore creates an empty store in dir.
func newOurStore(tb failer, dir string) *mvcc.Store {
	tb.Helper()
	b, err := mvcc.NewBackend(dir)
	check(tb, err)
	s, err := mvcc.Open(b)
	check(tb, err)
	return s
}
