// Package explain says what a run is about at a moment: which member leads, which asks for votes, which write waits for
// which member.
//
// It reads a view and the newest events and answers with codes and numbers, the same for the same moment, whatever was
// shown before; package i18n has the words, tui/stage the picture. It changes nothing, judges nothing, and never says
// what is not so: every seat is a member that answered.
//
// Start reading at moment.go, then choose.go.
package explain

//go:generate go run golang.org/x/tools/cmd/stringer@v0.54.0 -type Kind,Reason,Statement,Cause,Silence -output names_string.go
