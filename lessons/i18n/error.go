package i18n

import (
	"errors"
	"math"
	"strconv"
	"strings"

	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/locale"
)

// commandErrors is indexed by errdefs.Reason.
var commandErrors = Texts("error.*")

// Error returns the text of err, localizing every *errdefs.CommandError in it and an error that has a method In(Lang).
// Other text, such as a file name and line number, is unchanged.
func Error(l Lang, err error) string {
	text := err.Error()
	var own interface {
		error
		In(l Lang) string
	}
	if errors.As(err, &own) { // the error provides its own translation
		text = strings.Replace(text, own.Error(), own.In(l), 1)
	}
	for _, r := range findCommandErrors(err) {
		text = strings.Replace(text, r.Error(), commandError(l, r), 1)
	}
	return text
}

// findCommandErrors returns the command errors in the tree of err.
func findCommandErrors(err error) (all []*errdefs.CommandError) {
	switch e := err.(type) { //nolint:errorlint // this function does the unwrapping
	case *errdefs.CommandError:
		return []*errdefs.CommandError{e}
	case interface{ Unwrap() error }:
		return findCommandErrors(e.Unwrap())
	case interface{ Unwrap() []error }:
		for _, part := range e.Unwrap() {
			all = append(all, findCommandErrors(part)...)
		}
	}
	return all
}

func commandError(l Lang, r *errdefs.CommandError) string {
	return locale.Format(withPosition(l, commandErrors[string(r.Reason)][l], r),
		"member", Member(r.Member), "client", "c"+strconv.Itoa(r.Client),
		"n", strconv.FormatInt(r.N, 10), "of", strconv.FormatInt(r.Limit, 10), "for", r.Duration.String(),
		"text", r.Text, "known", alternatives(l, r.Alternatives), "flag", flagValues[r.Text][l],
		"state", ContenderState(l, r.State), "why", r.Detail, "said", parenthesized(l, r.Detail),
		"word", quoteInput(l, r.Text), "what", nouns[string(r.Noun)][l], "write", r.Hint, "range", numberRange(l, r),
		"instead", advice(l, r), "so", hintClause(l, r.Hint),
	)
}

// parenthesized returns why in parentheses, or "" if it is empty.
func parenthesized(l Lang, why string) string {
	if why == "" {
		return ""
	}
	return Text("word.brackets").In(l, "why", why)
}

// nouns is indexed by errdefs.Noun.
var nouns = Texts("thing.*")

// withPosition inserts the line and column of r before the colon that separates the problem from the advice.
func withPosition(l Lang, text string, r *errdefs.CommandError) string {
	at := ""
	switch {
	case r.Column == 0:
		return text
	case r.Line > 1:
		at = Text("error-more.line-column").With(l, "line", r.Line, "column", r.Column)
	default:
		at = Text("error-more.column").With(l, "column", r.Column)
	}
	colon := Text("error-more.colon")[l]
	fact, advice, more := strings.Cut(text, colon)
	if !more {
		return text + at
	}
	return fact + at + colon + advice
}

// maxInputRunes limits how much of the user's input an error repeats.
const maxInputRunes = 60

// quoteInput quotes the user's input. Chinese uses quotes only if the input is empty, or contains spaces or unprintable
// characters.
func quoteInput(l Lang, text string) string {
	if runes := []rune(text); len(runes) > maxInputRunes {
		text = string(runes[:maxInputRunes]) + "…"
	}
	quoted := strconv.Quote(text)
	switch drawn := strings.ReplaceAll(quoted, `\"`, `"`) == `"`+text+`"`; {
	case drawn && l == Chinese && text != "" && !strings.Contains(text, " "):
		return text
	case drawn && strings.Contains(text, `"`):
		return "'" + text + "'"
	}
	return quoted
}

// alternatives joins its arguments as in "a, b or c".
func alternatives(l Lang, text []string) string {
	last := len(text) - 1
	if last < 1 {
		return strings.Join(text, "")
	}
	return strings.Join(text[:last], Text("word.list-comma")[l]) + Text("word.or")[l] + text[last]
}

// advice tells the user what to write instead of an unknown word. An unknown name in a predicate may be a string that
// lacks its quotes.
func advice(l Lang, r *errdefs.CommandError) string {
	write, quoted := suggestion(l, r), Text("error-more.quotes")
	if r.Noun != errdefs.Name {
		return write
	}
	if r.Suggestion != "" { // the suggestion ends with a question mark
		quoted = Text("error-more.quotes-behind-question")
	}
	return write + locale.Format(quoted[l], "text", r.Text)
}

// suggestion names the most similar known word, or else all known words, or else where they are listed.
func suggestion(l Lang, r *errdefs.CommandError) string {
	switch {
	case r.Suggestion != "":
		return locale.Format(Text("error-more.did-you-mean")[l], "near", r.Suggestion)
	case len(r.Alternatives) > 0:
		return locale.Format(Text("error-more.want")[l], "known", alternatives(l, r.Alternatives))
	}
	return locale.Format(Text("error-more.page")[l], "page", r.Hint)
}

// numberRange describes the valid range of a number.
func numberRange(l Lang, r *errdefs.CommandError) string {
	if r.Limit > math.MaxInt32 {
		return Text("error-more.from").With(l, "from", r.N)
	}
	return Text("error-more.from-to").With(l, "from", r.N, "to", r.Limit)
}

// flagValues describes the values of each of etcd's flags.
var flagValues = Texts("flag.*")

// hintClause returns a clause that suggests typing the text write instead. It returns "" if write is empty.
func hintClause(l Lang, write string) string {
	if write == "" {
		return ""
	}
	return Text("error-more.write")[l] + write
}
