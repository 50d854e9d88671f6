package httpserver

import (
	"fmt"
	"net/http"

	"etcdscope/cluster/etcdctl"
	"etcdscope/mvcc"
)

// clusterVersion is the version that the members agree on. It never changes, because they all run the same one.
const clusterVersion = mvcc.StorageVersion

// serveVersion serves /version. Gateway clients such as Patroni use it to choose between /v3beta/ and /v3/.
func serveVersion(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	write(w, fmt.Sprintf(`{"etcdserver":%q,"etcdcluster":%q,"storage":%q}`,
		etcdctl.ServerVersion, clusterVersion, mvcc.StorageVersion))
}
