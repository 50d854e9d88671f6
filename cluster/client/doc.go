// Package client simulates etcd clients: endpoint selection, timeouts, retries, auth tokens, keep-alives, watches,
// locks and elections.
//
// The clients follow the behavior of etcd's clientv3 and access the cluster only through the Env interface.
//
// Start reading at client.go (requests) and response.go (responses). The lock protocol is in lock.go.
package client
