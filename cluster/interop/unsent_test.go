package interop

import (
	"testing"

	"go.etcd.io/etcd/client/pkg/v3/types"

	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
)

// TestAddresses checks that our client rejects the same peer URLs as etcd's, with the same messages.
func TestAddresses(t *testing.T) {
	for _, address := range []string{
		"n4", "n4:2380", "http://n4", "http://n4:2380/", "http://n4:2380/x", "http://n4:2380", "https://[::1]:2380",
		"https://::1:2380", "unix://n4", "unixs:x", "ftp://n4:2380", "http://%zz", "http://a:1,http://b", ":",
	} {
		r := begin(t, config.Config{Seed: 1, Nodes: 3})
		r.awaitLeader()
		r.do("member add n4 --peer-urls "+address, "run 300ms")
		want := ""
		if _, err := types.NewURLs(api.PeerURLs(address, 4)); err != nil {
			want = err.Error()
		}
		ops := r.View().Ops
		if got := ops[len(ops)-1].Err; got != want {
			t.Errorf("%s: got %q, etcd's client returns %q", address, got, want)
		}
	}
}
