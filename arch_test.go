// Package etcdscope_test checks properties of the whole repository that a linter cannot: that the core is deterministic
// by construction, that the import rules are in effect, and that the documentation matches the code.
package etcdscope_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"slices"
	"strings"
	"testing"
)

// edge lists the packages outside cmd that may use goroutines, because they deal with the terminal, the wall clock,
// the network or the build. Every other package, including any new one, belongs to the deterministic core.
var edge = []string{
	"tui", "tui/window", "tui/serving", "tui/web/engine", "tui/web/site", "cluster/grpcserver", "cluster/httpserver",
	"scopetest", "tui/jobcontrol",
}

func isCore(p *goPackage) bool {
	return p.Module.Main && len(p.GoFiles) > 0 && !slices.Contains(edge, p.name()) && !strings.HasPrefix(p.name(), "cmd/")
}

// TestCoreIsDeterministic checks that the core uses no goroutines, channels or map iteration order. Wall clocks and
// random numbers are forbidden by .golangci.yml.
func TestCoreIsDeterministic(t *testing.T) {
	for _, p := range corePackages(t) {
		for _, problem := range findNondeterminism(p) {
			t.Error(problem)
		}
	}
}

// TestNondeterminismIsFound tests the check itself.
func TestNondeterminismIsFound(t *testing.T) {
	for body, want := range map[string]int{
		"go f(m)":                             1,
		"var c chan int; c <- <-c":            3,
		"select {}":                           1,
		"for range m {}":                      1,
		"for range m {} // order: irrelevant": 0,
		"go f(m) // order: irrelevant":        1,
		"for range len(m) {}":                 0,
	} {
		f, err := parser.ParseFile(fileSet, "p.go", "package p\nfunc f(m map[int]int) {\n"+body+"\n}", parser.ParseComments)
		if err != nil {
			t.Fatal(err)
		}
		p := &goPackage{files: []*ast.File{f}, info: newTypeInfo()}
		if _, err := new(types.Config).Check("p", fileSet, p.files, p.info); err != nil {
			t.Fatal(err)
		}
		if got := findNondeterminism(p); len(got) != want {
			t.Errorf("%s: got %q, want %d problems", body, got, want)
		}
	}
}

const (
	usesConcurrency = "the core must not use goroutines or channels"
	usesMapOrder    = "map order is random: use slices.Sorted(maps.Keys(m)), " +
		"or explain in an \"// order:\" comment why it does not matter"
)

// findNondeterminism returns a message for each construct in p that could make two runs differ.
func findNondeterminism(p *goPackage) (problems []string) {
	for _, f := range p.files {
		exempt := map[int]bool{} // lines next to or below an "order:" comment
		for _, group := range f.Comments {
			if strings.Contains(group.Text(), "order:") {
				line := fileSet.Position(group.End()).Line
				exempt[line], exempt[line+1] = true, true
			}
		}
		sorted := map[ast.Node]bool{}
		ast.Inspect(f, func(n ast.Node) bool {
			if reason := nondeterminism(n, p.info, sorted); reason != "" {
				if file, line := p.position(n); reason != usesMapOrder || !exempt[line] {
					problems = append(problems, fmt.Sprintf("%s:%d: %s", file, line, reason))
				}
			}
			return true
		})
	}
	return problems
}

// nondeterminism returns why n is not allowed in the core, or "". It records the arguments of slices.Sorted in sorted.
func nondeterminism(n ast.Node, info *types.Info, sorted map[ast.Node]bool) string {
	switch n := n.(type) {
	case *ast.GoStmt, *ast.SelectStmt, *ast.ChanType, *ast.SendStmt:
		return usesConcurrency
	case *ast.UnaryExpr:
		if n.Op == token.ARROW {
			return usesConcurrency
		}
	case *ast.RangeStmt:
		if _, isMap := info.TypeOf(n.X).Underlying().(*types.Map); isMap {
			return usesMapOrder
		}
	case *ast.CallExpr:
		f := callee(n, info)
		if strings.HasPrefix(f, "slices.Sorted") && len(n.Args) > 0 {
			sorted[n.Args[0]] = true
		}
		if slices.Contains([]string{"maps.Keys", "maps.Values", "maps.All"}, f) && !sorted[n] {
			return usesMapOrder
		}
	}
	return ""
}

// callee returns the called function as "package.Name", or "" if the call has no selector.
func callee(call *ast.CallExpr, info *types.Info) string {
	if s, ok := call.Fun.(*ast.SelectorExpr); ok {
		if f, ok := info.Uses[s.Sel].(*types.Func); ok && f.Pkg() != nil {
			return f.Pkg().Name() + "." + f.Name()
		}
	}
	return ""
}

// TestServerIsStandalone checks that the server does not depend on the simulator, its network or its clients, even
// indirectly, so that it can run in any host.
func TestServerIsStandalone(t *testing.T) {
	deps := map[string][]string{}
	for _, p := range modulePackages(t) {
		deps[p.name()] = p.Deps
	}
	module := modulePath(t)
	if !slices.Contains(deps["cluster/server"], module+"/raft") {
		t.Fatalf("cluster/server does not depend on raft: %v", deps["cluster/server"])
	}
	for _, name := range []string{"cluster", "cluster/client", "cluster/network"} {
		if _, ok := deps[name]; !ok {
			t.Errorf("there is no package %s: update this test", name)
		}
		if slices.Contains(deps["cluster/server"], module+"/"+name) {
			t.Errorf("cluster/server depends on %s", name)
		}
	}
}

// TestEdgePackagesExist keeps a deleted package from leaving an exemption behind.
func TestEdgePackagesExist(t *testing.T) {
	own := modulePackages(t)
	for _, name := range edge {
		if !slices.ContainsFunc(own, func(p *goPackage) bool { return p.name() == name }) {
			t.Errorf("edge lists %s, which is not a package", name)
		}
	}
}
