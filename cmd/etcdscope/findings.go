package main

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"

	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/fuzz"
	"etcdscope/cmd/etcdscope/search"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// findings accumulates and prints the results of the check command.
type findings struct {
	lang          i18n.Lang
	out, progress io.Writer
	runs          int
	exempted      int // number of runs with a violation caused by a fault outside the fault model
	violated      []*violatedInvariant
	fuzz.Coverage
}

// violatedInvariant collects the violations of one invariant.
type violatedInvariant struct {
	name     string
	runs     int
	minLines int // length in lines of the shortest script that violated the invariant
	failures []fuzz.Failure
}

// progressWriter returns stderr if it is a terminal, and io.Discard otherwise.
func (t terminal) progressWriter() io.Writer {
	if !isTerminal(t.err) {
		return io.Discard
	}
	return t.err
}

// addRun counts a finished run.
func (f *findings) addRun(v *fuzz.Result) {
	f.runs++
	f.Add(&v.Coverage)
	f.exempted += min(len(v.Exempted), 1)
}

// showProgress rewrites the progress line, appending suffix.
func (f *findings) showProgress(seeds uint64, suffix string) {
	at := i18n.Text("check.at").In(f.lang, "n", i18n.Number(f.runs), "of", i18n.Number(seeds))
	_, _ = fmt.Fprintf(f.progress, "\r%s%s\x1b[K", at, suffix) // best effort
}

// invariant returns the entry for the named invariant, creating it if necessary.
func (f *findings) invariant(name string) *violatedInvariant {
	i := slices.IndexFunc(f.violated, func(p *violatedInvariant) bool { return p.name == name })
	if i < 0 {
		i = len(f.violated)
		f.violated = append(f.violated, &violatedInvariant{name: name})
	}
	return f.violated[i]
}

// addFailure counts a run that violated an invariant, and reports whether its script is the shortest so far for that
// invariant.
func (p *violatedInvariant) addFailure(b *fuzz.Failure) (sooner bool) {
	p.runs++
	lines := len(b.Counterexample.Lines)
	if sooner = p.runs == 1 || lines < p.minLines; sooner {
		p.minLines = lines
	}
	return sooner
}

// printMessage prints a localized message after the prefix.
func (f *findings) printMessage(prefix string, words i18n.String, args ...string) {
	_, _ = fmt.Fprintln(f.out, prefix+words.In(f.lang, args...))
}

// print prints lines verbatim.
func (f *findings) print(lines []string) { _, _ = fmt.Fprintln(f.out, strings.Join(lines, "\n")) }

// report prints a summary and then the counterexamples. It returns a failure if any invariant was violated.
func (f *findings) report(all bool) error {
	_, _ = fmt.Fprint(f.progress, "\r\x1b[K")
	runs := i18n.RunCount(f.lang, f.runs)
	if len(f.violated) == 0 {
		f.printMessage("", i18n.Text("check.clean"), "runs", runs)
		return nil
	}
	slices.SortStableFunc(f.violated, func(a, b *violatedInvariant) int { return b.runs - a.runs })
	for _, p := range f.violated {
		slices.SortStableFunc(p.failures, shorter)
	}
	f.printMessage("", i18n.Text("check.breaks"), "invariants", i18n.ViolationCount(f.lang, len(f.violated)), "runs", runs)
	f.summary()
	for _, p := range f.violated {
		f.printCounterexamples(p, all)
	}
	return failure{&errdefs.CommandError{Reason: errdefs.InvariantsViolated, N: int64(len(f.violated))}}
}

// shorter orders counterexamples by number of lines, then by cluster size.
func shorter(a, b fuzz.Failure) int {
	return cmp.Or(len(a.Counterexample.Lines)-len(b.Counterexample.Lines),
		a.Counterexample.Config.Nodes-b.Counterexample.Config.Nodes)
}

// summary prints one line for each violated invariant.
func (f *findings) summary() {
	l := f.lang
	table := [][]string{{i18n.Text("check.invariant")[l], i18n.Text("check.runs")[l], i18n.Text("check.shortest")[l]}}
	for _, p := range f.violated {
		seed := i18n.Text("check.seed").In(l, "seed", i18n.Number(p.failures[0].Counterexample.Config.Seed))
		table = append(table, []string{p.name, i18n.RunCount(l, p.runs), seed})
	}
	f.print(append([]string{""}, frame.Columns(table)...))
}

// printCounterexamples prints the shortest counterexample of an invariant, or all of them.
func (f *findings) printCounterexamples(p *violatedInvariant, all bool) {
	words := i18n.Text("check.first")
	for i := range p.failures {
		f.printMessage("\n# ", words, "invariant", p.name, "runs", i18n.RunCount(f.lang, p.runs), "n", i18n.Number(i+1))
		_, _ = fmt.Fprint(f.out, frame.SafeLines(search.Script(f.lang, &p.failures[i])))
		words = i18n.Text("check.other")
		if !all {
			return
		}
	}
}

// counts prints how often each command and fault effect occurred.
func (f *findings) counts() {
	f.printMessage("\n", i18n.Text("check.commands"))
	w := tabwriter.NewWriter(f.out, 0, 0, 2, ' ', 0)
	names := fuzz.Commands()
	for i, name := range names {
		end := "\n"
		if i%2 == 0 && i < len(names)-1 {
			end = "\t"
		}
		_, _ = fmt.Fprintf(w, "%8d %s%s", f.Commands[name], name, end)
	}
	_ = w.Flush() // write errors are ignored, as for the rest of the report
	f.printMessage("\n", i18n.Text("check.faults"))
	for _, code := range fuzz.FaultEffects() {
		_, _ = fmt.Fprintf(f.out, "%8d %s\n", f.Effects[code], i18n.FaultEffect(f.lang, code))
	}
	f.printMessage("\n", i18n.Text("check.excused"), "n", i18n.Number(f.exempted))
}

// fullCoverageRuns is the number of chaos runs after which every command and fault is expected to have occurred.
const fullCoverageRuns = 400

// warnUncovered lists the commands and fault effects that never occurred and were therefore not tested.
func (f *findings) warnUncovered() {
	var never []string
	for _, name := range fuzz.Commands() {
		if f.Commands[name] == 0 {
			never = append(never, name)
		}
	}
	for _, code := range fuzz.FaultEffects() {
		if f.Effects[code] == 0 {
			never = append(never, i18n.FaultEffect(f.lang, code))
		}
	}
	if len(never) > 0 {
		f.printMessage("\n", i18n.Text("check.untried"), "names", i18n.List(f.lang, never))
	}
}
