// Package cluster is a discrete-event simulator of an etcd cluster. It runs the servers, network, disks and clients in
// one process.
//
// A run is deterministic: it depends only on the Config, the commands, and the event at which each command was issued.
// The package must not start goroutines, read the wall clock or depend on map iteration order. History is kept by
// package session, and invariants are checked by package invariant. Protocol logic belongs in packages server and
// client.
//
// Start with [Cluster.Step] in cluster.go, then read faults.go for fault injection and host.go for the environment in
// which a server runs.
package cluster
