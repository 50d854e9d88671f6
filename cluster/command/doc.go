// Package command implements the command language used by the prompt, key bindings, lessons, tests and recordings.
//
// A registry describes each command's syntax, flags and example. Parse turns a line into a Call, which package session
// executes. Most faults have their own file, such as hold.go, which parses, formats, validates and applies the fault.
// Predicates are compiled by package predicate.
//
// Start reading at registry.go and parse.go, then hold.go.
package command
