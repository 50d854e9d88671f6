package etcdscope_test

import (
	"go/ast"
	"go/types"
	"regexp"
	"strings"
	"testing"
)

// observers matches the files that narrate, check, count or draw what commands did to the cluster. The files matched by
// parsers are exempt, because they read command lines or, in whatif, edit and reissue the commands of a run.
var (
	observers = regexp.MustCompile(`^(lessons|tui|cluster/invariant)/|^cluster/session/marks`)
	parsers   = regexp.MustCompile(`^(lessons/compile|lessons/talk/read)\.go$|^lessons/explain/whatif/`)
)

// TestObserversReadChanges checks that observers look at a command's effect (fault.Change) and not at which command it
// was, so that adding a command requires no change to them. Client requests are exempt.
func TestObserversReadChanges(t *testing.T) {
	checked, prefix := 0, modulePath(t)+"/cluster/"
	for _, p := range corePackages(t) {
		for _, f := range p.files {
			if name, _ := p.position(f); !observers.MatchString(name) || parsers.MatchString(name) {
				continue
			}
			checked++
			ast.Inspect(f, func(n ast.Node) bool {
				if use := commandUse(n, p.info, prefix); use != "" {
					file, line := p.position(n)
					t.Errorf("%s:%d: %s; use fault.Change instead", file, line, use)
				}
				return true
			})
		}
	}
	if checked < 50 {
		t.Errorf("found only %d files", checked)
	}
}

// commandUse describes how n inspects a command other than through its text, or returns "". The prefix is the import
// path of the cluster directory.
func commandUse(n ast.Node, info *types.Info, prefix string) string {
	switch n := n.(type) {
	case *ast.Ident:
		c, ok := info.Uses[n].(*types.Const)
		if ok && typeName(c.Type()) == prefix+"opcode.Code" && !strings.HasPrefix(c.Name(), "Client") {
			return "refers to the command " + c.Name()
		}
	case *ast.SelectorExpr:
		if n.Sel.Name != "Text" && typeName(info.TypeOf(n.X)) == prefix+"control.Command" {
			return "reads Command." + n.Sel.Name
		}
	}
	return ""
}

// typeName returns the qualified name of t, or of the type it points to. It returns "" for an unnamed type.
func typeName(t types.Type) string {
	if p, ok := t.(*types.Pointer); ok {
		t = p.Elem()
	}
	if named, ok := t.(*types.Named); ok && named.Obj().Pkg() != nil {
		return named.Obj().Pkg().Path() + "." + named.Obj().Name()
	}
	return ""
}
