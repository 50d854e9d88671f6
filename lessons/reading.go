package lessons

import (
	"regexp"
	"strings"

	"github.com/goccy/go-yaml/ast"

	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/glossary"
)

// Reference is a place to read on after a lesson.
type Reference struct {
	Title i18n.String // such as "Raft paper §5.2"
	URL   string
}

var (
	sectionNumber = regexp.MustCompile(`^[0-9]{1,2}(\.[0-9]{1,2}){0,2}$`)
	relativePath  = regexp.MustCompile(`^[a-zA-Z0-9_][a-zA-Z0-9_./#-]{0,79}$`)
)

// reading parses { paper: "5.2", thesis: "9.6", docs: tuning, source: server/etcdserver/raft.go }.
func (r *reader) reading(f field, above int) (all []Reference) {
	m, ok := f.value.(*ast.MappingNode)
	if !ok {
		r.problem(f.at, i18n.Text("fix.form"), "key", f.key, "form", `{ paper: "5.2", docs: tuning, … }`)
		return nil
	}
	add := func(title i18n.String, where, url string) {
		all = append(all, Reference{i18n.FormatAll(title, "where", where), url})
	}
	for _, g := range r.fields(m, above, i18n.Text("part.field"), []string{"paper", "thesis", "docs", "source"}) {
		pattern, want := relativePath, i18n.Text("form.path")
		if g.key == "paper" || g.key == "thesis" {
			pattern, want = sectionNumber, i18n.Text("form.section")
		}
		where := r.matching(g, pattern, want)
		switch file, inRaft := strings.CutPrefix(where, "raft/"); {
		case g.key == "paper":
			add(i18n.Text("reading.paper"), where, "https://raft.github.io/raft.pdf")
		case g.key == "thesis":
			add(i18n.Text("reading.thesis"), where, "https://github.com/ongardie/dissertation")
		case g.key == "docs":
			add(i18n.Text("reading.docs"), where, "https://etcd.io/docs/v3.6/"+where)
		case inRaft:
			add(i18n.Text("reading.source"), where, "https://github.com/etcd-io/raft/blob/main/"+file)
		default:
			add(i18n.Text("reading.source"), where, "https://github.com/etcd-io/etcd/blob/main/"+where)
		}
	}
	return all
}

// terms parses a list of glossary headwords.
func (r *reader) terms(f field, above int) (all []*glossary.Concept) {
	for _, l := range r.list(f, above, i18n.Text("form.terms")) {
		c, err := glossary.Lookup(l.Text)
		if err != nil {
			r.problem(l.LineNumber, i18n.Text("fix.because"), "why", err)
			continue
		}
		all = append(all, c)
	}
	return all
}

// TermList returns the headwords of the lesson's terms on one line, or "" if it has none.
func (v *PlayerView) TermList(l i18n.Lang) string {
	words := make([]string, len(v.Terms))
	for i, c := range v.Terms {
		words[i] = c.In(l).Word
	}
	return strings.Join(words, i18n.Text("word.list-comma").In(l))
}
