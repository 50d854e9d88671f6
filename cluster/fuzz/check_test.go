package fuzz

import (
	"context"
	"strings"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/lessons/i18n"
	"etcdscope/scopetest/effort"
)

// TestEverythingIsTried wants a check to have done everything: what it never does it says nothing about.
func TestEverythingIsTried(t *testing.T) {
	var all Tally
	c := Check{First: 1, Last: 400, Profile: Chaos, Dir: t.TempDir()}
	sampled := testing.Short() || effort.Quick()
	if sampled {
		c.Last = effort.Pick[uint64](10, 40, 40)
	}
	for v, err := range c.Verdicts(t.Context()) {
		if err != nil {
			t.Fatal(err)
		}
		all.Add(&v.Tally)
	}
	for _, name := range Commands() {
		if all.Commands[name] == 0 && !sampled {
			t.Errorf("%s was never accepted", name)
		}
	}
	for _, name := range Signs() {
		if all.Acts[name] == 0 && !sampled {
			t.Errorf("never: %s", name)
		}
	}
}

// TestInterrupted ends a check that would take for days, and keeps what it has.
func TestInterrupted(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	c := Check{First: 1, Last: 1 << 40, Profile: Calm, Nodes: 1, Dir: t.TempDir()}
	seed := uint64(0)
	for v, err := range c.Verdicts(ctx) {
		if err != nil {
			t.Fatal(err)
		}
		if seed++; v.Seed != seed {
			t.Fatalf("seed %d comes after seed %d", v.Seed, seed-1)
		}
		if seed == 5 {
			interrupt()
		}
	}
	if seed < 5 || seed > 1000 {
		t.Errorf("it ended after %d seeds", seed)
	}
}

// TestShrink switches a rule off and wants the story that misses it to be short, and to break the promise again as it
// is printed.
func TestShrink(t *testing.T) {
	c := Check{First: 1, Last: 1000, Profile: Classroom, Nodes: 3, Off: []string{"persist-vote"}, Dir: t.TempDir()}
	for v, err := range c.Verdicts(t.Context()) {
		if err != nil {
			t.Fatal(err)
		}
		if len(v.Broken) == 0 {
			continue
		}
		least := c.Shrink(context.Background(), &v.Broken[0])
		if n := len(least.Story.Lines); n > 8 {
			t.Errorf("%d lines: %s", n, least.Text(i18n.English))
		}
		again, err := least.Story.Judge(c.Dir)
		if err != nil || !again.broke(least.Name) {
			t.Errorf("played again it breaks nothing (%v): %s", err, least.Text(i18n.English))
		}
		if !strings.Contains(least.Text(i18n.English), "--rule persist-vote=off") {
			t.Errorf("the story does not say how to play it: %s", least.Text(i18n.English))
		}
		return
	}
	t.Error("nobody misses persist-vote")
}

// TestStoryReads reads the story of two writes with one revision: what is no command begins with #, and the sentence
// names what is wrong.
func TestStoryReads(t *testing.T) {
	r := Run{
		config.Config{Nodes: 3, Seed: 4, Profile: "paper", Off: []string{"vote-once"}},
		[]string{"put k3 8", "run 60", "put probe 1 --by c9 --via leader", "run 30", "run 1"},
	}
	v, err := r.judge(t.TempDir(), "linearizable")
	if err != nil || !v.broke("linearizable") {
		t.Fatalf("it breaks %v: %v", v.Broken, err)
	}
	b := v.Broken[len(v.Broken)-1]
	b.members = 5
	const want = `# The promise: No answer is older than one that somebody got before.
# Broken here: Client 9 writes revision 2, which an earlier write has already.
# Seed 4, shortened from 5 members to 3. Save these lines as story.txt, then:
# etcdscope run story.txt --nodes 3 --seed 4 --profile paper --rule vote-once=off
put k3 8
run 60 ticks
put probe 1 --by c9 --via leader
run 30 ticks
`
	if got := b.Text(i18n.English); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
