// Package i18ntest checks the punctuation and spacing of localized text in tests.
package i18ntest

import (
	"strings"
	"testing"
	"unicode"
)

// CheckSentence fails the test unless both texts are complete sentences without unfilled placeholders, and the Chinese
// one has full-width punctuation and correct spacing.
func CheckSentence(t testing.TB, english, chinese string) {
	t.Helper()
	if strings.ContainsAny(english, "{}") || !strings.ContainsAny(english[max(0, len(english)-1):], ".?") {
		t.Errorf("%q is not a complete sentence", english)
	}
	terminated := strings.HasSuffix(chinese, "。") || strings.HasSuffix(chinese, "？")
	if !terminated || strings.ContainsAny(chinese, "{}“”,.?") {
		t.Errorf("%q is not a complete sentence with Chinese punctuation", chinese)
	}
	CheckSpacing(t, chinese)
}

// CheckSpacing fails the test if a Han character is directly adjacent to an ASCII letter or digit.
func CheckSpacing(t testing.TB, text string) {
	t.Helper()
	latin := func(r rune) bool { return r <= unicode.MaxASCII && (unicode.IsLetter(r) || unicode.IsDigit(r)) }
	runes := []rune(text)
	for i := 1; i < len(runes); i++ {
		a, b := runes[i-1], runes[i]
		if unicode.Is(unicode.Han, a) && latin(b) || latin(a) && unicode.Is(unicode.Han, b) {
			t.Errorf("%q: missing space between %q and %q", text, a, b)
			return
		}
	}
}
