// Package explain classifies the state of a cluster for narration: which member is leader, which is campaigning, and
// what a write is waiting for.
//
// It reads a view and the recent events and returns codes and numbers, which package i18n turns into text. The result
// depends only on the Instant, not on earlier calls. The package does not modify the simulation or check invariants.
//
// Start reading at situation.go, then choose.go. Causal explanations begin in why.go.
package explain

//go:generate go run golang.org/x/tools/cmd/stringer@v0.54.0 -type Kind,Reason,Statement,Cause,HeartbeatFault -output names_string.go
