package lessons

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"etcdscope/cluster/suggest"
	"etcdscope/lessons/i18n"
)

// Problem is an error in a lesson file.
type Problem struct {
	File string
	Line int // 1-based line number, or 0 for the whole file
	Msg  i18n.String
}

// In formats the problem as "file:line: message" in the given language.
func (p Problem) In(l i18n.Lang) string {
	if p.Line == 0 {
		return p.File + ": " + p.Msg[l]
	}
	return fmt.Sprintf("%s:%d: %s", p.File, p.Line, p.Msg[l])
}

func (p Problem) Error() string { return p.In(i18n.English) }

// localizedError is a localized error without a source position.
type localizedError struct{ text i18n.String }

func (t localizedError) Error() string { return t.text[i18n.English] }

// In returns the message in the given language.
func (t localizedError) In(l i18n.Lang) string { return t.text[l] }

// Problems is a list of problems that implements error.
type Problems []Problem

// In renders one problem per line.
func (ps Problems) In(l i18n.Lang) string {
	lines := make([]string, len(ps))
	for i, p := range ps {
		lines[i] = p.In(l)
	}
	return strings.Join(lines, "\n")
}

func (ps Problems) Error() string { return ps.In(i18n.English) }

// unlisted returns the message for an unknown word, with a suggestion if a known word is similar.
func unlisted(what i18n.String, word string, known []string) i18n.String {
	if near := suggest.Word(word, known); near != "" {
		return i18n.FormatAll(i18n.Text("fix.near"), "what", what, "word", short(word), "near", near)
	}
	return i18n.FormatAll(i18n.Text("fix.unlisted"), "what", what, "word", short(word), "known", known)
}

// Err returns the sorted, deduplicated problems as an error, or nil if there are none.
func (ps Problems) Err() error {
	if len(ps) == 0 {
		return nil
	}
	return ps.sorted()
}

func (ps Problems) sorted() Problems {
	sorted := slices.Clone(ps)
	slices.SortStableFunc(sorted, func(a, b Problem) int {
		return cmp.Or(cmp.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line))
	})
	return slices.Compact(sorted)
}
