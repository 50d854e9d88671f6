package predicate

import (
	"strconv"
	"strings"
	"unicode"
)

// EnclosingCall returns the function of the innermost unclosed call at the end of text and the index of the current
// argument. f is nil if there is no such call or the function is unknown.
func EnclosingCall(text string) (f *Function, arg int) {
	depth := 0
	for i := len(text) - 1; i >= 0; i-- {
		switch text[i] {
		case ')':
			depth++
		case '(':
			if depth--; depth < 0 {
				name := text[strings.LastIndexFunc(text[:i],
					func(r rune) bool { return !unicode.IsLetter(r) && r != '_' })+1 : i]
				return FindFunction(name), arg
			}
		case ',':
			if depth == 0 {
				arg++
			}
		}
	}
	return nil, 0
}

// QuotedRules returns the rule names as they are written in a predicate. Names with a hyphen are quoted, since it would
// parse as a minus sign.
func QuotedRules() []string {
	var out []string
	for _, name := range RuleNames() {
		if strings.Contains(name, "-") {
			name = strconv.Quote(name)
		}
		out = append(out, name)
	}
	return out
}
