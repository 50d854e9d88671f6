// Package whytext turns the causes and remedies that package whatif finds into text.
package whytext

import (
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/lessons/explain/whatif"
	"etcdscope/lessons/i18n"
)

var (
	verdicts      = i18n.Texts("proof.*")
	otherOutcomes = i18n.Texts("whatif.*")
	repairs       = i18n.Texts("repair.*")
)

// faultRunes is the number of characters of a fault's command line that a finding quotes.
const faultRunes = 48

// Finding states the cause that replays have shown, and whether the search was cut short. It returns "" if there is
// nothing to explain or nothing is known yet. The result quotes user input.
func Finding(l i18n.Lang, f *whatif.Finding) string {
	names := make([]string, len(f.Faults))
	for i, x := range f.Faults {
		line := i18n.ElideMiddle(x.Text, faultRunes)
		names[i] = i18n.Text("finding.fault").With(l, "command", line, "ms", millis(x.At))
		if x.Event == 0 {
			names[i] = i18n.Text("finding.rule").In(l, "rule", x.Rule)
		}
	}
	o := &f.Outcome
	outcome := otherOutcomes[string(o.Kind)].With(l, "who", i18n.Member(o.Member), "ms", millis(o.Time))
	text := verdicts[string(f.Verdict)].In(l, "faults", listWithAnd(l, names), "outcome", outcome)
	switch {
	case !f.CutShort || f.Verdict == whatif.NoSymptom:
		return text
	case text == "":
		return i18n.Text("finding.cut-short").With(l, "n", f.Replays)
	}
	return text + l.Space() + i18n.Text("finding.incomplete")[l]
}

// Remedy describes a remedy that has been tried. It returns "" if r has no Kind.
func Remedy(l i18n.Lang, r *whatif.Remedy) string {
	text := formatRemedy(l, repairs[string(r.Kind)], r)
	if len(r.Failing) > 0 {
		text += l.Space() + i18n.Text("repair-more.failing").In(l, "who", i18n.MemberList(l, r.Failing))
	}
	return text
}

// RemedyHint is like Remedy, but short enough for the banner. It returns "" if there is nothing for the user to do.
func RemedyHint(l i18n.Lang, r *whatif.Remedy) string {
	return formatRemedy(l, repairs[string(r.Kind)+".hint"], r)
}

func formatRemedy(l i18n.Lang, text i18n.String, r *whatif.Remedy) string {
	commands := strings.Join(r.Commands, i18n.Text("repair-more.then")[l])
	return text.With(l, "who", i18n.Member(r.Member), "commands", commands, "ms", millis(r.After))
}

// At returns a prefix that dates a sentence about the past.
func At(l i18n.Lang, t clock.Time) string { return i18n.Text("finding.at").With(l, "ms", millis(t)) }

// millis returns t in whole milliseconds. A shorter time that is not zero counts as one.
func millis(t clock.Time) int64 { return int64(max(t/clock.Millisecond, min(t, 1))) }

// listWithAnd joins texts as in "a, b and c".
func listWithAnd(l i18n.Lang, texts []string) string {
	last := len(texts) - 1
	if last < 1 {
		return i18n.List(l, texts)
	}
	return i18n.List(l, texts[:last]) + i18n.Text("word.list-and")[l] + texts[last]
}
