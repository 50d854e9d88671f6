package shellwords

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"etcdscope/cluster/errdefs"
)

// MaxLineLen is the maximum length of an input line in bytes.
const MaxLineLen = 4096

// Word is a token with its quotes and escapes removed.
type Word struct {
	Text     string
	Col      int  // 1-based rune position
	Unquoted bool // does not start with a quote or escape, so it may be a flag or keyword
}

// Reader splits a line into words like a shell. Spaces separate words, double quotes allow backslash escapes, single
// quotes are literal, and a lone # starts a comment.
type Reader struct {
	runes []rune
	pos   int

	// Punctuation makes ";", "(" and ")" separate words, except for parentheses within a word, as in mod(x).
	Punctuation bool
}

// New returns a Reader for line. It fails if line contains invalid UTF-8 or a control character other than tab.
func New(line string) (*Reader, *errdefs.CommandError) {
	l := &Reader{runes: []rune(line)}
	for i, r := range l.runes { // invalid UTF-8 was decoded as RuneError
		if r != '\t' && unicode.IsControl(r) || r == utf8.RuneError && !utf8.ValidString(line) {
			return nil, errdefs.AtColumn(i+1, &errdefs.CommandError{Reason: errdefs.BadCharacter})
		}
	}
	return l, nil
}

// IsSpace reports whether r separates words. It includes the ideographic space that Chinese input methods produce.
func IsSpace(r rune) bool { return r == ' ' || r == '\t' || r == '\u3000' || r == '\u00a0' }

func (l *Reader) skipSpaces() {
	for l.pos < len(l.runes) && IsSpace(l.runes[l.pos]) {
		l.pos++
	}
}

// AtEnd skips spaces and reports whether no words remain.
func (l *Reader) AtEnd() bool {
	l.skipSpaces()
	if l.pos == len(l.runes) {
		return true
	}
	return l.runes[l.pos] == '#' && (l.pos+1 == len(l.runes) || IsSpace(l.runes[l.pos+1]))
}

// Rest returns the unread part of the line verbatim, without surrounding spaces, and its column.
func (l *Reader) Rest() (string, int) {
	l.skipSpaces()
	return strings.TrimRightFunc(string(l.runes[l.pos:]), IsSpace), l.pos + 1
}

// Offset returns the number of runes that have been read.
func (l *Reader) Offset() int { return l.pos }

// EndOfLine returns an empty word positioned just after the end of the line, for error reporting.
func (l *Reader) EndOfLine() Word { return Word{Col: len(l.runes) + 1} }

// Next returns the next word; ok is false at the end.
func (l *Reader) Next() (w Word, ok bool, err *errdefs.CommandError) {
	if l.AtEnd() {
		return Word{}, false, nil
	}
	w = Word{Col: l.pos + 1, Unquoted: true}
	if l.Punctuation && strings.ContainsRune(";()", l.runes[l.pos]) {
		w.Text = string(l.runes[l.pos])
		l.pos++
		return w, true, nil
	}
	var b strings.Builder
	depth := 0
	for l.pos < len(l.runes) && !IsSpace(l.runes[l.pos]) {
		r := l.runes[l.pos]
		if l.ends(r, &depth) {
			break
		}
		switch r {
		case '"', '\'':
			w.Unquoted = w.Unquoted && b.Len() > 0 // --user="a b" is still a flag
			if err := l.quoted(&b, r); err != nil {
				return w, false, err
			}
		case '\\':
			w.Unquoted = w.Unquoted && b.Len() > 0
			if err := l.escape(&b); err != nil {
				return w, false, err
			}
		default:
			b.WriteRune(r)
			l.pos++
		}
	}
	w.Text = b.String()
	return w, true, nil
}

// ends reports whether the punctuation character r terminates the current word. The parameter depth counts the
// parentheses that are open within the word.
func (l *Reader) ends(r rune, depth *int) bool {
	switch {
	case !l.Punctuation:
		return false
	case r == '(':
		*depth++
	case r == ')':
		*depth--
	}
	return r == ';' || *depth < 0
}

// quoted consumes a quoted string, including both quotes, and appends its contents to b.
func (l *Reader) quoted(b *strings.Builder, quote rune) *errdefs.CommandError {
	start := l.pos
	l.pos++
	for l.pos < len(l.runes) {
		switch r := l.runes[l.pos]; {
		case r == quote:
			l.pos++
			return nil
		case r == '\\' && quote == '"':
			if err := l.escape(b); err != nil {
				return err
			}
		default:
			b.WriteRune(r)
			l.pos++
		}
	}
	return errdefs.AtColumn(start+1, &errdefs.CommandError{Reason: errdefs.UnterminatedQuote, Text: string(quote)})
}

// escape consumes a backslash escape and appends its value to b.
func (l *Reader) escape(b *strings.Builder) *errdefs.CommandError {
	start := l.pos
	l.pos++
	if l.pos == len(l.runes) {
		return badEscape(start, `\`)
	}
	r := l.runes[l.pos]
	l.pos++
	switch {
	case r == 'n':
		b.WriteByte('\n')
	case r == 't':
		b.WriteByte('\t')
	case r == 'r':
		b.WriteByte('\r')
	case r == 'x':
		return l.hex(b, start)
	case unicode.IsLetter(r) || unicode.IsDigit(r):
		return badEscape(start, `\`+string(r))
	default:
		b.WriteRune(r)
	}
	return nil
}

func (l *Reader) hex(b *strings.Builder, start int) *errdefs.CommandError {
	value := 0
	for range 2 {
		digit := -1
		if l.pos < len(l.runes) {
			digit = strings.IndexRune("0123456789abcdef", unicode.ToLower(l.runes[l.pos]))
		}
		if digit < 0 {
			return badEscape(start, `\x`)
		}
		value = value*16 + digit
		l.pos++
	}
	b.WriteByte(byte(value))
	return nil
}

func badEscape(start int, text string) *errdefs.CommandError {
	return errdefs.AtColumn(start+1, &errdefs.CommandError{Reason: errdefs.BadEscape, Text: text})
}

// Quote returns text quoted if necessary, so that a Reader parses it as one word that is not a flag, option or comment.
func Quote(text string) string {
	if IsPlain(text) {
		return text
	}
	return ForceQuote(text)
}

// ForceQuote returns text in double quotes, with special characters escaped.
func ForceQuote(text string) string {
	var b strings.Builder
	b.WriteByte('"')
	for i := 0; i < len(text); {
		r, size := utf8.DecodeRuneInString(text[i:])
		switch {
		case r == '"' || r == '\\':
			b.WriteByte('\\')
			b.WriteRune(r)
		case r == '\n':
			b.WriteString(`\n`)
		case r == '\t':
			b.WriteString(`\t`)
		case r == '\r':
			b.WriteString(`\r`)
		case r == utf8.RuneError && size <= 1, unicode.IsControl(r):
			for _, c := range []byte(text[i : i+size]) {
				fmt.Fprintf(&b, `\x%02x`, c)
			}
		default:
			b.WriteRune(r)
		}
		i += size
	}
	b.WriteByte('"')
	return b.String()
}

// IsPlain reports whether text can be used as a key or value without quotes.
func IsPlain(text string) bool {
	if text == "" || text[0] == '-' || text[0] == '#' || IsOption(text) {
		return false
	}
	for _, r := range text {
		switch {
		case r == utf8.RuneError, r == '"', r == '\'', r == '\\', IsSpace(r), unicode.IsControl(r):
			return false
		}
	}
	return true
}

// IsOption reports whether text is an option name that may be written without dashes.
func IsOption(text string) bool {
	return text == "via" || text == "by" || text == "tag" || text == "max"
}
