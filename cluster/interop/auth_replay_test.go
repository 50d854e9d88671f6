package interop

import (
	"fmt"
	"iter"
	"os"
	"path/filepath"
	"strings"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/embed"
	"go.etcd.io/etcd/server/v3/storage/backend"
	"go.etcd.io/etcd/server/v3/storage/schema"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/mvcc"
)

// TestEtcdAllowsTheSame runs random requests by several users while their roles change. A real etcd then replays the
// whole log on an earlier database, and must arrive at the same keys at every revision and at byte-identical users and
// roles.
func TestEtcdAllowsTheSame(t *testing.T) {
	for seed := range uint64(4 * scale()) {
		nodes := 1 + int(seed%2)*2
		t.Run(fmt.Sprintf("seed=%d/nodes=%d", seed, nodes), func(t *testing.T) {
			cfg := config.Config{
				Seed:    seed,
				Nodes:   nodes,
				Profile: "etcd",
			} // the membership is rebuilt from the full log
			s, err := session.New(cfg, session.Options{Dir: t.TempDir()})
			check(t, err)
			t.Cleanup(func() { check(t, s.Close()) })
			r := run{s, t}
			r.awaitLeader()
			before := exported(r, 1)
			asked := sendRandomRequests(r, seed)
			after := exported(r, 1)
			ours := authRows(t, dbOf(after))
			data, err := os.ReadFile(filepath.Clean(dbOf(before)))
			check(t, err)
			check(t, os.WriteFile(dbOf(after), data, 0o600))
			e := startEtcdAt(t, after, nodes > 1)
			compareKeys(t, e, r.View().Members[0].Store)
			for name, bucket := range map[string]backend.Bucket{
				"auth": schema.Auth, "authUsers": schema.AuthUsers, "authRoles": schema.AuthRoles,
			} {
				sameText(t, name, fmt.Sprintf("%q", rowsOf(t, e, bucket)), fmt.Sprintf("%q", ours[name]))
			}
			if asked[api.OpDone] < 20 || asked[api.OpFailed] < 20 {
				t.Errorf("%d requests were allowed and %d denied: too few for a meaningful test", asked[1], asked[2])
			}
		})
	}
}

// sendRandomRequests creates users and sends random requests as them. It returns the number of requests in each final
// state.
func sendRandomRequests(r run, seed uint64) (states [4]int) {
	drawn := uint64(0)
	intn := func(n int) int {
		drawn++
		return int(clock.Rand(seed, 77, 0, 0, drawn) % uint64(n))
	}
	r.do(
		"user add root:r", "user grant-role root root", "user add alice:a", "user add bob:b", "role add one",
		"role add two", "role grant-permission one readwrite b d", "role grant-permission one read a",
		"role grant-permission two write c --from-key", "user grant-role alice one", "user grant-role bob two",
		"lease grant 3600 --tag l", "run 1s", "auth enable", "run 1s",
	)
	for i := range 150 {
		r.do(request(intn, i), fmt.Sprintf("run %dms", 1+intn(40)))
	}
	r.do("run 4s")
	r.fine()
	for _, o := range r.View().Ops {
		states[o.State]++
	}
	return states
}

// request returns a random request.
func request(intn func(n int) int, i int) string {
	pick := func(list ...string) string { return list[intn(len(list))] }
	key := func() string { return pick("a", "b", "bb", "c", "d", "e") }
	span := func() string { return pick(key(), key()+" "+key(), key()+" --prefix", key()+" --from-key") }
	if intn(12) == 0 {
		return pick(
			"role grant-permission one "+pick(
				"read",
				"write",
				"readwrite",
			)+" "+span(),
			"role revoke-permission one b d",
			"role grant-permission one readwrite b d",
			"user revoke-role alice one",
			"user grant-role alice one",
			"user grant-role alice two",
			"user revoke-role alice two",
			"role delete none",
			"user get alice",
		) + " --user root:r --by c9"
	}
	op := func() string {
		return pick(
			fmt.Sprintf("put %s %d", key(), i),
			"get "+span(),
			"del "+span(),
			fmt.Sprintf("put %s t%d", key(), i),
		)
	}
	line := pick(
		fmt.Sprintf("put %s %d", key(), i), fmt.Sprintf("put %s %d --prev-kv", key(), i),
		fmt.Sprintf("put %s %d --lease l", key(), i), "del "+span(), "del "+span()+" --prev-kv",
		fmt.Sprintf("txn if mod(%s) > 0 then %s else %s", key(), op(), op()),
		fmt.Sprintf("txn then (txn if version(%s) > 1 then %s)", key(), op()), "get "+span(), "lease grant 3600",
	)
	return line + pick(" --user alice:a --by c2", " --user bob:b --by c3", " --user root:r --by c4", " --by c5")
}

// compareKeys reads every revision from etcd, as root.
func compareKeys(t *testing.T, e *embed.Etcd, ours *mvcc.View) {
	t.Helper()
	root := logIn(t, e, "root", "r")
	for rev := int64(2); rev <= ours.Revision; rev++ {
		got, err := root.Get(within(t), "", clientv3.WithPrefix(), clientv3.WithRev(rev))
		check(t, err)
		if got.Header.Revision != ours.Revision {
			t.Fatalf("etcd is at revision %d, ours at %d", got.Header.Revision, ours.Revision)
		}
		what := fmt.Sprint("etcd at revision ", rev)
		sameText(t, what, keyText(fromKeyValues(got.Kvs...)), keyText(keysAt(ours, rev)))
	}
}

// authRows returns the rows of the auth buckets in a file, by bucket.
func authRows(t *testing.T, path string) map[string]map[string]string {
	t.Helper()
	out := map[string]map[string]string{}
	check(t, mvcc.ScanFile(t.TempDir(), path, func(bucket string, rows iter.Seq2[[]byte, []byte]) error {
		if strings.HasPrefix(bucket, "auth") {
			out[bucket] = map[string]string{}
			for k, v := range rows {
				out[bucket][string(k)] = string(v)
			}
		}
		return nil
	}))
	return out
}

// rowsOf returns the rows of a bucket of a running etcd.
func rowsOf(t *testing.T, e *embed.Etcd, b backend.Bucket) map[string]string {
	t.Helper()
	out := map[string]string{}
	tx := e.Server.Backend().ReadTx()
	tx.RLock()
	defer tx.RUnlock()
	check(t, tx.UnsafeForEach(b, func(k, v []byte) error {
		out[string(k)] = string(v)
		return nil
	}))
	return out
}
