package session

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/reply"
	"etcdscope/lessons/i18n"
)

// TestBehaviour runs the scripts in testdata. Commands:
//
//	new seed=N nodes=N profile=NAME     start a new session
//	exec                                execute command lines and print their results
//	holds                               assert predicates, even with -rewrite
//	marks | branches | violations | why event=N
//	answers                             print the results of tagged operations and whether they were lease reads
func TestBehaviour(t *testing.T) {
	datadriven.Walk(t, "testdata/behaviour", func(t *testing.T, path string) {
		var s *Session
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			if d.Cmd == "new" {
				cfg := config.Config{Nodes: 3}
				d.MaybeScanArgs(t, "seed", &cfg.Seed)
				d.MaybeScanArgs(t, "nodes", &cfg.Nodes)
				d.MaybeScanArgs(t, "profile", &cfg.Profile)
				s = begin(t, cfg, Options{})
				return where(s)
			}
			return act(t, s, d)
		})
	})
}

func act(t *testing.T, s *Session, d *datadriven.TestData) string {
	var b strings.Builder
	switch d.Cmd {
	case "exec":
		for line := range strings.Lines(d.Input) {
			out, err := resultText(s.Exec(strings.TrimSpace(line)))
			if err != nil {
				out = "error: " + errorText(err)
			}
			fmt.Fprintf(&b, "%s%s\n", strings.TrimSuffix(out+"\n", "\n"), separate(out))
		}
		return strings.TrimLeft(b.String(), "\n") + where(s)
	case "holds":
		for line := range strings.Lines(d.Input) {
			mustHold(t, s, d.Pos, strings.TrimSpace(line))
		}
	case "marks":
		for _, m := range s.Marks() {
			fmt.Fprintf(&b, "%s %s: event %d at %v\n", m.Name, m.Kind, m.Event, m.At)
		}
	case "answers":
		for _, o := range s.View().Ops {
			if o.Caller.Tag != "" && o.State == api.OpDone {
				fmt.Fprintf(&b, "%s: revision %d", o.Caller.Tag, o.Rev)
				for i := range o.KVs {
					fmt.Fprintf(&b, ", %s=%s", o.KVs[i].Key, o.KVs[i].Value)
				}
				fmt.Fprintf(&b, "%s\n", map[bool]string{true: ", by lease"}[o.LeaseRead])
			}
		}
	case "branches":
		return i18n.Result(i18n.English, &reply.Result{Code: reply.BranchesListed, Branches: s.Branches()}) + "\n"
	case "violations":
		for _, v := range s.Violations() {
			fmt.Fprintf(&b, "%s at event %d: %s\n", v.Name, v.Event, i18n.Violation(i18n.English, &v))
		}
	case "why":
		id := s.Pos()
		d.MaybeScanArgs(t, "event", &id)
		fmt.Fprintf(&b, "%d: %s of n%d\n", id, s.Event(id).Kind, s.Event(id).Member)
		for _, e := range s.CausalChain(id, 40) {
			fmt.Fprintf(&b, "  because of %d: %s of n%d\n", e.ID, e.Kind, e.Member)
		}
	default:
		t.Fatalf("unknown directive %q", d.Cmd)
	}
	return b.String()
}

func mustHold(t *testing.T, s *Session, pos, predicate string) {
	t.Helper()
	p, err := command.CompilePredicate(predicate)
	if err != nil {
		t.Fatalf("%s: %s: %v", pos, predicate, err)
	}
	if ok, err := p.Eval(s.PredicateState()); !ok || err != nil {
		t.Errorf("%s: %s is not so: %v", pos, predicate, err)
	}
}

// TestExec checks command results by substring, because their wording belongs to other packages.
func TestExec(t *testing.T) {
	s := begin(t, config.Config{Nodes: 3}, Options{})
	for _, x := range [][2]string{
		{"", ""},
		{"# a comment", ""},
		{"nonsense", "nonsense"},
		{"crash n9", "n9"},
		{"crash leader", "there is no leader"},
		{"help", ""}, // package tui prints the help
		{"share", sharePrefix},
		{"get x", "op 1: get x → n"},
		{"goto @1", "event 1 at "},
		{"goto @50", "event 50 has not happened"},
		{"branch Q", `no branch "Q": want A`},
		{"drop-branch A", "the current branch"},
		{"seed 12", "seed 12"},
	} {
		line, want := x[0], x[1]
		out, err := resultText(s.Exec(line))
		if err != nil {
			out += errorText(err)
		}
		if !strings.Contains(out, want) || want == "" && out != "" {
			t.Errorf("%q: %q, want something with %q", line, out, want)
		}
		if line == "seed 12" && s.Config().Seed != 12 {
			t.Error("the seed did not change")
		}
	}
}

func separate(out string) string {
	if out == "" {
		return "-"
	}
	return ""
}

func where(s *Session) string {
	return fmt.Sprintf("branch %s, event %d of %d at %v\n", s.cur.name, s.Pos(), s.End(), s.Now())
}
