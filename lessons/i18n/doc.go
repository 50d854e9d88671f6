// Package i18n has the sentences that the program says of a run, English and Chinese side by side.
//
// It is given codes and numbers (package lessons/explain) and gives back words: a headline for the last row of a
// lecture hall, one sentence, and its reason. Refusals, replies and rules have their words here, too; the panes have a
// package. It decides nothing, and it never repeats words of the engine. What a client wrote is shortened and cannot
// end a line or look like a key; the code that draws it escapes what a terminal would obey.
//
// The sentences themselves are text, in the folder book. Start reading there, at what-happens.txt, then at
// narration.go; book.go reads them, and pair.go puts arguments into them.
package i18n

//go:generate go run golang.org/x/tools/cmd/stringer@v0.54.0 -type Label -output names_string.go
