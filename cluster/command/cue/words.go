// Package cue has what a script gives to those who watch a run: words in two languages, and the names of what can be
// shown. Commands, lessons, talks and the screen all use them. It reads no command and draws nothing.
//
// Start reading at Words, then panes.go.
package cue

import (
	"strings"
	"unicode"
)

// Words are what people read, in one language or in both.
type Words struct{ EN, ZH string }

// In returns the words in lang, "en" or "zh"; where a translation is missing it returns the other one.
func (w Words) In(lang string) string {
	if (lang == "zh" && w.ZH != "") || w.EN == "" {
		return w.ZH
	}
	return w.EN
}

// Empty says whether there are no words in either language.
func (w Words) Empty() bool { return w.EN == "" && w.ZH == "" }

// IsChinese says whether a text has a Chinese sign.
func IsChinese(text string) bool {
	return strings.ContainsFunc(text, func(r rune) bool { return unicode.Is(unicode.Han, r) })
}

// Split reads "ENGLISH|CHINESE", or a text in one of the two languages.
func Split(text string) Words {
	en, zh, both := strings.Cut(text, "|")
	switch {
	case both:
		return Words{strings.TrimSpace(en), strings.TrimSpace(zh)}
	case IsChinese(text):
		return Words{ZH: text}
	}
	return Words{EN: text}
}

// Joined writes the words as Split reads them.
func (w Words) Joined() string {
	if w.EN != "" && w.ZH != "" {
		return w.EN + "|" + w.ZH
	}
	return w.EN + w.ZH
}
