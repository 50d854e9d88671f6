package main

import (
	"testing"

	"etcdscope/cluster/command"
	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/scopetest/effort"
)

// TestDemoToTalk checks that the presentation made from a demo ends in a state that satisfies the demo's assertions.
func TestDemoToTalk(t *testing.T) {
	for _, name := range effort.Sample(lessons.DemoNames(), 6) {
		l, _ := lessons.Demo(name)
		read, err := demoToTalk(l)
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		s, err := l.Open(session.Options{Dir: t.TempDir()})
		if err != nil {
			t.Fatal(err)
		}
		for _, title := range read.Scenes {
			for line := range title.ExpandedLines() {
				if _, err := s.Exec(line.Text); err != nil {
					t.Errorf("%s: %s: %v", name, line.Text, err)
				}
			}
		}
		for _, l := range l.Steps[0].Assertions {
			p, err := command.CompilePredicate(l.Text)
			if err != nil {
				t.Fatal(err)
			}
			if holds, err := p.Eval(s.PredicateState()); err != nil || !holds {
				t.Errorf("%s: in the end %s does not hold: %v", name, l.Text, err)
			}
		}
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	}
}
