// Package lessons parses, plays and verifies guided lessons. Each is one Markdown file, in English, Simplified Chinese
// or both.
//
// A lesson is data: it cannot start programs, open files or use the network. It changes the simulation through the
// commands of package command and inspects it through predicates. Rendering is left to package tui, which uses
// Player.View, and storage to the callers of Progress.Save and LoadProgress.
//
// Start reading at lesson.go (the data model) and parse.go (the file format), then player.go and verify.go. The
// built-in lessons are course/*.md; docs/lessons.md describes the format.
package lessons
