// Package invariant checks the safety properties of Raft and etcd after every event of a simulation.
//
// Most invariants are implemented in a file of the same name. A Checker receives every event once, in order. It keeps
// ghost state that no member has access to, such as the leader of each term and the term in which each entry was
// committed. It only reports violations: it never modifies or stops the simulation.
//
// Start reading at checker.go, then election_safety.go and log_matching.go.
package invariant

//go:generate go run golang.org/x/tools/cmd/stringer@v0.54.0 -type ViolationKind -output names_string.go
