// Package plain implements the line-oriented interface (--plain) for screen readers, pipes, transcripts and dumb
// terminals.
//
// [Run] reads commands and narrates what happens. Package explain classifies each situation, package i18n turns it into
// a sentence, and each is printed once, when it arises. All commands of package command are available, and built-ins
// replace the keys of the full-screen interface. The output contains no escape sequences or symbols that cannot be
// spoken, does not depend on the wall clock, and is never redrawn.
package plain
