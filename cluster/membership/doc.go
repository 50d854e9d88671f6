// Package membership tracks the members of a cluster as one member has applied them: voters, learners and removed IDs.
// It validates configuration changes and stores the result in etcd's format. It corresponds to etcd's package
// etcdserver/api/membership.
//
// The package does not propose changes; package server does, and applies them here once they are committed.
package membership
