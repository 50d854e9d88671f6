// Package event defines the events of a simulation. An [Event] records one atomic step: which member took it, when,
// what caused it and what resulted. A [ScheduledEvent] is a step that has yet to happen.
//
// Events are immutable once recorded. Commands are defined in package control, client requests in package api, and the
// state between two events in package state.
package event

//go:generate go run golang.org/x/tools/cmd/stringer@v0.54.0 -type TransitionKind -output names_string.go
