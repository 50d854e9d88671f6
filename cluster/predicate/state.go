package predicate

import (
	"fmt"
	"slices"
	"strings"

	"github.com/expr-lang/expr/ast"

	"etcdscope/cluster/control"
	"etcdscope/raft"
)

// FormatOperands returns the current values of the predicate's operands, such as "leaders() = [n2, n3]", to show why
// the predicate does not hold. Conjuncts that already hold are omitted. The result is not localized.
func (p *Predicate) FormatOperands(w Env) string {
	r := &resolver{source: p.Source, table: p.commands, config: newConfig()}
	s := &evalContext{env: w, view: w.View()}
	var out []string
	for _, n := range r.unmetOperands(s, r.parse(), r.parse()) {
		text := written(n) // must precede compile, which rewrites n
		f := functionOf(n)
		members := text == "leader" || f != nil && f.members
		if a, _ := r.compile(n); a != nil {
			out = append(out, text+" = "+strings.Join(a.values(s, members, 0, ""), ", "))
		}
	}
	slices.Sort(out) // sort so that Compact removes duplicates
	return strings.Join(slices.Compact(out), "; ")
}

// unmetOperands returns the operands of the conjuncts of n that do not hold. same is a second parse of n, needed
// because compilation rewrites the tree.
func (r *resolver) unmetOperands(s *evalContext, n, same ast.Node) []ast.Node {
	if b, ok := n.(*ast.BinaryNode); ok && (b.Operator == "and" || b.Operator == "&&") {
		twin := same.(*ast.BinaryNode)
		return append(r.unmetOperands(s, b.Left, twin.Left), r.unmetOperands(s, b.Right, twin.Right)...)
	}
	if f := r.formula(same); f != nil {
		if t, err := f.eval(s); t == True && err == nil {
			return nil
		}
	}
	return operands(n)
}

// written formats an expression in its original syntax, undoing markFilters.
func written(n ast.Node) string { return strings.ReplaceAll(n.String(), " ^ ", "=") }

// operands returns the non-constant operands of n. For size(f()) it returns f(), which is more informative.
func operands(n ast.Node) []ast.Node {
	switch n := n.(type) {
	case *ast.BinaryNode:
		return append(operands(n.Left), operands(n.Right)...)
	case *ast.UnaryNode:
		return operands(n.Node)
	case *ast.IdentifierNode:
		if n.Value == "leader" {
			return []ast.Node{n}
		}
	case *ast.CallNode:
		if f := functionOf(n); f != nil && f.Name == "size" && functionOf(n.Arguments[0]) != nil {
			return n.Arguments
		}
		return []ast.Node{n}
	case *ast.MemberNode, *ast.BuiltinNode:
		return []ast.Node{n}
	}
	return nil
}

// functionOf returns the function that n calls, or nil.
func functionOf(n ast.Node) *Function {
	if call, ok := n.(*ast.CallNode); ok {
		if name, ok := call.Callee.(*ast.IdentifierNode); ok {
			return FindFunction(name.Value)
		}
	}
	return nil
}

// values formats the atom's value for each combination of members that its quantifiers range over.
func (a *atom) values(s *evalContext, members bool, i int, on string) (out []string) {
	if i == len(a.words) {
		v, err := a.result(s)
		if err != nil {
			v = nil
		}
		return []string{valueText(v, members) + on}
	}
	for _, m := range s.view.Members {
		if s.covers(&a.words[i], m) {
			s.bound[i] = m.ID
			out = append(out, a.values(s, members, i+1, on+" ("+MemberName(m.ID)+")")...)
		}
	}
	return out
}

// valueText formats a value. If members is set, integers are formatted as member names.
func valueText(v any, members bool) string {
	list, isList := v.([]int)
	number, isNumber := v.(int)
	switch {
	case v == nil:
		return "missing"
	case members && isNumber && number == 0:
		return control.NoVote
	case members && isNumber:
		return MemberName(raft.ID(number))
	case !members || !isList:
		return fmt.Sprint(v)
	}
	names := make([]string, len(list))
	for i, id := range list {
		names[i] = MemberName(raft.ID(id))
	}
	return "[" + strings.Join(names, ", ") + "]"
}
