package lessons

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"etcdscope/cluster/suggest"
	"etcdscope/lessons/i18n"
)

// Problem is one thing to fix in a lesson's file.
type Problem struct {
	File string
	Line int // from 1; 0 concerns the whole file
	Msg  i18n.String
}

// In renders the problem as "file:line: what to do".
func (p Problem) In(l i18n.Lang) string {
	if p.Line == 0 {
		return p.File + ": " + p.Msg[l]
	}
	return fmt.Sprintf("%s:%d: %s", p.File, p.Line, p.Msg[l])
}

func (p Problem) Error() string { return p.In(i18n.English) }

// told is an error in both languages, without a place.
type told struct{ text i18n.String }

func (t told) Error() string { return t.text[i18n.English] }

// In is the error in a language.
func (t told) In(l i18n.Lang) string { return t.text[l] }

// Problems is everything that is wrong at once, sorted by file and line.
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

// unlisted says that a word is not in a list, and which one was probably meant.
func unlisted(what i18n.String, word string, known []string) i18n.String {
	if near := suggest.Word(word, known); near != "" {
		return i18n.FormatAll(i18n.Text("fix.near"), "what", what, "word", short(word), "near", near)
	}
	return i18n.FormatAll(i18n.Text("fix.unlisted"), "what", what, "word", short(word), "known", known)
}

// Err returns the problems as an error, sorted and each once, or nil when there are none.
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
