package etcdscope_test

import (
	"go/ast"
	"go/types"
	"regexp"
	"strings"
	"testing"
)

// tellers are the files that tell, judge, count or draw what was done to the world; typists are those among them that
// read lines.
var (
	tellers = regexp.MustCompile(`^(lessons|tui|cluster/invariant)/|^cluster/session/marks`)
	typists = regexp.MustCompile(`^(lessons/compile|lessons/talk/read)\.go$`)
)

// TestChanges: who tells, judges, counts or draws reads fault.Change, so that a command that is added needs no place
// there. What a client asks for is no such command.
func TestChanges(t *testing.T) {
	checked := 0
	for _, p := range corePackages(t) {
		for _, f := range p.files {
			if name, _ := p.at(f); !tellers.MatchString(name) || typists.MatchString(name) {
				continue
			}
			checked++
			ast.Inspect(f, func(n ast.Node) bool {
				if why := commanded(n, p.info); why != "" {
					file, line := p.at(n)
					t.Errorf("%s:%d: %s: read fault.Change", file, line, why)
				}
				return true
			})
		}
	}
	if checked < 50 {
		t.Errorf("only %d files were found", checked)
	}
}

// commanded says what a piece of syntax wants to know of a command, beyond its text.
func commanded(n ast.Node, info *types.Info) string {
	switch n := n.(type) {
	case *ast.Ident:
		c, ok := info.Uses[n].(*types.Const)
		if !ok || !isNamed(c.Type(), "opcode", "Code") {
			return ""
		}
		if !strings.HasPrefix(c.Name(), "Client") { // what a client asks for
			return "it names the command " + c.Name()
		}
	case *ast.SelectorExpr:
		of := info.TypeOf(n.X)
		if of != nil && isNamed(of, "control", "Command") && n.Sel.Name != "Text" {
			return "it reads " + n.Sel.Name + " of a command"
		}
	}
	return ""
}

// isNamed reports whether t, or the type it points to, is cluster/pkg.name.
func isNamed(t types.Type, pkg, name string) bool {
	if p, ok := t.(*types.Pointer); ok {
		t = p.Elem()
	}
	named, ok := t.(*types.Named)
	return ok && named.Obj().Name() == name && named.Obj().Pkg().Path() == module+"/cluster/"+pkg
}
