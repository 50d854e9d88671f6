package explain_test

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"etcdscope/cluster/config"
	"etcdscope/cluster/invariant"
	"etcdscope/cluster/locale"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/explain/whatif"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/whytext"
	"etcdscope/raft"
)

// TestWhy plays the files of testdata/why.
//
//	new nodes=5 seed=7 [off=(RULE,…)] [profile=paper]   starts a cluster
//	do                                                  runs commands and prints their errors
//	why [member=1] [lang=zh] [deep]                     explains the current situation or a member; deep follows
//	                                                    the causes to the root
//	why proof                                           also searches for the cause by replay, as deep does
//	why unbroken                                        ignores invariant violations
//	why promise, why broken=1                           explains the first violation, or the first on a member
//	headline                                            prints the current situation in both languages
//	winners                                             lists who can win an election, and with whose votes
func TestWhy(t *testing.T) {
	datadriven.Walk(t, "testdata/why", func(t *testing.T, path string) {
		var s *session.Session
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			var out strings.Builder
			switch d.Cmd {
			case "new":
				s = begin(t, d)
			case "do":
				for line := range strings.Lines(d.Input) {
					if _, err := s.Exec(strings.TrimSpace(line)); err != nil {
						fmt.Fprintln(&out, err)
					}
				}
			case "why":
				tellWhy(t, d, s, &out)
			case "headline":
				var r explain.Reader
				m := r.Read(scene(s))
				for _, l := range []i18n.Lang{i18n.English, i18n.Chinese} {
					w := i18n.Situation(l, &m)
					fmt.Fprintf(&out, "%s | %s\n", strings.TrimSpace(w.Name+" "+w.Headline), w.Text)
				}
			case "winners":
				g := explain.ConnectivityOf(s.View())
				for _, c := range g.Electabilities() {
					fmt.Fprintf(&out, "n%d wins %v, votes %v, hurdle %d\n", c.Member, c.CanWin, c.Votes.All(), c.Blocker)
				}
			default:
				t.Fatalf("%s: unknown command %q", d.Pos, d.Cmd)
			}
			return out.String()
		})
	})
}

func begin(t *testing.T, d *datadriven.TestData) *session.Session {
	cfg := config.Config{}
	d.MaybeScanArgs(t, "nodes", &cfg.Nodes)
	d.MaybeScanArgs(t, "seed", &cfg.Seed)
	d.MaybeScanArgs(t, "profile", &cfg.Profile)
	for _, arg := range d.CmdArgs {
		if arg.Key == "off" {
			cfg.Off = arg.Vals
		}
	}
	own := t.TempDir()
	s, err := session.New(cfg, session.Options{Dir: t.TempDir(), Files: session.NewFiles(own, own)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	return s
}

// scene returns the Instant at a session's current position, as the UI builds it while paused.
func scene(s *session.Session) *explain.Instant {
	out := &explain.Instant{View: s.View(), Now: s.Now(), Pos: s.Pos(), Event: s.Event, Paused: true}
	if broken := s.Violations(); len(broken) > 0 {
		out.Violation = broken[0]
	}
	return out
}

func tellWhy(t *testing.T, d *datadriven.TestData, s *session.Session, out *strings.Builder) {
	lang := i18n.English
	if tag := ""; d.MaybeScanArgs(t, "lang", &tag) {
		lang, _ = locale.Parse(tag)
	}
	present := s.Pos()
	now := scene(s)
	if d.HasArg("unbroken") {
		now.Violation = invariant.Violation{}
	}
	if who := raft.None; d.MaybeScanArgs(t, "broken", &who) {
		at := slices.IndexFunc(s.Violations(), func(v session.Violation) bool {
			return v.Member == who && v.Kind != invariant.EntriesNotPersisted
		})
		now.Violation = s.Violations()[at]
	}
	var reader explain.Reader
	m := reader.Read(now)
	if who := raft.None; d.MaybeScanArgs(t, "member", &who) {
		m = explain.MemberSituation(now.View, who)
	}
	if (d.HasArg("promise") || d.HasArg("broken")) && m.Kind != explain.LostWrite {
		m = explain.Situation{Kind: explain.InvariantViolated, Violation: now.Violation, Event: now.Violation.Event}
	}
	for {
		a := explain.Explain(now, &m)
		write(out, lang, &a)
		if search := whatif.NewSearch(s, now, &m); search != nil && (d.HasArg("deep") || d.HasArg("proof")) {
			if _, err := search.Step(math.MaxInt32); err != nil {
				t.Fatal(err)
			}
			if text := whytext.Finding(lang, search.Finding()); text != "" {
				fmt.Fprintf(out, "  => %s\n", text)
			}
			a.Cause = search.Finding().Next(&a)
		}
		if a.Cause == 0 || !d.HasArg("deep") {
			break
		}
		if err := s.Seek(a.Cause); err != nil {
			t.Fatal(err)
		}
		now = scene(s)
		m = explain.SituationAfterEvent(now)
	}
	if err := s.Seek(present); err != nil {
		t.Fatal(err)
	}
}

func write(out *strings.Builder, l i18n.Lang, a *explain.Explanation) {
	w, lines := i18n.Explain(l, a)
	fmt.Fprintf(out, "%s | %s\n  %s\n", strings.TrimSpace(w.Name+" "+w.Headline), w.Text, w.Reason)
	for _, line := range lines {
		fmt.Fprintf(out, "  %s %s", strings.TrimSpace(line.Name+" "+[...]string{"·", "✓", "✗"}[line.Mark]), line.Text)
		if line.Span != (explain.Span{}) {
			fmt.Fprintf(out, ", from %v to %v", line.Span.From, line.Span.To)
		}
		fmt.Fprintln(out)
	}
}
