package search

import (
	"slices"
	"strings"

	"etcdscope/cluster/fuzz"
	"etcdscope/cluster/invariant"
	"etcdscope/lessons/i18n"
)

// Script returns the counterexample of a failure as a script for "etcdscope run", with comments in language l that
// describe the violation.
func Script(l i18n.Lang, f *fuzz.Failure) string {
	c := &f.Counterexample.Config
	about := i18n.Text("counterexample.invariant").In(l, "invariant", i18n.Invariant(l, f.Name)) + "\n" +
		i18n.Text("counterexample.broken").In(l, "how", i18n.Violation(l, &f.Violation)) + "\n"
	if !slices.ContainsFunc(invariant.Names(), func(i invariant.Info) bool { return i.Name == f.Name }) {
		about += i18n.Text("counterexample.of-check").In(l) + "\n"
	}
	from := i18n.Text("counterexample.from")
	if c.Nodes < f.OriginalNodes {
		from = i18n.Text("counterexample.shortened")
	}
	about += from.In(l, "seed", i18n.Number(c.Seed), "from", i18n.Number(f.OriginalNodes), "to", i18n.Number(c.Nodes))
	return "# " + strings.ReplaceAll(about, "\n", "\n# ") + "\n" + f.Counterexample.Text()
}
