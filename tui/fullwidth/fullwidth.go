// Package fullwidth turns what a Chinese input method writes into the line that was meant: full-width letters, digits
// and marks become their ASCII twins wherever the command language needs them. Keys and values stay as they were typed.
//
// Start reading at Line.
package fullwidth

import (
	"errors"
	"slices"
	"strings"

	"etcdscope/cluster/command"
	"etcdscope/cluster/errdefs"
)

// twins are the signs of Chinese input methods that stand on the keys of ASCII signs, besides the full-width forms.
var twins = map[rune]rune{
	'\u3000': ' ', '。': '.', '、': '/', '《': '<', '》': '>', '【': '[', '】': ']', '「': '{', '」': '}',
	'“': '"', '”': '"', '‘': '\'', '’': '\'',
}

// Narrow returns the ASCII twin of a sign that a Chinese input method wrote: a full-width letter, digit or mark. Every
// other sign is its own.
func Narrow(r rune) rune {
	if r >= '！' && r <= '～' {
		return r - '！' + '!'
	}
	if twin, ok := twins[r]; ok {
		return twin
	}
	return r
}

// Line returns the line that somebody means who types with a Chinese input method. Blanks and the quotes around words
// become ASCII, and so does every word that the parser cannot understand otherwise. Keys and values therefore stay as
// they were typed.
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

// Predicate is Line for a predicate, which is ASCII all through but for its texts in quotes.
func Predicate(source string) string {
	runs := narrowQuotes([]rune(source))
	narrow(runs, 0, len(runs))
	return string(runs)
}

// narrowQuotes makes blanks, and the quotes around a word, ASCII. “…” ends with its own sign, so a " in it is escaped.
func narrowQuotes(runs []rune) []rune {
	var out []rune
	end := rune(0) // the sign that closes the quotes we are in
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

// narrowWord makes the word at a place ASCII and says whether that changed it.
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

// narrow makes what stands outside of quotes between two places ASCII. The mark 、 stands on the key of the slash, but
// inside a word it parts names, as a comma does.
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
