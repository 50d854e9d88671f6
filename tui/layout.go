package tui

import (
	"slices"
	"unicode"
	"unicode/utf8"
)

// A terminal reports the character that a key produces, not its position. The characters of the most common non-Latin
// layouts are therefore translated back, so that the key in the place of x is x.

// layouts holds pairs of strings: what the keys of a layout produce, and what the same keys produce on a US keyboard.
var layouts = [][2]string{
	{"йцукенгшщзхъфывапролджэячсмитьбюё", "qwertyuiop[]asdfghjkl;'zxcvbnm,.`"}, // Russian
	{"ЙЦУКЕНГШЩЗХЪФЫВАПРОЛДЖЭЯЧСМИТЬБЮЁ", "QWERTYUIOP{}ASDFGHJKL:\"ZXCVBNM<>~"},
	{"іїєўІЇЄЎ", "s]'oS}\"O"}, // Ukrainian and Belarusian
	{"ςερτυθιοπασδφγηξκλζχψωβνμ", "wertyuiopasdfghjklzxcvbnm"}, // Greek
	{"ΕΡΤΥΘΙΟΠΑΣΔΦΓΗΞΚΛΖΧΨΩΒΝΜ", "ERTYUIOPASDFGHJKLZXCVBNM"},
}

// latinKey returns the character that a US keyboard has in the place of r, or r itself if that is not known.
func latinKey(r rune) rune {
	for _, layout := range layouts {
		if i := slices.Index([]rune(layout[0]), r); i >= 0 {
			return rune(layout[1][i])
		}
	}
	return r
}

// isNonLatin reports whether key is a letter of another script than Latin.
func isNonLatin(key string) bool {
	r, _ := utf8.DecodeRuneInString(key)
	return unicode.In(r, unicode.L, unicode.M) && !unicode.Is(unicode.Latin, r)
}
