package glossary

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"etcdscope/lessons/i18n"
)

// Mentioned returns the concepts that occur in text, in the order of their first occurrence.
func Mentioned(l i18n.Lang, text string) (found []*Concept) {
	s := newScanner(text)
	first := map[*Concept]int{}
	for _, c := range concepts {
		if spans := s.findAll(c.In(l).forms); len(spans) > 0 {
			first[c] = slices.MinFunc(spans, func(a, b span) int { return a.start - b.start }).start
			found = append(found, c)
		}
	}
	slices.SortStableFunc(found, func(a, b *Concept) int { return first[a] - first[b] })
	return found
}

// MentionedAt returns the concept that occurs at a byte offset of text, or nil. The longest match wins.
func MentionedAt(l i18n.Lang, text string, offset int) (found *Concept) {
	s, longest := newScanner(text), 0
	for _, c := range concepts {
		for _, p := range s.findAll(c.In(l).forms) {
			if p.start <= offset && offset < p.end && p.end-p.start > longest {
				found, longest = c, p.end-p.start
			}
		}
	}
	return found
}

// span is a range of bytes in a text.
type span struct{ start, end int }

// scanner finds terms in a text.
type scanner struct {
	text  string
	words []span // runs of ASCII letters and digits
}

func newScanner(text string) *scanner {
	s := &scanner{text: text}
	start := -1
	for i, r := range text + " " {
		switch {
		case isWordRune(r) && start < 0:
			start = i
		case !isWordRune(r) && start >= 0:
			s.words, start = append(s.words, span{start, i}), -1
		}
	}
	return s
}

func isWordRune(r rune) bool { return r < utf8.RuneSelf && (unicode.IsLetter(r) || unicode.IsDigit(r)) }

// findAll returns the occurrences of all the terms.
func (s *scanner) findAll(terms []string) (all []span) {
	for _, term := range terms {
		all = append(all, s.find(term)...)
	}
	return all
}

// find returns the occurrences of term. An ASCII term matches whole words, in any case and also in the plural. Any
// other term matches as a substring.
func (s *scanner) find(term string) (all []span) {
	if strings.ContainsFunc(term, func(r rune) bool { return r >= utf8.RuneSelf }) {
		for from := 0; ; {
			i := strings.Index(s.text[from:], term)
			if i < 0 {
				return all
			}
			all = append(all, span{from + i, from + i + len(term)})
			from += i + len(term)
		}
	}
	want := strings.FieldsFunc(term, func(r rune) bool { return !isWordRune(r) })
	for i := 0; i+len(want) <= len(s.words); i++ {
		if s.matchesAt(i, want) {
			all = append(all, span{s.words[i].start, s.words[i+len(want)-1].end})
		}
	}
	return all
}

// matchesAt reports whether the words of the text from the i'th on are want. The last may be in the plural.
func (s *scanner) matchesAt(i int, want []string) bool {
	for k, name := range want {
		word := s.text[s.words[i+k].start:s.words[i+k].end]
		plural := k == len(want)-1 && sameOrPlural(strings.ToLower(name), strings.ToLower(word))
		if !plural && !strings.EqualFold(word, name) {
			return false
		}
	}
	return true
}
