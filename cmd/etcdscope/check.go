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

// checking is one invocation of check.
type checking struct {
	app     *app
	seeds   string
	profile string
	rules   []string
	all     bool
	counts  bool
	missed  bool
	excuses bool
	search.Search
}

func (a *app) checkCommand() *cobra.Command {
	k := &checking{app: a}
	c := &cobra.Command{
		Use:   "check",
		Short: "Look for a broken promise in thousands of random runs",
		Long: "Play many random runs, and print a story for each promise that breaks: a short\n" +
			"script for etcdscope run or play that shows it. A promise is what must hold\n" +
			"whatever fails, such as \"a write that was done is never lost\".\n\n" +
			"Here --profile is how much may fail; for run and play it is the timing.\n" +
			"Ctrl+C ends the check and keeps what it has found.",
		Example: "etcdscope check --seeds 1-2000 --profile classroom\netcdscope check --rule vote-once=off --nodes 3",
		Args:    noArgs,
		RunE:    func(*cobra.Command, []string) error { return k.start() },
	}
	k.flags(c)
	return c
}

func (k *checking) flags(c *cobra.Command) {
	f := c.Flags()
	profiles := fuzz.ProfileNames()
	f.StringVar(&k.seeds, "seeds", "1-1000", "one run for each of these seeds")
	f.StringVar(&k.profile, "profile", profiles[len(profiles)-1], "faults: "+strings.Join(profiles, ", "))
	f.StringArrayVar(&k.rules, "rule", nil, "NAME=off does without a rule; may be repeated")
	f.IntVar(&k.Nodes, "nodes", 0, fmt.Sprintf("members, 1 to %d; 0: every run has its own number", config.MaxNodes))
	f.BoolVar(&k.all, "all", false, "tell a story of every run that breaks a promise")
	f.BoolVar(&k.counts, "counts", false, "say how often each command and each fault came")
	f.BoolVar(&k.excuses, "excuses", false, "list the faults that may break a promise")
	f.BoolVar(&k.missed, "rules", false, "show what every rule is good for")
	completeFlag(c, "profile", complete(profiles))
	completeFlag(c, "rule", complete(ruleSettings()))
	completeFlag(c, "seeds", cobra.NoFileCompletions)
	completeFlag(c, "nodes", cobra.NoFileCompletions)
}

// start does what the flags ask for.
func (k *checking) start() error {
	switch {
	case k.missed:
		return k.app.missRules()
	case k.excuses:
		_, err := fmt.Fprint(k.app.out, excuses(k.app.words()))
		return err
	}
	return k.run()
}

// excuses is the table of what excuses what.
func excuses(l i18n.Lang) string {
	text := i18n.Text("check.excuses").In(l) + "\n"
	for _, x := range fuzz.Exemptions() {
		fault, why := i18n.Exemption(l, x.Code)
		excused := i18n.Text("check.excused-promises").In(l, "promises", x.Invariants)
		text += "\n" + fault + "\n" + indented([]string{why, excused})
	}
	return text
}

// read takes over the flags, or says what is wrong with them.
func (k *checking) read() (err error) {
	if k.First, k.Last, err = seedRange(k.seeds); err != nil {
		return err
	}
	if k.Nodes < 0 || k.Nodes > config.MaxNodes {
		return fmt.Errorf("--nodes: %w", config.SizeError(k.Nodes))
	}
	if k.Profile, err = fuzz.ParseProfile(k.profile); err != nil {
		return fmt.Errorf("--profile: %w", errdefs.NoSuch(errdefs.Profile, k.profile, fuzz.ProfileNames()))
	}
	k.Off, err = rulesOff(nil, k.rules)
	return err
}

// seedRange reads one seed, or the first and the last.
func seedRange(text string) (from, to uint64, err error) {
	first, last, more := strings.Cut(text, "-")
	if !more {
		last = first
	}
	from, noFirst := strconv.ParseUint(first, 10, 64)
	to, noLast := strconv.ParseUint(last, 10, 64)
	switch {
	case noFirst != nil || noLast != nil:
		return 0, 0, fmt.Errorf("--seeds: %w", &errdefs.CommandError{
			Reason: errdefs.InvalidArgument, Text: text, Hint: "7, 1-1000",
		})
	case from > to:
		turned := fmt.Sprintf("%d-%d", to, from)
		return 0, 0, fmt.Errorf("--seeds: %w", &errdefs.CommandError{Reason: errdefs.ReversedRange, Text: text, Hint: turned})
	}
	return from, to, nil
}

// run judges the seeds until the user interrupts it.
func (k *checking) run() error {
	if err := k.read(); err != nil {
		return err
	}
	o, err := k.app.sessions()
	if err != nil {
		return err
	}
	k.Dir = o.Dir
	k.app.drawing.Store(true) // signals are a matter of this function
	defer k.app.drawing.Store(false)
	ctx, release := signal.NotifyContext(context.Background(), syscall.SIGINT, syscall.SIGTERM)
	defer release()
	f := findings{lang: k.app.words(), out: k.app.out, progress: k.app.aside()}
	if err := k.search(ctx, &f); err != nil {
		return err
	}
	err = f.end(k.all)
	switch {
	case k.counts:
		f.counts()
	case k.Profile == fuzz.Chaos && f.judged >= everything:
		f.untried()
	}
	return err
}

// search judges the seeds and makes stories of what breaks. A story takes as long as many runs, so only a run that
// breaks a promise sooner than those before may have a shorter one.
func (k *checking) search(ctx context.Context, f *findings) error {
	seeds := k.Last - k.First + 1
	for v, err := range k.Results(ctx) {
		if err != nil {
			return err
		}
		f.note(v)
		for i := range v.Failures {
			b := &v.Failures[i]
			if p := f.promise(b.Name); p.breaks(b) || k.all {
				f.show(seeds, i18n.Text("check.shortens").In(f.lang, "promise", b.Name))
				p.stories = append(p.stories, k.Shrink(ctx, b))
			}
		}
		f.show(seeds, "")
	}
	return nil
}
