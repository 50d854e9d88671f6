// Package raft implements the Raft consensus algorithm, following the design of etcd's Raft library.
//
// A [Node] is a deterministic state machine. Its caller, the driver, passes it one input at a time (Tick, Step,
// Propose, ProposeConfChange, ReadIndex, TransferLeader, Campaign, Durable, Applied, Compact and so on) and collects
// numbered [Ready] values and [TraceEvent] values. A node does not read a clock, generate random numbers, perform I/O,
// start goroutines or iterate over maps, so the same Config, Persisted state and inputs always produce the same
// outputs.
//
// A Ready lists the work that the driver must do. A leader's Msgs may be sent immediately (thesis §10.2.1). Those of
// other roles must wait until the Ready is durable, because a vote request describes a log and a term that must survive
// a crash. AfterSync holds votes and acknowledgements, which may be sent only after Durable. The driver decides when
// each step happens, and may crash between any two.
//
// The state machine must never be persisted ahead of the log: New fails if the applied index exceeds the last index.
// The driver must therefore call Durable only after the Ready has reached stable storage. Committed then contains only
// entries that a power loss cannot remove from the local log.
//
// For a committed configuration change, the driver calls ApplyConfChange and then Applied. To enable snapshot transfer
// it calls OfferSnapshot, and attaches the data to each MsgSnap itself.
//
// Where etcd panics on a state that a correct cluster cannot reach, the node records a TraceViolation and continues.
//
// Start reading at node.go (inputs) and ready.go (outputs). Then election.go, vote.go, proposal.go, replication.go,
// append.go, commit.go, snapshot.go, membership.go, transfer.go and readindex.go each cover one topic of Ongaro's
// thesis. rules.go lists the rules that a TraceEvent can cite, and switches.go those that can be disabled.
package raft

//go:generate go run golang.org/x/tools/cmd/stringer@v0.54.0 -type Condition -output names_string.go
