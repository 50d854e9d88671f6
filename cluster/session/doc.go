// Package session adds history to a simulated cluster. It runs the cluster, checks invariants, records events, and
// supports seeking, branching, saving and loading.
//
// A session is defined by a configuration and a journal of commands, each with the event after which it was issued.
// Seeking replays from the nearest checkpoint. Panics in the simulation are recovered here and returned as errors.
//
// Start reading at session.go, then seek.go, branch.go and save.go.
package session
