package whatif_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/explain/whatif"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/whytext"
	"etcdscope/raft"
)

// TestInquiry plays the files in testdata.
//
//	run nodes=3 seed=7 [off=RULE]    starts a cluster and runs the commands in the input
//	why [member=N] [tag=T] [violation] [steps=N]
//	                                 prints the cause and the remedy for the current situation, a member, a pending
//	                                 request or the first violation; steps cancels after N steps of 500 events
//	follow                           issues the commands of the last remedy, and prints whether a write then succeeds
func TestInquiry(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		var s *session.Session
		var remedy *whatif.Remedy
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			switch d.Cmd {
			case "run":
				var c config.Config
				d.ScanArgs(t, "nodes", &c.Nodes)
				d.ScanArgs(t, "seed", &c.Seed)
				d.MaybeScanArgs(t, "off", &c.Off)
				s = start(t, c)
				exec(t, s, strings.Split(d.Input, "\n")...)
				return ""
			case "follow":
				exec(t, s, remedy.Commands...)
				exec(t, s, "run 1s", "put after 1 --via leader --tag after", "run 500ms")
				return fmt.Sprintln("write succeeds:", s.View().OpByTag("after").CreatedRevision())
			}
			q := inquire(t, d, s)
			remedy = q.Remedy()
			lines := []string{whytext.Finding(i18n.English, q.Finding()), q.Finding().TwinCommand()}
			text := strings.Join(append(lines, whytext.Remedy(i18n.English, remedy)), "\n")
			return strings.Join(strings.FieldsFunc(text, func(r rune) bool { return r == '\n' }), "\n")
		})
	})
}

// inquire runs the inquiry that d describes, and checks that it leaves s unchanged.
func inquire(t *testing.T, d *datadriven.TestData, s *session.Session) *whatif.Inquiry {
	at, before := now(s), s.StateHash()
	m := new(explain.Reader).SteadyState(at)
	if id := raft.None; d.MaybeScanArgs(t, "member", &id) {
		m = member(s, id)
	}
	if tag := ""; d.MaybeScanArgs(t, "tag", &tag) {
		m = explain.RequestSituation(at, s.View().OpByTag(tag))
	}
	if d.HasArg("violation") {
		m = violation(s, raft.None)
	}
	q, err := whatif.NewInquiry(s, at, &m)
	if q == nil || err != nil {
		t.Fatalf("%s: no inquiry into %v: %v", d.Pos, m.Kind, err)
	}
	steps := -1
	d.MaybeScanArgs(t, "steps", &steps)
	for done := false; !done && steps != 0; steps-- {
		if done, err = q.Step(500); err != nil {
			t.Fatal(err)
		}
	}
	if err := q.Cancel(); err != nil {
		t.Fatal(err)
	}
	if s.StateHash() != before || s.End() != at.Pos {
		t.Errorf("%s: the inquiry changed the run", d.Pos)
	}
	return q
}

// BenchmarkLongRun measures the time to the first step, and to the verdict, after 100,000 events.
func BenchmarkLongRun(b *testing.B) {
	s, err := session.New(config.Config{Nodes: 5, Seed: 1}, session.Options{})
	if err != nil {
		b.Fatal(err)
	}
	defer s.Close()
	for _, line := range []string{"run 1s", "chaos", "run 130s", "chaos off", "run 2s", "crash leader", "run 100ms"} {
		if _, err := s.Exec(line); err != nil {
			b.Fatal(err)
		}
	}
	for name, events := range map[string]int{"first step": 500, "verdict": 1 << 30} {
		b.Run(fmt.Sprintf("%s after %d events", name, s.Pos()), func(b *testing.B) {
			for b.Loop() {
				m := explain.Situation{Kind: explain.NoLeader}
				explain.Explain(now(s), &m)
				search := whatif.NewSearch(s, now(s), &m)
				if _, err := search.Step(events); err != nil || search.Cancel() != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
