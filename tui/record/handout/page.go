package handout

import (
	_ "embed"
	"fmt"
	"html"
	"regexp"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"

	"etcdscope/tui/frame"
)

// Markdown returns the sheet as Markdown, with tables in place of images.
func (s *Sheet) Markdown() string {
	var b strings.Builder
	for i := range s.parts {
		p := &s.parts[i]
		b.WriteString(p.before + p.table + p.after)
	}
	return strings.TrimRight(b.String(), "\n") + "\n"
}

//go:embed page.css
var style string

// HTML returns the sheet as a self-contained HTML document.
func (s *Sheet) HTML() string {
	var b strings.Builder
	fmt.Fprintf(&b, "<!doctype html>\n<html lang=\"%s\">\n<meta charset=\"utf-8\">\n", s.lang)
	fmt.Fprintf(&b, "<meta name=\"viewport\" content=\"width=device-width\">\n<title>%s</title>\n<style>\n%s</style>\n",
		html.EscapeString(frame.Safe(s.title)), style)
	for i := range s.parts {
		p := &s.parts[i]
		b.WriteString("<section>\n" + convert(p.before))
		if len(p.picture) > 0 {
			b.WriteString("<div class=\"beside\">\n<figure>\n" + string(p.picture) + convert(p.caption) + "</figure>\n<div>\n")
			b.WriteString(convert(p.after) + "</div>\n</div>\n")
		}
		b.WriteString("</section>\n")
	}
	return b.String()
}

// convert renders Markdown as HTML. Raw HTML in the input is not passed through.
func convert(text string) string {
	var b strings.Builder
	// Convert fails only if the writer does, and a Builder cannot.
	_ = goldmark.New(goldmark.WithExtensions(extension.TaskList)).Convert([]byte(text), &b)
	return code.ReplaceAllStringFunc(b.String(), func(command string) string {
		return "<code>" + word.ReplaceAllString(code.FindStringSubmatch(command)[1], "<span>$0</span>") + "</code>"
	})
}

// Browsers may break a line after a hyphen, splitting flags such as --rev. convert wraps such words in spans, which
// page.css keeps on one line.
var (
	code = regexp.MustCompile(`<code>([^<]*)</code>`)
	word = regexp.MustCompile(`\S*-\S*`)
)

// escape escapes the Markdown metacharacters in s, except for `code spans`.
func escape(s string) string {
	s = strings.Join(strings.Fields(frame.Safe(s)), " ")
	spans := strings.Split(s, "`")
	for i, span := range spans {
		if i%2 == 0 || i == len(spans)-1 { // outside a code span
			spans[i] = special.ReplaceAllString(span, `\$0`)
		}
	}
	if len(spans)%2 == 0 { // unmatched final backtick
		last := len(spans) - 1
		spans[last-1] += "\\`" + spans[last]
		spans = spans[:last]
	}
	return begins.ReplaceAllString(strings.Join(spans, "`"), `$1\$2`)
}

var (
	special = regexp.MustCompile(`[\\*_<>\[\]|&~]`)
	begins  = regexp.MustCompile(`^(\d*)([-+#=.)])`) // would start a list or a heading
)
