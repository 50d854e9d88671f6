package i18n

import (
	"errors"
	"math"
	"strconv"
	"strings"

	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/locale"
)

// refusals say why a command makes no sense, and what to write instead. Like all errors they begin small.
var refusals = Texts("error.*")

// Error is the text of an error for the user who gave the command. Other errors stay as they are, and so does text
// around a refusal, such as the line of a script.
func Error(l Lang, err error) string {
	text := err.Error()
	var own interface {
		error
		In(l Lang) string
	}
	if errors.As(err, &own) { // it has words of its own
		text = strings.Replace(text, own.Error(), own.In(l), 1)
	}
	for _, r := range refused(err) {
		text = strings.Replace(text, r.Error(), reason(l, r), 1)
	}
	return text
}

// refused finds the refusals in an error.
func refused(err error) (all []*errdefs.CommandError) {
	switch e := err.(type) { //nolint:errorlint // it unwraps itself
	case *errdefs.CommandError:
		return []*errdefs.CommandError{e}
	case interface{ Unwrap() error }:
		return refused(e.Unwrap())
	case interface{ Unwrap() []error }:
		for _, part := range e.Unwrap() {
			all = append(all, refused(part)...)
		}
	}
	return all
}

func reason(l Lang, r *errdefs.CommandError) string {
	return locale.Format(placed(l, refusals[string(r.Reason)][l], r),
		"member", Member(r.Member), "client", "c"+strconv.Itoa(r.Client),
		"n", strconv.FormatInt(r.N, 10), "of", strconv.FormatInt(r.Of, 10), "for", r.Duration.String(),
		"text", r.Text, "known", either(l, r.Known), "flag", flags[r.Text][l],
		"state", ContenderState(l, r.State), "why", r.Detail, "said", bracket(l, r.Detail),
		"word", word(l, r.Text), "what", things[string(r.Noun)][l], "write", r.Hint, "range", numbers(l, r),
		"instead", instead(l, r), "so", so(l, r.Hint),
	)
}

// bracket adds the words of another program, such as the operating system, if there are any.
func bracket(l Lang, why string) string {
	if why == "" {
		return ""
	}
	return Text("word.brackets").In(l, "why", why)
}

// things name what a word should have named.
var things = Texts("thing.*")

// placed puts the place of a mistake behind what is wrong, before what to write instead.
func placed(l Lang, words string, r *errdefs.CommandError) string {
	at := ""
	switch {
	case r.Column == 0:
		return words
	case r.Line > 1:
		at = Text("error-more.line-column").With(l, "line", r.Line, "column", r.Column)
	default:
		at = Text("error-more.column").With(l, "column", r.Column)
	}
	colon := Text("error-more.colon")[l]
	fact, advice, more := strings.Cut(words, colon)
	if !more {
		return words + at
	}
	return fact + at + colon + advice
}

// longestWord is how much of a word is repeated: a file may hold long ones.
const longestWord = 60

// word repeats what the user wrote. Chinese needs quotes only around what is empty, has blanks or cannot be drawn.
func word(l Lang, text string) string {
	if runes := []rune(text); len(runes) > longestWord {
		text = string(runes[:longestWord]) + "…"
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

// either lists what would do.
func either(l Lang, words []string) string {
	last := len(words) - 1
	if last < 1 {
		return strings.Join(words, "")
	}
	return strings.Join(words[:last], Text("word.list-comma")[l]) + Text("word.or")[l] + words[last]
}

// instead says what to write. A user who compares with a text may only have forgotten its quotes.
func instead(l Lang, r *errdefs.CommandError) string {
	write, quoted := meant(l, r), Text("error-more.quotes")
	if r.Noun != errdefs.Name {
		return write
	}
	if r.Suggestion != "" { // that was a question
		quoted = Text("error-more.quotes-behind-question")
	}
	return write + locale.Format(quoted[l], "text", r.Text)
}

// meant names the word that was probably meant, or all that would do, or where they are listed.
func meant(l Lang, r *errdefs.CommandError) string {
	switch {
	case r.Suggestion != "":
		return locale.Format(Text("error-more.did-you-mean")[l], "near", r.Suggestion)
	case len(r.Known) > 0:
		return locale.Format(Text("error-more.want")[l], "known", either(l, r.Known))
	}
	return locale.Format(Text("error-more.page")[l], "page", r.Hint)
}

// numbers say which ones would do.
func numbers(l Lang, r *errdefs.CommandError) string {
	if r.Of > math.MaxInt32 {
		return Text("error-more.from").With(l, "from", r.N)
	}
	return Text("error-more.from-to").With(l, "from", r.N, "to", r.Of)
}

// flags say which values a flag takes.
var flags = Texts("flag.*")

// so is what to write instead, if that is known.
func so(l Lang, write string) string {
	if write == "" {
		return ""
	}
	return Text("error-more.write")[l] + write
}
