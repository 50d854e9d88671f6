package predicate

import (
	"fmt"
	"slices"
	"strings"

	"github.com/expr-lang/expr/ast"

	"etcdscope/cluster/control"
	"etcdscope/raft"
)

// State says what the predicate compares as things are, such as "leaders() = [n2, n3]", in whatever language: a learner
// who waits for it in vain sees what is missing. Of what and joins, the parts that hold are left out.
func (p *Predicate) State(w World) string {
	r := &resolver{source: p.Source, table: p.commands, config: newConfig()}
	s := &scene{world: w, view: w.View()}
	var out []string
	for _, n := range r.missed(s, r.parse(), r.parse()) {
		text := written(n) // before names get their meaning
		f := functionOf(n)
		members := text == "leader" || f != nil && f.members
		if a, _ := r.compile(n); a != nil {
			out = append(out, text+" = "+strings.Join(a.values(s, members, 0, ""), ", "))
		}
	}
	slices.Sort(out) // a value that is asked for twice is shown once
	return strings.Join(slices.Compact(out), "; ")
}

// missed lists what has a value in the parts that do not hold. The same expression comes twice, because evaluating it
// changes it.
func (r *resolver) missed(s *scene, n, same ast.Node) []ast.Node {
	if b, ok := n.(*ast.BinaryNode); ok && (b.Operator == "and" || b.Operator == "&&") {
		twin := same.(*ast.BinaryNode)
		return append(r.missed(s, b.Left, twin.Left), r.missed(s, b.Right, twin.Right)...)
	}
	if f := r.formula(same); f != nil {
		if t, err := f.eval(s); t == Yes && err == nil {
			return nil
		}
	}
	return asked(n)
}

// written returns an expression as its author wrote it, see markFilters.
func written(n ast.Node) string { return strings.ReplaceAll(n.String(), " ^ ", "=") }

// asked lists the parts of an expression that have a value of their own. Of a size, the list says more.
func asked(n ast.Node) []ast.Node {
	switch n := n.(type) {
	case *ast.BinaryNode:
		return append(asked(n.Left), asked(n.Right)...)
	case *ast.UnaryNode:
		return asked(n.Node)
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

// functionOf is the function that an expression calls, or nil.
func functionOf(n ast.Node) *Function {
	if call, ok := n.(*ast.CallNode); ok {
		if name, ok := call.Callee.(*ast.IdentifierNode); ok {
			return FindFunction(name.Value)
		}
	}
	return nil
}

// values lists what the atom is; for words that stand for several members, on each of them.
func (a *atom) values(s *scene, members bool, i int, on string) (out []string) {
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

// valueText writes a value; numbers may be those of members.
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
