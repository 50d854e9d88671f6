// Package panes puts the longer sentences of the panes together, from what package lessons/explain/trace has found. It
// decides nothing; what a pane says in one piece it finds in the book itself.
//
// Start reading at requestpath.go.
package panes
