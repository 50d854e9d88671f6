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
var asciiFor = map[rune]rune{
	'\u3000': ' ', '。': '.', '、': '/', '《': '<', '》': '>', '【': '[', '】': ']', '「': '{', '」': '}',
	'“': '"', '”': '"', '‘': '\'', '’': '\'',
}

// Narrow returns the ASCII equivalent of a full-width letter, digit or punctuation mark. It returns other runes
// unchanged.
func Narrow(r rune) rune {
	if r >= '！' && r <= '～' {
		return r - '！' + '!'
	}
	if ascii, ok := asciiFor[r]; ok {
		return ascii
	}
	return r
}

// NormalizeLine normalizes a command line. It converts spaces and the quotes around arguments to ASCII, as well as
// every token that the parser would otherwise reject, so keys and values stay as typed. nodes and leader are passed to
// [command.Parse].
func NormalizeLine(line string, nodes int, leader uint64) string {
	runes := narrowQuotes([]rune(line))
	for {
		var parseErr *errdefs.CommandError
		if _, err := command.Parse(string(runes), nodes, leader); !errors.As(err, &parseErr) {
			return string(runes)
		}
		if !narrowWord(runes, parseErr.Column-1) {
			break
		}
	}
	all := slices.Clone(runes)
	narrow(all, 0, len(all))
	if _, err := command.Parse(string(all), nodes, leader); err != nil {
		return string(runes)
	}
	return string(all)
}

// NormalizePredicate normalizes a predicate by converting everything outside string literals to ASCII.
func NormalizePredicate(source string) string {
	runes := narrowQuotes([]rune(source))
	narrow(runes, 0, len(runes))
	return string(runes)
}

// narrowQuotes converts spaces and the quotes around arguments to ASCII. An ASCII quote inside “…” or ‘…’ is escaped so
// that it does not end the string.
func narrowQuotes(runes []rune) []rune {
	var out []rune
	end := rune(0) // closing quote of the current string, or 0
	for i, r := range runes {
		starts := i == 0 || isSpace(runes[i-1]) || strings.ContainsRune("(（,，", runes[i-1])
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
		case isSpace(r):
			r = ' '
		}
		out = append(out, r)
	}
	return out
}

// narrowWord converts the token at index at to ASCII and reports whether it changed.
func narrowWord(runes []rune, at int) bool {
	at = max(0, min(at, len(runes)))
	from, to := at, at
	for from > 0 && !isSpace(runes[from-1]) {
		from--
	}
	for to < len(runes) && !isSpace(runes[to]) {
		to++
	}
	return narrow(runes, from, to)
}

// narrow converts the unquoted runes between from and to to ASCII. 、 is on the slash key, but inside a token it
// separates names, so there it becomes a comma.
func narrow(runes []rune, from, to int) (changed bool) {
	quote := rune(0)
	for i, r := range runes[:to] {
		switch {
		case quote != 0:
			if r == quote {
				quote = 0
			}
			continue
		case r == '"' || r == '\'':
			quote = r
		case i < from || Narrow(r) == r:
		case r == '、' && i > from && !isSpace(runes[i-1]):
			runes[i], changed = ',', true
		default:
			runes[i], changed = Narrow(r), true
		}
	}
	return changed
}

func isSpace(r rune) bool { return r == ' ' || r == '\t' || r == '\u3000' || r == '\u00a0' }
