package command

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"pgregory.net/rapid"

	"etcdscope/cluster/api"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/invariant"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/predicate"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
)

// TestPredicate evaluates each line against a fixture and prints the result or the error.
func TestPredicate(t *testing.T) {
	envs := map[string]*fakeEnv{"five": fiveMembers(t), "leaderless": leaderless(t), "all-down": allDown(t)}
	datadriven.Walk(t, "testdata/predicate", func(t *testing.T, path string) {
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			name := "five"
			d.MaybeScanArgs(t, "env", &name)
			sources := strings.Split(d.Input, "\n")
			if d.Cmd == "whole" {
				sources = []string{d.Input}
			}
			var b strings.Builder
			for _, source := range sources {
				b.WriteString(source + "  " + evaluate(source, envs[name]) + "\n")
			}
			return b.String()
		})
	})
}

func evaluate(source string, w predicate.Env) string {
	p, err := CompilePredicate(source)
	if err != nil {
		return "ERROR " + i18n.Error(i18n.English, err)
	}
	holds, err := p.Eval(w)
	if err != nil {
		return "FAULT " + i18n.Error(i18n.English, err)
	}
	return fmt.Sprint(holds)
}

// TestFunctionExamples compiles every function's example and evaluates it against every fixture.
func TestFunctionExamples(t *testing.T) {
	for _, f := range predicate.Functions {
		if f.Group == "" {
			continue
		}
		p, err := CompilePredicate(f.Example)
		if err != nil {
			t.Errorf("%s: %v", f.Name, err)
			continue
		}
		if !strings.Contains(f.Example, f.Name+"(") || f.Help == "" {
			t.Errorf("%s: no help, or an example without it: %q", f.Name, f.Example)
		}
		for _, w := range []predicate.Env{fiveMembers(t), leaderless(t), allDown(t), &fakeEnv{view: &state.View{}}} {
			if _, err := p.Eval(w); err != nil {
				t.Errorf("%s: %v", f.Name, err)
			}
		}
	}
}

// TestInvariantNames checks that predicates can refer to every checked invariant.
func TestInvariantNames(t *testing.T) {
	for _, info := range invariant.Names() {
		if !slices.Contains(predicate.InvariantNames(), info.Name) {
			t.Errorf("no predicate can name %s", info.Name)
		}
	}
}

// TestCommandNames checks that every opcode and auth verb has a command.
func TestCommandNames(t *testing.T) {
	for k := opcode.Crash; k.String() != "?"; k++ {
		if _, ok := Lookup(k.Name()); !ok && k != opcode.ClientAuth {
			t.Errorf("no command for %v", k)
		}
	}
	for verb := api.AuthEnable; verb.String() != "?"; verb++ {
		if _, ok := Lookup(verb.String()); !ok && verb != api.Authenticate { // only external clients send it
			t.Errorf("no command for %v", verb)
		}
	}
}

// TestNames checks that the name lists documented as sorted are sorted and free of duplicates.
func TestNames(t *testing.T) {
	for _, list := range [][]string{
		predicate.Quantifiers(), predicate.KindNames(), predicate.InvariantNames(), predicate.EventNames(),
		predicate.FunctionNames(), predicate.FilterKeys, predicate.ExprFunctions, names(specs),
	} {
		if !slices.IsSorted(list) || len(slices.Compact(slices.Clone(list))) != len(list) {
			t.Errorf("not sorted or not unique: %v", list)
		}
	}
}

// TestLogic checks and, or and not against the truth tables of Kleene's three-valued logic.
func TestLogic(t *testing.T) {
	atoms := []struct {
		source string
		value  predicate.Truth
	}{{"up(n1)", predicate.True}, {"up(n5)", predicate.False}, {"term(n5) == 3", predicate.Missing}}
	w := fiveMembers(t)
	rapid.Check(t, func(t *rapid.T) {
		var grow func(depth int) (string, predicate.Truth)
		grow = func(depth int) (string, predicate.Truth) {
			kind := rapid.IntRange(0, 3).Draw(t, "kind")
			if depth == 0 || kind == 0 {
				a := rapid.SampledFrom(atoms).Draw(t, "atom")
				return a.source, a.value
			}
			left, a := grow(depth - 1)
			if kind == 1 {
				return "not (" + left + ")", [...]predicate.Truth{predicate.True, predicate.False, predicate.Missing}[a]
			}
			right, b := grow(depth - 1)
			rank := [...]int{predicate.False: 0, predicate.Missing: 1, predicate.True: 2}
			if (rank[a] < rank[b]) == (kind == 2) {
				b = a
			}
			return "(" + left + [...]string{2: ") and (", 3: ") or ("}[kind] + right + ")", b
		}
		source, want := grow(4)
		if got := evaluate(source, w); got != fmt.Sprint(want == predicate.True) {
			t.Fatalf("%s: got %s, want %v", source, got, want)
		}
	})
}

type panickingEnv struct{ fakeEnv }

func (*panickingEnv) Count(string) int { panic("no history") }

func TestEvalNeverPanics(t *testing.T) {
	w := &panickingEnv{*fiveMembers(t)}
	if got := evaluate("count(elected) == 1", w); !strings.HasPrefix(got, "FAULT") || !strings.Contains(got,
		"no history") {
		t.Errorf("panicking Env: %s", got)
	}
	if got := evaluate("up(n1)", &fakeEnv{}); !strings.HasPrefix(got, "FAULT") {
		t.Errorf("Env without a view: %s", got)
	}
	var empty predicate.Predicate
	if _, err := empty.Eval(w); err == nil {
		t.Error("Eval of an uncompiled predicate returned no error")
	}
}

// FuzzPredicate checks that compilation and evaluation never panic and that every compile error has a position.
func FuzzPredicate(f *testing.F) {
	for _, fn := range predicate.Functions {
		f.Add(fn.Example)
	}
	for _, source := range []string{
		"", "(", "count(", "role(n1) == ", "[] in []", "{}", "x ^ y", "'",
		"a.b.c()", "#", "let a = 1; a == 1",
		"count(put, by=)", "leaders()[9] == 1", "1 % 0 == 1", "all(members(), {term(#) > 1})",
		"term(all) == term(any)",
	} {
		f.Add(source)
	}
	w := fiveMembers(f)
	f.Fuzz(func(t *testing.T, source string) {
		p, err := CompilePredicate(source)
		if err != nil {
			checkError(t, source, err)
			return
		}
		if _, err := p.Eval(w); err != nil && !errors.Is(err, errdefs.TooComplex) {
			t.Fatalf("%q: %v", source, err)
		}
	})
}

func BenchmarkEval(b *testing.B) {
	w := fiveMembers(b)
	for _, source := range []string{
		"term(leader) == 3", "size(leaders()) == 1 and max_term() >= 2", "applied(all) == 3", "count(elected) >= 1",
		`resp(w).ok and kv(leader, x) == "2"`, "role(any) == candidate", "has_quorum()",
		"known_leader(all) == leader",
		`kv(leader, nothing) == "1"`, "count(append_sent, to=n3) >= 1",
	} {
		p, err := CompilePredicate(source)
		if err != nil {
			b.Fatal(err)
		}
		b.Run(strings.ReplaceAll(source, " ", "_"), func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				if _, err := p.Eval(w); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}

func BenchmarkCompile(b *testing.B) {
	for b.Loop() {
		if _, err := CompilePredicate("size(leaders()) == 1 and max_term() >= 2"); err != nil {
			b.Fatal(err)
		}
	}
}
