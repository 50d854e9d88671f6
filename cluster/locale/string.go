package locale

import (
	"fmt"
	"strings"
	"unicode"
)

// String is a text in every supported language, indexed by Lang. An empty element is a missing translation: In and With
// fall back to another language, whereas indexing does not.
type String [NumLangs]string

// Untranslated returns a String that is text in every language.
func Untranslated(text string) String { return Build(func(Lang) string { return text }) }

// Build returns the String whose translations are the results of translate.
func Build(translate func(Lang) string) (s String) {
	for l := range NumLangs {
		s[l] = translate(l)
	}
	return s
}

// Empty reports whether s has no text in any language.
func (s String) Empty() bool { return s == String{} }

// In returns the text in l, or the first available translation if there is none in l. The arguments are alternating
// names and values, which are substituted as by Format. Without arguments, In does not allocate.
func (s String) In(l Lang, args ...string) string {
	text := s[l]
	for i := 0; text == "" && i < len(s); i++ {
		text = s[i]
	}
	if len(args) == 0 {
		return text
	}
	return Format(text, args...)
}

// With is like In, but formats the values with fmt.Sprint and substitutes them as by FormatExact.
func (s String) With(l Lang, args ...any) string {
	if len(args) == 0 {
		return s.In(l)
	}
	texts := make([]string, len(args))
	for i, arg := range args {
		texts[i] = fmt.Sprint(arg)
	}
	return FormatExact(s.In(l), texts...)
}

// Detect guesses the language of an untagged text: Chinese if it contains a Han character, otherwise English.
func Detect(text string) Lang {
	if strings.ContainsFunc(text, func(r rune) bool { return unicode.Is(unicode.Han, r) }) {
		return Chinese
	}
	return English
}

// Split parses translations that are separated by bars and given in the order of Langs, such as "ENGLISH|CHINESE". A
// text without a bar is in the language that Detect returns.
func Split(text string) (s String) {
	if !strings.Contains(text, "|") {
		s[Detect(text)] = text
		return s
	}
	for l, part := range strings.SplitN(text, "|", len(s)) {
		s[l] = strings.TrimSpace(part)
	}
	return s
}

// Joined is the inverse of Split.
func (s String) Joined() string {
	if first := s.In(English); s == Split(first) {
		return first
	}
	n := len(s)
	for n > 2 && s[n-1] == "" {
		n--
	}
	return strings.Join(s[:n], "|")
}
