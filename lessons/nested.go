package lessons

import (
	"regexp"

	"etcdscope/lessons/i18n"
)

// nested finds a line that begins with more than 16 lists or quotes in one another. goldmark takes the square of their
// number, and a lesson has neither.
var nested = regexp.MustCompile(`(?m)^[ \t]*(?:(>|[-+*][ \t]|[0-9]{1,9}[.)][ \t])[ \t]*){17}`)

// unnested refuses such a line before goldmark sees it.
func (r *reader) unnested() bool {
	at := nested.FindSubmatchIndex(r.src)
	if at == nil {
		return true
	}
	what := i18n.Literal("list")
	if r.src[at[2]] == '>' {
		what = i18n.Literal("blockquote")
	}
	r.problem(r.line(at[0]), i18n.Text("fix.block"), "what", what)
	return false
}
