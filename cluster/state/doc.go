// Package state defines read-only views of a simulation: members, disks, links, messages in flight and clients.
//
// A [View] is immutable and remains valid after the simulation advances. Views are for observers such as the UI,
// predicates and invariant checks; simulated members never read them.
package state

//go:generate go run golang.org/x/tools/cmd/stringer@v0.54.0 -type LockCondition -output names_string.go
