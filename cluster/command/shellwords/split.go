package shellwords

import (
	"slices"
	"strings"
)

// SplitCommands splits line at the semicolons that separate commands. In a txn command, a semicolon followed by put,
// get or del separates operations and is kept.
func SplitCommands(line string) (out []string) {
	for _, piece := range (&Reader{runes: []rune(line)}).SplitCommands() {
		out = append(out, piece.Text)
	}
	return out
}

// SplitCommands splits the rest of the line like the function SplitCommands, and returns each command with its column.
func (l *Reader) SplitCommands() (out []Word) {
	l.Punctuation = true
	start, txn := l.pos, false
	cut := func(end int) {
		if text := strings.TrimFunc(string(l.runes[start:end]), IsSpace); text != "" {
			out = append(out, Word{Text: text, Col: start + 1})
		}
	}
	for {
		at := l.pos
		w, ok, err := l.Next()
		switch {
		case err != nil: // the error recurs when the command is parsed
			cut(len(l.runes))
			return out
		case !ok:
			cut(l.pos)
			return out
		case w.Text == ";" && !(txn && l.operation()):
			cut(at)
			l.skipSpaces()
			start, txn = l.pos, false
		case at == start && w.Text == "txn":
			txn = true
		}
	}
}

// operation reports whether the next word starts a transaction operation.
func (l *Reader) operation() bool {
	ahead := *l
	w, _, _ := ahead.Next()
	return slices.Contains([]string{"put", "get", "del"}, w.Text)
}
