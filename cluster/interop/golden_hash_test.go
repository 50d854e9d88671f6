package interop

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/etcdutl/v3/snapshot"
	"google.golang.org/protobuf/proto"

	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/raft/wal"
)

// follower applies a real member's log to our store.
type follower struct {
	t      *testing.T
	store  *mvcc.Store
	leases map[int64]bool
}

// apply applies one entry. Errors are expected, since etcd rejected the same requests. Auth entries are skipped,
// because no write in this log was denied.
func (f *follower) apply(e *raft.Entry) {
	f.t.Helper()
	var r pb.InternalRaftRequest
	if e.Type != raft.EntryNormal || len(e.Data) == 0 {
		return
	}
	check(f.t, proto.Unmarshal(e.Data, &r))
	switch {
	case r.Put != nil:
		f.one(&pb.RequestOp{Request: &pb.RequestOp_RequestPut{RequestPut: r.Put}})
	case r.DeleteRange != nil:
		f.one(&pb.RequestOp{Request: &pb.RequestOp_RequestDeleteRange{RequestDeleteRange: r.DeleteRange}})
	case r.Txn != nil:
		f.txn(r.Txn)
	case r.LeaseGrant != nil:
		f.leases[r.LeaseGrant.ID] = true
	case r.LeaseRevoke != nil:
		f.revoke(r.LeaseRevoke.ID)
	case r.Compaction != nil:
		_ = f.store.Compact(r.Compaction.Revision) // the log has a repeated and a future revision
		for f.store.Compacting() {
			_, err := f.store.CompactStep(0)
			check(f.t, err)
		}
	}
}

// one applies a single operation as a transaction.
func (f *follower) one(op *pb.RequestOp) { f.txn(&pb.TxnRequest{Success: []*pb.RequestOp{op}}) }

func (f *follower) txn(r *pb.TxnRequest) {
	_, _, _ = f.store.Apply(fromTxn(r), func(id int64) bool { return f.leases[id] })
}

// revoke deletes the keys of a lease in one revision.
func (f *follower) revoke(id int64) {
	f.t.Helper()
	all, err := f.store.Range([]byte{}, []byte{}, mvcc.RangeOptions{})
	check(f.t, err)
	delete(f.leases, id)
	w := f.store.Write()
	for _, kv := range all.KVs {
		if kv.Lease == id {
			w.DeleteRange(kv.Key, nil, false)
		}
	}
	w.End()
}

// TestGoldenHashes applies the log of a real member to an empty store, and compares the hashes with those that etcd's
// tools printed at the same points.
func TestGoldenHashes(t *testing.T) {
	d, err := wal.OpenDir(walOf(archived(t, "single-v3.7.3.tar.gz", "single")))
	check(t, err)
	l := readLog(t, d, 0)
	check(t, d.Close())
	f := follower{t, newOurStore(t, t.TempDir()), map[int64]bool{}}
	index := 0
	upTo := func(n int) {
		for ; index < n; index++ {
			f.apply(&l.entries[index])
		}
	}
	upTo(9) // before any write
	f.sameHash("s-endpoint-hashkv-fresh-json.txt")
	upTo(68) // before the first compaction
	f.sameHash("s-endpoint-hashkv-json.txt", "s-endpoint-hashkv-rev.txt")
	upTo(72) // after the second
	f.sameHash("s-utl-hashkv-json.txt")
	upTo(len(l.entries))
	got, err := f.store.HashByRev(0)
	check(t, err)
	if want := (mvcc.RevisionHash{Hash: 2838967082, Revision: 54, CompactRevision: 15}); got != want { // d-utl-hashkv.txt
		t.Errorf("at the end of the log: %+v, etcd has %+v", got, want)
	}
	check(t, f.store.Backend().Close())
}

// printedHash is a hash as etcdctl and etcdutl print it.
type printedHash struct {
	Hash     uint32 `json:"hash"`
	Revision int64  `json:"hash_revision"`
	Compact  int64  `json:"compact_revision"`
}

// sameHash compares the store's hash with those in golden files.
func (f *follower) sameHash(files ...string) {
	f.t.Helper()
	for _, file := range files {
		want := readHash(f.t, file)
		hash, compacted, err := f.store.HashKV(want.Revision)
		check(f.t, err)
		if got := (printedHash{hash, want.Revision, compacted}); got != want {
			f.t.Errorf("%s: ours %+v, etcd %+v", file, got, want)
		}
	}
}

func readHash(t *testing.T, file string) (h printedHash) {
	t.Helper()
	text := goldenOutput(t, file)
	if strings.HasPrefix(text, "[") { // output of endpoint hashkv
		var all []struct{ HashKV printedHash }
		check(t, json.Unmarshal([]byte(text), &all))
		return all[0].HashKV
	}
	var utl struct {
		Hash            uint32
		HashRevision    int64
		CompactRevision int64
	}
	check(t, json.Unmarshal([]byte(text), &utl))
	return printedHash{utl.Hash, utl.HashRevision, utl.CompactRevision}
}

// TestGoldenSnapshots compares our status of real snapshot files with etcdutl's.
func TestGoldenSnapshots(t *testing.T) {
	readCopies(t, filepath.Join("..", "..", "mvcc", "testdata", "etcd-3.7.3-snapshot.db"))
	single := filepath.Join(filepath.Dir(archived(t, "single-v3.7.3.tar.gz", "single")), "single.snap")
	bare := withoutSum(t, single)
	sameText(t, "single.snap", statusText(t, bare), goldenOutput(t, "s-utl-snapshot-status-json.txt"))
	want := readHash(t, "s-utl-hashkv-json.txt")
	store := openOurStore(t, t.TempDir(), bare)
	got, err := store.HashByRev(0)
	check(t, err)
	if got != (mvcc.RevisionHash{Hash: want.Hash, Revision: want.Revision, CompactRevision: want.Compact}) {
		t.Errorf("single.snap: ours %+v, etcd %+v", got, want)
	}
	check(t, store.Backend().Close())
	readCopies(t, bare)
}

// withoutSum returns a copy of a snapshot file without its trailing checksum. etcdutl hashkv modified this file, so the
// checksum is invalid and both implementations would reject it.
func withoutSum(t *testing.T, path string) string {
	t.Helper()
	data, err := os.ReadFile(filepath.Clean(path))
	check(t, err)
	if _, err := mvcc.OpenBytes(t.TempDir(), data); !errors.Is(err, mvcc.ErrDamaged) {
		t.Errorf("ours restores it: %v", err)
	}
	err = snapshot.NewV3(silent).Restore(snapshot.RestoreConfig{
		SnapshotPath: path, Name: "n1", OutputDataDir: filepath.Join(t.TempDir(), "restored"),
		PeerURLs: []string{"http://127.0.0.1:2380"}, InitialCluster: "n1=http://127.0.0.1:2380",
	})
	if err == nil || !strings.Contains(err.Error(), "expected sha256") {
		t.Errorf("etcdutl restores it: %v", err)
	}
	bare := filepath.Join(t.TempDir(), "bare.db")
	check(t, os.WriteFile(bare, data[:len(data)-sha256.Size], 0o600))
	return bare
}

// readCopies runs every tool on a copy of a database or snapshot file, because some tools modify their input.
func readCopies(t *testing.T, path string) {
	t.Helper()
	data, err := os.ReadFile(filepath.Clean(path))
	check(t, err)
	for _, read := range []func(*testing.T, string){checkDB, checkDumpDB} {
		again := filepath.Join(t.TempDir(), "db")
		check(t, os.WriteFile(again, data, 0o600))
		read(t, again)
	}
}
