package lessons

import (
	"regexp"

	"etcdscope/lessons/i18n"
)

// nested matches a line that starts with more than 16 nested lists or block quotes. goldmark takes quadratic time on
// those, and lessons use neither.
var nested = regexp.MustCompile(`(?m)^[ \t]*(?:(>|[-+*][ \t]|[0-9]{1,9}[.)][ \t])[ \t]*){17}`)

// unnested reports whether the source is free of deeply nested lists and block quotes, and records a problem if it is
// not.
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
