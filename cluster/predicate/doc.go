// Package predicate implements boolean expressions over the state and history of a run, such as size(leaders()) == 1.
// They are used for lesson goals, breakpoints and "run until". A predicate is compiled once and evaluated after every
// event.
//
// A comparison that refers to something that does not exist is false rather than an error. Evaluation has no side
// effects and its cost is bounded.
//
// Start reading at predicate.go, then functions.go (the function registry) and resolve.go (name resolution).
package predicate
