// Package talk parses a script as a presentation: a sequence of captioned scenes and the commands between them.
//
// A script has one command of package command per line. The same file can be run headless, played, presented or
// recorded. This package only parses it.
//
// Start reading at talk.go. The built-in talks are scenes/*.txt; docs/talks.md explains how to write one.
package talk
