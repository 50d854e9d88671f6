package lessons

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"etcdscope/lessons/i18n"
)

// langLine is one en: or zh: line joined with its continuation lines.
type langLine struct {
	lang i18n.Lang
	text string
	at   int
}

// langLines splits lines into en: and zh: texts. Continuation lines are indented.
func (r *reader) langLines(lines []Line) []langLine {
	var out []langLine
	for _, l := range lines {
		trimmed := strings.TrimSpace(l.Text)
		lang, rest, found := cutLang(l.Text)
		indented := strings.HasPrefix(l.Text, " ") || strings.HasPrefix(l.Text, "\t")
		switch {
		case trimmed == "":
		case found:
			out = append(out, langLine{lang, rest, l.LineNumber})
		case indented && len(out) > 0:
			last := &out[len(out)-1]
			last.text = join(last.text, trimmed)
		case len(out) > 0:
			r.problem(l.LineNumber, i18n.Text("fix.margin"), "text", short(trimmed))
		default:
			r.problem(l.LineNumber, i18n.Text("fix.no-language"), "text", short(trimmed))
		}
	}
	return out
}

// cutLang removes the "en:" or "zh:" prefix from an unindented line.
func cutLang(line string) (lang i18n.Lang, rest string, found bool) {
	for _, lang := range i18n.Langs() {
		if rest, ok := strings.CutPrefix(line, lang.Tag()+":"); ok {
			return lang, strings.TrimSpace(rest), true
		}
	}
	return i18n.English, "", false
}

// pair parses lines as exactly one localized text.
func (r *reader) pair(lines []Line) i18n.String {
	pairs := r.pairs(r.langLines(lines))
	if len(pairs) == 0 {
		return i18n.String{}
	}
	if len(pairs) > 1 {
		r.problem(pairs[1].at, i18n.Text("fix.two-lines"))
	}
	return pairs[0].Text
}

type textAt struct {
	Text i18n.String
	at   int
}

// languages returns the languages of the lesson: those of its title, or English and Chinese if it has no valid title.
func (r *reader) languages() []i18n.Lang {
	if r.langs == nil {
		return []i18n.Lang{i18n.English, i18n.Chinese}
	}
	return r.langs
}

// whole reports whether t is present in every language of the lesson.
func (r *reader) whole(t i18n.String) bool {
	return !slices.ContainsFunc(r.languages(), func(l i18n.Lang) bool { return t[l] == "" })
}

// pairs groups consecutive lines into texts. A text has one line for each language of the lesson, in the order of
// locale.Langs; an incomplete group is reported as a problem.
func (r *reader) pairs(texts []langLine) []textAt {
	var out []textAt
	langs := r.languages()
	for len(texts) > 0 {
		first, n := texts[0], 0
		var text i18n.String
		for ; n < min(len(langs), len(texts)) && texts[n].lang == langs[n]; n++ {
			text[langs[n]] = texts[n].text
		}
		for _, s := range texts[:max(n, 1)] {
			if s.text == "" {
				r.problem(s.at, i18n.Text("fix.empty-line"), "lang", s.lang)
			}
		}
		switch {
		case n == len(langs):
			out = append(out, textAt{text, first.at})
		case !slices.Contains(langs, first.lang):
			r.problem(first.at, i18n.Text("fix.other-language"), "lang", first.lang, "only", langs[0])
		case n == 0:
			r.problem(first.at, i18n.Text("fix.no-line-before"), "lang", first.lang, "missing", langs[0])
		default:
			r.problem(texts[n-1].at, i18n.Text("fix.no-line-after"), "lang", langs[n-1], "missing", langs[n])
		}
		texts = texts[max(n, 1):]
	}
	return out
}

// join appends a continuation line, with a space unless both sides are Chinese.
func join(a, b string) string {
	last, _ := utf8.DecodeLastRuneInString(a)
	first, _ := utf8.DecodeRuneInString(b)
	if a == "" || (isChinese(last) && isChinese(first)) {
		return a + b
	}
	return a + " " + b
}

func isChinese(c rune) bool {
	wide := (c >= 0x3000 && c <= 0x303f) || (c >= 0xff00 && c <= 0xffef) // punctuation, full width
	return unicode.Is(unicode.Han, c) || wide || c == '“' || c == '”'
}

// short truncates s to 40 runes for use in error messages.
func short(s string) string {
	if utf8.RuneCountInString(s) <= 40 {
		return s
	}
	return string([]rune(s)[:39]) + "…"
}
