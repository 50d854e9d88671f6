// Package errdefs defines the errors with which commands are rejected. A [CommandError] carries a [Reason] and its
// parameters, so that package i18n can render it in the user's language.
package errdefs

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/suggest"
	"etcdscope/raft"
)

// CommandError describes why a command was rejected. Only the fields that its Reason needs are set.
type CommandError struct {
	Reason       Reason
	Member       raft.ID
	Client       int
	N, Limit     int64 // offending number, and the limit or term that it conflicts with
	Duration     clock.Time
	Text         string   // offending argument
	Noun         Noun     // kind of name that Text should have been
	Detail       string   // underlying error, such as one from etcd or the file system
	State        string   // state of a lock or election, such as "waiting"
	Alternatives []string // valid alternatives to Text
	Suggestion   string   // element of Alternatives that is closest to Text
	Hint         string   // correct usage, such as "put KEY VALUE"

	Line   int // 1-based line in multi-line input, or 0
	Column int // 1-based column in runes, or 0 if unknown
}

// Error returns an English message such as "member n2 is down". Text from the user is truncated and quoted. Use
// i18n.Error for a localized message that also suggests a remedy.
func (e *CommandError) Error() string {
	template := cmp.Or(messages[e.Reason], "command rejected: "+string(e.Reason))
	text := strings.NewReplacer(
		"{member}", fmt.Sprintf("n%d", uint64(e.Member)), "{client}", "c"+strconv.Itoa(e.Client),
		"{n}", strconv.FormatInt(e.N, 10), "{of}", strconv.FormatInt(e.Limit, 10), "{duration}", e.Duration.Short(),
		"{text}", fmt.Sprintf("%.60q", e.Text), "{hint}", fmt.Sprintf("%.60q", e.Hint),
		"{noun}", string(e.Noun), "{known}", fmt.Sprintf("%.60q", e.Alternatives),
	).Replace(template)
	switch {
	case e.Line > 0 && e.Column > 0:
		text = fmt.Sprintf("line %d, column %d: %s", e.Line, e.Column, text)
	case e.Line > 0:
		text = fmt.Sprintf("line %d: %s", e.Line, text)
	case e.Column > 0:
		text = fmt.Sprintf("column %d: %s", e.Column, text)
	}
	if e.Detail != "" {
		text += fmt.Sprintf(": %.200q", e.Detail)
	}
	if e.Suggestion != "" {
		text += fmt.Sprintf(" (did you mean %.60q?)", e.Suggestion)
	}
	return text
}

// Unwrap returns the Reason, so that errors.Is(err, errdefs.MemberDown) works.
func (e *CommandError) Unwrap() error { return e.Reason }

// AtColumn sets the column of e and returns e.
func AtColumn(column int, e *CommandError) *CommandError {
	e.Column = column
	return e
}

// UnknownName returns an Unknown error for a name that is not in known, with the closest match as its suggestion.
func UnknownName(noun Noun, name string, known []string) *CommandError {
	return &CommandError{
		Reason: Unknown, Noun: noun, Text: name, Alternatives: known, Suggestion: suggest.Word(name, known),
	}
}

// UnknownNameWithDocs is like UnknownName, but refers to a documentation page if there are too many valid names to
// list.
func UnknownNameWithDocs(noun Noun, name string, known []string, page string) *CommandError {
	const maxListed = 40
	e := UnknownName(noun, name, known)
	if len(known) > maxListed {
		e.Alternatives, e.Hint = nil, page
	}
	return e
}

// TooLongError returns the error for a text that is longer than limit bytes.
func TooLongError(text string, limit int) *CommandError {
	return &CommandError{Reason: TooLong, N: int64(len(text)), Limit: int64(limit)}
}
