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
	judged        int
	excused       int // number of runs with an exempted violation
	broken        []*brokenPromise
	fuzz.Coverage
}

// violatedInvariant collects the violations of one invariant.
type brokenPromise struct {
	name    string
	runs    int
	soonest int // fewest script lines that violated it
	stories []fuzz.Failure
}

// progressWriter returns stderr if it is a terminal, and io.Discard otherwise.
func (t terminal) aside() io.Writer {
	if !isTerminal(t.err) {
		return io.Discard
	}
	return t.err
}

// addRun counts a finished run.
func (f *findings) note(v *fuzz.Result) {
	f.judged++
	f.Add(&v.Coverage)
	f.excused += min(len(v.Exempted), 1)
}

// showProgress rewrites the progress line, appending suffix.
func (f *findings) show(seeds uint64, beside string) {
	at := i18n.Text("check.at").In(f.lang, "n", i18n.Number(f.judged), "of", i18n.Number(seeds))
	_, _ = fmt.Fprintf(f.progress, "\r%s%s\x1b[K", at, beside) // best effort
}

// invariant returns the entry for the named invariant, creating it if necessary.
func (f *findings) promise(name string) *brokenPromise {
	i := slices.IndexFunc(f.broken, func(p *brokenPromise) bool { return p.name == name })
	if i < 0 {
		i = len(f.broken)
		f.broken = append(f.broken, &brokenPromise{name: name})
	}
	return f.broken[i]
}

// addFailure counts a violating run and reports whether it is shorter than all earlier ones.
func (p *brokenPromise) breaks(b *fuzz.Failure) (sooner bool) {
	p.runs++
	lines := len(b.Counterexample.Lines)
	if sooner = p.runs == 1 || lines < p.soonest; sooner {
		p.soonest = lines
	}
	return sooner
}

// printMessage prints a localized message after the prefix.
func (f *findings) say(space string, words i18n.String, args ...string) {
	_, _ = fmt.Fprintln(f.out, space+words.In(f.lang, args...))
}

// print prints lines verbatim.
func (f *findings) print(lines []string) { _, _ = fmt.Fprintln(f.out, strings.Join(lines, "\n")) }

// report prints a summary and then the counterexamples. It returns a failure if any invariant was violated.
func (f *findings) end(all bool) error {
	_, _ = fmt.Fprint(f.progress, "\r\x1b[K")
	runs := i18n.Runs(f.lang, f.judged)
	if len(f.broken) == 0 {
		f.say("", i18n.Text("check.clean"), "runs", runs)
		return nil
	}
	slices.SortStableFunc(f.broken, func(a, b *brokenPromise) int { return b.runs - a.runs })
	for _, p := range f.broken {
		slices.SortStableFunc(p.stories, shorter)
	}
	f.say("", i18n.Text("check.breaks"), "promises", i18n.ViolationCount(f.lang, len(f.broken)), "runs", runs)
	f.summary()
	for _, p := range f.broken {
		f.tell(p, all)
	}
	return failed{&errdefs.CommandError{Reason: errdefs.InvariantsViolated, N: int64(len(f.broken))}}
}

// shorter orders counterexamples by number of lines, then by cluster size.
func shorter(a, b fuzz.Failure) int {
	return cmp.Or(len(a.Counterexample.Lines)-len(b.Counterexample.Lines),
		a.Counterexample.Config.Nodes-b.Counterexample.Config.Nodes)
}

// summary prints one line for each violated invariant.
func (f *findings) summary() {
	l := f.lang
	table := [][]string{{i18n.Text("check.promise")[l], i18n.Text("check.runs")[l], i18n.Text("check.shortest")[l]}}
	for _, p := range f.broken {
		seed := i18n.Text("check.seed").In(l, "seed", i18n.Number(p.stories[0].Counterexample.Config.Seed))
		table = append(table, []string{p.name, i18n.Runs(l, p.runs), seed})
	}
	f.print(append([]string{""}, frame.Columns(table)...))
}

// printCounterexamples prints the shortest counterexample of an invariant, or all of them.
func (f *findings) tell(p *brokenPromise, all bool) {
	words := i18n.Text("check.first")
	for i := range p.stories {
		f.say("\n# ", words, "promise", p.name, "runs", i18n.Runs(f.lang, p.runs), "n", i18n.Number(i+1))
		_, _ = fmt.Fprint(f.out, frame.SafeLines(search.Script(f.lang, &p.stories[i])))
		words = i18n.Text("check.other")
		if !all {
			return
		}
	}
}

// counts prints how often each command and fault effect occurred.
func (f *findings) counts() {
	f.say("\n", i18n.Text("check.commands"))
	w := tabwriter.NewWriter(f.out, 0, 0, 2, ' ', 0)
	names := fuzz.Commands()
	for i, name := range names {
		end := "\n"
		if i%2 == 0 && i < len(names)-1 {
			end = "\t"
		}
		_, _ = fmt.Fprintf(w, "%8d %s%s", f.Commands[name], name, end)
	}
	_ = w.Flush() // as every line of the output
	f.say("\n", i18n.Text("check.faults"))
	for _, code := range fuzz.FaultEffects() {
		_, _ = fmt.Fprintf(f.out, "%8d %s\n", f.Effects[code], i18n.FaultEffect(f.lang, code))
	}
	f.say("\n", i18n.Text("check.excused"), "n", i18n.Number(f.excused))
}

// fullCoverageRuns is the number of chaos runs after which every command and fault is expected to have occurred.
const everything = 400

// warnUncovered lists the commands and fault effects that never occurred and were therefore not tested.
func (f *findings) untried() {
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
		f.say("\n", i18n.Text("check.untried"), "names", i18n.List(f.lang, never))
	}
}
