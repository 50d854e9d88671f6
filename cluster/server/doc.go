// Package server implements one etcd member. It corresponds to etcd's package etcdserver.
//
// A Server is a deterministic state machine with no goroutines. It receives client requests, Raft messages and
// scheduled tasks, and reaches the outside only through its Host. An operation that takes time, such as an fsync, is
// split into tasks that the Host hands back when they are due. The package knows nothing about clients, the network or
// the simulation.
//
// # Components
//
// Each component owns its state and declares its dependencies as its first fields. No component refers to the Server.
// Calls in that direction go through small handler interfaces, which the Server implements in handlers.go.
//
//	component          responsibility                             counterpart in etcd
//	raftTransport      Raft messages to and from peers            rafthttp.Transport
//	raftNode           the Ready loop                             raftNode
//	storage            WAL and snapshot files                     storage.Storage
//	proposer           requests that wait for their entry         processInternalRaftRequestOnce
//	applyLoop          the queue of committed entries             EtcdServer.applyAll
//	applierV3          applying one request                       package apply
//	stateMachine       keys, leases, members, users and alarms    apply.ApplierOptions
//	batchTx            periodic backend commits                   backend.BatchTx
//	readLoop           linearizable reads                         package read
//	readiness          when to start serving clients              publishV3, ReadyNotify
//	snapshotter        creating and installing snapshots          snapshot, applySnapshot
//	watchServer        clients' watch streams                     v3rpc.watchServer
//	leaseServer        lease requests                             LeaseRenew, package leasehttp
//	leaseExpirer       revoking expired leases                    revokeExpiredLeases
//	authServer         logins, users and roles                    EtcdServer.Authenticate
//	clusterServer      membership changes                         v3rpc.ClusterServer
//	maintenanceServer  status, hashes, backups, MoveLeader        v3rpc.maintenanceServer
//	compactor          deleting compacted revisions               store.scheduleCompaction
//	autoCompactor      automatic compaction                       package v3compactor
//	defragmenter       defragmentation                            backend.Defrag
//	corruptionChecker  comparing hashes between members           corruptionChecker
//	DataDir            the files that survive a crash             the data directory
//	restorer           building a data directory from a backup    etcdutl snapshot restore
//
// Components share a few method names. inject sets the dependencies, and unshare completes a shallow copy for
// Server.Clone. cancel drops a request whose client has given up, and resetConnections fails all open requests when the
// process ends.
//
// To follow a write, read request.go, proposer.go, raftnode.go, applyloop.go and applier.go in that order.
//
// # Events
//
// Every step is recorded in an event.Event, by convention the parameter e. A parameter named cause is the ID of the
// event that led to the step. A method that runs a task reports whether anything happened; if not, the Host discards
// the event.
package server
