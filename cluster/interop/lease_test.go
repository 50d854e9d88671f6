package interop

import (
	"path/filepath"
	"testing"

	etcdlease "go.etcd.io/etcd/server/v3/lease"
	"pgregory.net/rapid"

	"etcdscope/mvcc/lease"
)

// TestLeases grants, renews and revokes leases while keys are moved between them or deleted. Both lessors must accept
// the same operations and delete the same keys at the same revisions.
func TestLeases(t *testing.T) {
	checks(t, 100)
	dir, revoked := t.TempDir(), 0
	rapid.Check(t, func(t *rapid.T) {
		own := runDir(t, dir)
		ours := newBenchLessor(t, "ours", dir).(*oursLessor)
		etcd := newEtcdLessor(filepath.Join(own, "db"))
		for range rapid.IntRange(1, 100).Draw(t, "steps") {
			id, key := rapid.Int64Range(1, 5).Draw(t, "lease"), drawKey.Draw(t, "key")
			var err, wantErr error
			switch rapid.SampledFrom([]string{"grant", "put", "put", "put", "delete", "renew", "revoke"}).
				Draw(t, "step") {
			case "grant":
				err, wantErr = ours.grant(id, leaseTTL), etcd.grant(id, leaseTTL)
			case "put":
				if etcd.lessor.Lookup(etcdlease.LeaseID(id)) == nil {
					id = 0 // the server would have rejected it earlier
				}
				ours.put(key, id)
				etcd.put(key, id)
			case "delete":
				txn := ours.s.Write()
				txn.DeleteRange(key, nil, false)
				txn.End()
				ours.r.Assign(string(key), lease.ID(0))
				etcd.kv.DeleteRange(key, nil)
			case "renew":
				err, wantErr = ours.renew(id), etcd.renew(id)
			case "revoke":
				before := etcd.kv.Rev()
				err, wantErr = ours.revoke(id), etcd.revoke(id)
				revoked += int(etcd.kv.Rev() - before)
			}
			if (err == nil) != (wantErr == nil) || ours.s.Revision() != etcd.kv.Rev() {
				t.Fatalf("ours %v at %d, etcd %v at %d", err, ours.s.Revision(), wantErr, etcd.kv.Rev())
			}
		}
		compareHash(t, ours.s, &etcdStore{kv: etcd.kv}, 0)
		ours.close(t)
		etcd.close(t)
	})
	if revoked == 0 {
		t.Error("no lease took a key along")
	}
}
