package main

import (
	"context"
	"fmt"
	"os/signal"
	"strconv"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/fuzz"
	"etcdscope/cmd/etcdscope/search"
	"etcdscope/lessons/i18n"
)

// checkCmd holds the flags of the check command.
type checkCmd struct {
	app         *app
	seeds       string
	faults      string
	rules       []string
	all         bool
	counts      bool
	ruleEffects bool
	exemptions  bool
	search.Search
}

func (a *app) checkCommand() *cobra.Command {
	k := &checkCmd{app: a}
	c := &cobra.Command{
		Use:   "check",
		Short: "Search randomized runs for invariant violations",
		Long: "Simulate many randomized runs with injected faults. For each violated invariant, such as\n" +
			"\"an acknowledged write is never lost\", print a minimized counterexample: a script for\n" +
			"etcdscope run or etcdscope play.\n\n" +
			"Ctrl+C stops the search and reports the results so far.",
		Example: "etcdscope check --seeds 1-2000 --faults classroom\netcdscope check --rule vote-once=off --nodes 3",
		Args:    noArgs,
		RunE:    func(*cobra.Command, []string) error { return k.start() },
	}
	k.flags(c)
	return c
}

func (k *checkCmd) flags(c *cobra.Command) {
	f := c.Flags()
	profiles := fuzz.ProfileNames()
	f.StringVar(&k.seeds, "seeds", "1-1000", "seed or range of seeds, one run each")
	f.StringVar(&k.faults, "faults", profiles[len(profiles)-1], "fault profile: "+strings.Join(profiles, ", "))
	f.StringArrayVar(&k.rules, "rule", nil, "disable a rule with NAME=off (repeatable)")
	f.IntVar(&k.Nodes, "nodes", 0, fmt.Sprintf("number of members, 1 to %d (default random)", config.MaxNodes))
	f.BoolVar(&k.all, "all", false, "print a counterexample for every violating run")
	f.BoolVar(&k.counts, "counts", false, "print how often each command and fault occurred")
	f.BoolVar(&k.exemptions, "exemptions", false, "list the faults outside the fault model")
	f.BoolVar(&k.ruleEffects, "rules", false, "show the effect of disabling each rule")
	aliasFlag(c, "profile", "faults")
	aliasFlag(c, "excuses", "exemptions")
	completeFlag(c, "faults", complete(profiles))
	completeFlag(c, "rule", complete(ruleSettings()))
	completeFlag(c, "seeds", cobra.NoFileCompletions)
	completeFlag(c, "nodes", cobra.NoFileCompletions)
}

// start runs the mode that the flags select.
func (k *checkCmd) start() error {
	switch {
	case k.ruleEffects:
		return k.app.printRuleEffects()
	case k.exemptions:
		_, err := fmt.Fprint(k.app.out, exemptionsText(k.app.outputLang()))
		return err
	}
	return k.run()
}

// exemptionsText lists the faults that Raft is not designed to tolerate, and the invariants that each may violate
// without failing the check.
func exemptionsText(l i18n.Lang) string {
	text := i18n.Text("check.exemptions").In(l) + "\n"
	for _, x := range fuzz.Exemptions() {
		fault, why := i18n.Exemption(l, x.Code)
		exempt := i18n.Text("check.exempt-invariants").In(l, "invariants", x.Invariants)
		text += "\n" + fault + "\n" + indented([]string{why, exempt})
	}
	return text
}

// parseFlags validates the flags and copies them into k.Search.
func (k *checkCmd) parseFlags() (err error) {
	if k.First, k.Last, err = seedRange(k.seeds); err != nil {
		return err
	}
	if k.Nodes < 0 || k.Nodes > config.MaxNodes {
		return fmt.Errorf("--nodes: %w", config.SizeError(k.Nodes))
	}
	if k.Profile, err = fuzz.ParseProfile(k.faults); err != nil {
		return fmt.Errorf("--faults: %w", errdefs.UnknownName(errdefs.Profile, k.faults, fuzz.ProfileNames()))
	}
	k.DisabledRules, err = rulesOff(nil, k.rules)
	return err
}

// seedRange parses a seed ("7") or an inclusive range ("1-1000").
func seedRange(text string) (from, to uint64, err error) {
	first, last, more := strings.Cut(text, "-")
	if !more {
		last = first
	}
	from, firstErr := strconv.ParseUint(first, 10, 64)
	to, lastErr := strconv.ParseUint(last, 10, 64)
	switch {
	case firstErr != nil || lastErr != nil:
		return 0, 0, fmt.Errorf("--seeds: %w", &errdefs.CommandError{
			Reason: errdefs.InvalidArgument, Text: text, Hint: "7, 1-1000",
		})
	case from > to:
		reversed := fmt.Sprintf("%d-%d", to, from)
		return 0, 0, fmt.Errorf("--seeds: %w",
			&errdefs.CommandError{Reason: errdefs.ReversedRange, Text: text, Hint: reversed})
	}
	return from, to, nil
}

// run checks the seeds and prints the report. If it is interrupted, it reports what it has found so far.
func (k *checkCmd) run() error {
	if err := k.parseFlags(); err != nil {
		return err
	}
	o, err := k.app.sessions()
	if err != nil {
		return err
	}
	k.Dir = o.Dir
	k.app.tuiActive.Store(true) // this function handles signals itself
	defer k.app.tuiActive.Store(false)
	ctx, release := signal.NotifyContext(context.Background(), syscall.SIGINT, syscall.SIGTERM)
	defer release()
	f := findings{lang: k.app.outputLang(), out: k.app.out, progress: k.app.progressWriter()}
	if err := k.search(ctx, &f); err != nil {
		return err
	}
	err = f.report(k.all)
	switch {
	case k.counts:
		f.counts()
	case k.Profile == fuzz.Chaos && f.runs >= fullCoverageRuns:
		f.warnUncovered()
	}
	return err
}

// search checks the seeds and minimizes the counterexamples. Minimizing costs as much as many runs, so unless --all is
// set it is done only for a run that violates an invariant in fewer lines than all earlier runs.
func (k *checkCmd) search(ctx context.Context, f *findings) error {
	seeds := k.Last - k.First + 1
	for v, err := range k.Results(ctx) {
		if err != nil {
			return err
		}
		f.addRun(v)
		for i := range v.Failures {
			b := &v.Failures[i]
			if p := f.invariant(b.Name); p.addFailure(b) || k.all {
				f.showProgress(seeds, i18n.Text("check.shortens").In(f.lang, "invariant", b.Name))
				p.failures = append(p.failures, k.Shrink(ctx, b))
			}
		}
		f.showProgress(seeds, "")
	}
	return nil
}
