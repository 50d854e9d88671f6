// Package searchtext describes searches, counterexamples and invariants for the user interfaces. The texts are in the
// catalog, in search.txt.
package searchtext

import (
	"etcdscope/cluster/command"
	"etcdscope/cluster/find"
	"etcdscope/cluster/predicate"
	"etcdscope/lessons/i18n"
)

var questions, presets = i18n.Texts("question.*"), i18n.Texts("preset.*")

// Question describes in one sentence what happens in a run that answers the named question.
func Question(l i18n.Lang, name string) string { return questions[name][l] }

// Preset describes in one sentence when the named breakpoint is hit.
func Preset(l i18n.Lang, name string) string { return presets[name][l] }

// Questions lists the named questions, one per line.
func Questions(l i18n.Lang) (lines []string) {
	for _, q := range predicate.Questions {
		lines = append(lines, i18n.Text("find.line").In(l, "name", q.Name, "text", Question(l, q.Name)))
	}
	return lines
}

// Goal describes what a query looks for, in one sentence.
func Goal(l i18n.Lang, q *command.Query) string {
	if q.Named != nil {
		return Question(l, q.Named.Name)
	}
	return i18n.Text("find.holds").In(l, "condition", q.Text())
}

// Progress describes how far a search has got, in one line.
func Progress(l i18n.Lang, q *command.Query, p find.Progress) string {
	if p.Commands >= 0 {
		return i18n.Text("find.shrinking").With(l, "what", q.Text(), "n", p.Commands)
	}
	return i18n.Text("find.searching").With(l, "what", q.Text(), "n", p.Runs, "of", p.MaxRuns)
}

// Found introduces the script of a result, or says that the condition needs none.
func Found(l i18n.Lang, r *find.Result) string {
	if r.Immediate() {
		return i18n.Text("find.already").In(l, "what", r.Query.Text())
	}
	return i18n.Text("find.found").With(l, "runs", r.Runs, "n", r.Commands)
}
