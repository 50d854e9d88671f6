package fuzz

import (
	"slices"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
	"etcdscope/scopetest/effort"
)

func openCounterexample(t *testing.T, rule string) *Counterexample {
	t.Helper()
	c, err := OpenCounterexample(rule, session.Options{Dir: t.TempDir(), Window: -1})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := c.Session.Close(); err != nil {
			t.Error(err)
		}
	})
	return c
}

// TestCounterexamplesShowWhatTheyAnnounce checks that each counterexample stops at the very event that violates the
// announced invariant, or ends with the announced value of its metric.
func TestCounterexamplesShowWhatTheyAnnounce(t *testing.T) {
	for _, r := range effort.Sample(config.Rules(), 8) {
		t.Run(r.Name, func(t *testing.T) {
			c := openCounterexample(t, r.Name)
			s := c.Session
			switch {
			case c.Invariant != "":
				i := slices.IndexFunc(s.Violations(), func(v session.Violation) bool { return v.Name == c.Invariant })
				if i < 0 || s.Violations()[i].Event != s.Pos() {
					t.Errorf("at event %d, want the first violation of %s; have %v", s.Pos(), c.Invariant, s.Violations())
				}
			case c.Metric != "":
				m, err := c.Compare(t.TempDir())
				if err != nil {
					t.Fatal(err)
				}
				if m.With.Value != c.With || m.Without.Value != c.Without || c.With == c.Without {
					t.Errorf("%s is %d with the rule and %d without; announced %+v",
						c.Metric, m.With.Value, m.Without.Value, c.Consequence)
				}
			case i18n.Text("without." + r.Name).Empty():
				t.Error("the counterexample announces nothing")
			}
			if s.View().Config.On(r.Name) || s.Unsaved() {
				t.Errorf("rule enabled: %t; unsaved: %t; want neither", s.View().Config.On(r.Name), s.Unsaved())
			}
		})
	}
}

// TestStarterCounterexamples checks the sentences with which the rule menu announces its first rules.
func TestStarterCounterexamples(t *testing.T) {
	claims := map[string]string{
		"fsync":             "resp(done).ok and count(poweroff) == 1 and not has_entry(leader, \"x 1\")",
		"majority":          "size(members()) == 5 and size(on(\"x 1\")) == 2 and commit(n1) == last(n1)",
		"vote-once":         "size(filter(leaders(), term(#) == max_term())) == 2",
		"checkquorum":       "size(leaders()) == 2 and partitions() == 2 and ticks_since(isolate) > 100",
		"forward-proposals": "not resp(x).ok and count(forward) == 0 and role(n1) == follower",
	}
	for _, r := range i18n.StarterRules {
		if _, err := openCounterexample(t, r.Name).Session.Exec("expect " + claims[r.Name]); err != nil {
			t.Errorf("%s: %v", r.Consequence[i18n.English], err)
		}
	}
}
