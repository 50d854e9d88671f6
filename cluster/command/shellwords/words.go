package shellwords

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"etcdscope/cluster/errdefs"
)

// MaxLine is the longest line that is typed, in bytes.
const MaxLine = 4096

// Word is one word of a line with its quotes and escapes taken away.
type Word struct {
	Text string
	Col  int  // 1-based rune position
	Bare bool // begins without quote and escape: only then may it be a flag, a member, a key word
}

// Reader cuts a line into words as a shell does: blanks part them, "…" and \ escape, '…' is literal, and a
// Word that is a lone # begins a comment.
type Reader struct {
	runs []rune
	pos  int

	Signs bool // ; ( and ) are words of their own, unless the parentheses stand behind a name: mod(x)
}

// New returns a Reader at the beginning of a line, or what is wrong with the line.
func New(line string) (*Reader, *errdefs.CommandError) {
	l := &Reader{runs: []rune(line)}
	for i, r := range l.runs { // a byte that is no UTF-8 has become a RuneError
		if r != '\t' && unicode.IsControl(r) || r == utf8.RuneError && !utf8.ValidString(line) {
			return nil, errdefs.AtColumn(i+1, &errdefs.CommandError{Reason: errdefs.BadCharacter})
		}
	}
	return l, nil
}

// IsBlank says whether a sign parts words; Chinese keyboards have a blank of their own.
func IsBlank(r rune) bool { return r == ' ' || r == '\t' || r == '\u3000' || r == '\u00a0' }

func (l *Reader) skipBlanks() {
	for l.pos < len(l.runs) && IsBlank(l.runs[l.pos]) {
		l.pos++
	}
}

// AtEnd skips blanks and says whether no word is left.
func (l *Reader) AtEnd() bool {
	l.skipBlanks()
	if l.pos == len(l.runs) {
		return true
	}
	return l.runs[l.pos] == '#' && (l.pos+1 == len(l.runs) || IsBlank(l.runs[l.pos+1]))
}

// Rest returns what is left of the line as it was written, and its column.
func (l *Reader) Rest() (string, int) {
	l.skipBlanks()
	return strings.TrimRightFunc(string(l.runs[l.pos:]), IsBlank), l.pos + 1
}

// Nothing is a word without text behind the end of the line.
func (l *Reader) Nothing() Word { return Word{Col: len(l.runs) + 1} }

// Next returns the next word; ok is false at the end.
func (l *Reader) Next() (w Word, ok bool, err *errdefs.CommandError) {
	if l.AtEnd() {
		return Word{}, false, nil
	}
	w = Word{Col: l.pos + 1, Bare: true}
	if l.Signs && strings.ContainsRune(";()", l.runs[l.pos]) {
		w.Text = string(l.runs[l.pos])
		l.pos++
		return w, true, nil
	}
	var b strings.Builder
	depth := 0
	for l.pos < len(l.runs) && !IsBlank(l.runs[l.pos]) {
		r := l.runs[l.pos]
		if l.ends(r, &depth) {
			break
		}
		switch r {
		case '"', '\'':
			w.Bare = w.Bare && b.Len() > 0 // --user="a b" is an option
			if err := l.quoted(&b, r); err != nil {
				return w, false, err
			}
		case '\\':
			w.Bare = w.Bare && b.Len() > 0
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

// ends says whether a sign behind a word ends it.
func (l *Reader) ends(r rune, depth *int) bool {
	switch {
	case !l.Signs:
		return false
	case r == '(':
		*depth++
	case r == ')':
		*depth--
	}
	return r == ';' || *depth < 0
}

// quoted reads from an opening quote to behind the closing one.
func (l *Reader) quoted(b *strings.Builder, quote rune) *errdefs.CommandError {
	start := l.pos
	l.pos++
	for l.pos < len(l.runs) {
		switch r := l.runs[l.pos]; {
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

// escape reads a backslash and what follows.
func (l *Reader) escape(b *strings.Builder) *errdefs.CommandError {
	start := l.pos
	l.pos++
	if l.pos == len(l.runs) {
		return badEscape(start, `\`)
	}
	r := l.runs[l.pos]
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
		if l.pos < len(l.runs) {
			digit = strings.IndexRune("0123456789abcdef", unicode.ToLower(l.runs[l.pos]))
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

// Quote writes text so that a Reader reads it back as one word that is not a key word, flag or member.
func Quote(text string) string {
	if IsPlain(text) {
		return text
	}
	return Quoted(text)
}

// Quoted writes text in quotes.
func Quoted(text string) string {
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

// IsPlain says whether text may stand without quotes wherever a key or a value is expected.
func IsPlain(text string) bool {
	if text == "" || text[0] == '-' || text[0] == '#' || IsOption(text) {
		return false
	}
	for _, r := range text {
		switch {
		case r == utf8.RuneError, r == '"', r == '\'', r == '\\', IsBlank(r), unicode.IsControl(r):
			return false
		}
	}
	return true
}

// IsOption says whether text is an option in the notation without dashes.
func IsOption(text string) bool {
	return text == "via" || text == "by" || text == "tag" || text == "max"
}
