package predicate

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// IsName reports whether s is a valid mark or branch name: a letter followed by letters, digits, hyphens and
// underscores, at most 32 runes in all.
func IsName(s string) bool {
	if s == "" || utf8.RuneCountInString(s) > 32 {
		return false
	}
	for i, r := range s {
		if !unicode.IsLetter(r) && (i == 0 || !unicode.IsDigit(r) && !unicode.IsMark(r) && r != '-' && r != '_') {
			return false
		}
	}
	return true
}

// IsTag reports whether s is a valid request tag: a name without hyphens, so that predicates can use it unquoted.
func IsTag(s string) bool { return IsName(s) && !strings.Contains(s, "-") }
