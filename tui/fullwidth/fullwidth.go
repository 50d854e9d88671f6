// Package fullwidth normalizes commands typed with a Chinese input method. It converts full-width letters, digits and
// punctuation to ASCII where the command syntax requires it, and leaves keys and values as typed.
package fullwidth

import (
	"errors"
	"slices"
	"strings"

	"etcdscope/cluster/command"
	"etcdscope/cluster/errdefs"
)

// asciiFor maps Chinese punctuation outside the full-width block to the ASCII character on the same key.
var twins = map[rune]rune{
	'\u3000': ' ', '。': '.', '、': '/', '《': '<', '》': '>', '【': '[', '】': ']', '「': '{', '」': '}',
	'“': '"', '”': '"', '‘': '\'', '’': '\'',
}

// Narrow returns the ASCII equivalent of a full-width letter, digit or punctuation mark. It returns other runes
// unchanged.
func Narrow(r rune) rune {
	if r >= '！' && r <= '～' {
		return r - '！' + '!'
	}
	if twin, ok := twins[r]; ok {
		return twin
	}
	return r
}

// Line normalizes a command line. It converts spaces and the quotes around arguments to ASCII, as well as every token
// that the parser would otherwise reject, so keys and values stay as typed. nodes and leader are passed to
// [command.Parse].
func Line(line string, nodes int, leader uint64) string {
	runs := narrowQuotes([]rune(line))
	for {
		var wrong *errdefs.CommandError
		if _, err := command.Parse(string(runs), nodes, leader); !errors.As(err, &wrong) {
			return string(runs)
		}
		if !narrowWord(runs, wrong.Column-1) {
			break
		}
	}
	all := slices.Clone(runs)
	narrow(all, 0, len(all))
	if _, err := command.Parse(string(all), nodes, leader); err != nil {
		return string(runs)
	}
	return string(all)
}

// Predicate normalizes a predicate by converting everything outside string literals to ASCII.
func Predicate(source string) string {
	runs := narrowQuotes([]rune(source))
	narrow(runs, 0, len(runs))
	return string(runs)
}

// narrowQuotes converts spaces and the quotes around arguments to ASCII. An ASCII quote inside “…” or ‘…’ is escaped so
// that it does not end the string.
func narrowQuotes(runs []rune) []rune {
	var out []rune
	end := rune(0) // closing quote of the current string, or 0
	for i, r := range runs {
		starts := i == 0 || blank(runs[i-1]) || strings.ContainsRune("(（,，", runs[i-1])
		switch {
		case end != 0 && r == end:
			r, end = Narrow(r), 0
		case end == '”' && r == '"' || end == '’' && r == '\'':
			out = append(out, '\\')
		case end != 0:
		case r == '"' || r == '\'':
			end = r
		case starts && r == '“':
			r, end = '"', '”'
		case starts && r == '‘':
			r, end = '\'', '’'
		case blank(r):
			r = ' '
		}
		out = append(out, r)
	}
	return out
}

// narrowWord converts the token at index at to ASCII and reports whether it changed.
func narrowWord(runs []rune, at int) bool {
	at = max(0, min(at, len(runs)))
	from, to := at, at
	for from > 0 && !blank(runs[from-1]) {
		from--
	}
	for to < len(runs) && !blank(runs[to]) {
		to++
	}
	return narrow(runs, from, to)
}

// narrow converts the unquoted runes between from and to to ASCII. 、 is on the slash key, but inside a token it
// separates names, so there it becomes a comma.
func narrow(runs []rune, from, to int) (changed bool) {
	quote := rune(0)
	for i, r := range runs[:to] {
		switch {
		case quote != 0:
			if r == quote {
				quote = 0
			}
			continue
		case r == '"' || r == '\'':
			quote = r
		case i < from || Narrow(r) == r:
		case r == '、' && i > from && !blank(runs[i-1]):
			runs[i], changed = ',', true
		default:
			runs[i], changed = Narrow(r), true
		}
	}
	return changed
}

func blank(r rune) bool { return r == ' ' || r == '\t' || r == '\u3000' || r == '\u00a0' }
