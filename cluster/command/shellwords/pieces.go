package shellwords

import (
	"slices"
	"strings"
)

// SplitCommands splits line at the semicolons that separate commands. In a txn command, a semicolon followed by put,
// get or del separates operations and is kept.
func Pieces(line string) (out []string) {
	for _, piece := range (&Reader{runs: []rune(line)}).Pieces() {
		out = append(out, piece.Text)
	}
	return out
}

// SplitCommands splits the rest of the line like the function SplitCommands, and returns each command with its column.
func (l *Reader) Pieces() (out []Word) {
	l.Signs = true
	start, txn := l.pos, false
	cut := func(end int) {
		if text := strings.TrimFunc(string(l.runs[start:end]), IsBlank); text != "" {
			out = append(out, Word{Text: text, Col: start + 1})
		}
	}
	for {
		at := l.pos
		w, ok, err := l.Next()
		switch {
		case err != nil: // the error recurs when the command is parsed
			cut(len(l.runs))
			return out
		case !ok:
			cut(l.pos)
			return out
		case w.Text == ";" && !(txn && l.operation()):
			cut(at)
			l.skipBlanks()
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
