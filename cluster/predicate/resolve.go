package predicate

import (
	"reflect"
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/errdefs"

	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/checker"
	"github.com/expr-lang/expr/compiler"
	"github.com/expr-lang/expr/conf"
	"github.com/expr-lang/expr/file"
	"github.com/expr-lang/expr/optimizer"
	"github.com/expr-lang/expr/parser"
	"github.com/expr-lang/expr/parser/lexer"
)

const (
	maxNodes       = 500    // syntax tree nodes in a predicate
	memoryBudget   = 20_000 // values that one evaluation may allocate
	maxLoops       = 2      // nesting depth of closures
	maxQuantifiers = 3      // distinct quantifiers in one comparison
)

// leaderNode encodes "leader" in a member argument. Quantifier i is encoded as -1-i.
const leaderNode = -1000

// resolver resolves the names in a parsed expression and compiles it into a formula.
type resolver struct {
	source string
	table  Commands
	config *conf.Config
	err    *errdefs.CommandError

	eventNames []string // names of the events that the source refers to

	lets   []string     // names declared with let
	words  []quantifier // quantifiers of the current atom
	leader bool         // whether the current atom refers to the leader
	branch bool         // whether the current atom can short-circuit
	loops  int
}

// parse parses the source with expr's parser, extended to accept filters of the form name=value.
func (r *resolver) parse() ast.Node {
	tree, err := parser.ParseWithConfig(markFilters(r.source), r.config)
	if err != nil {
		r.err = r.convertError(err)
		return nil
	}
	return tree.Node
}

// markFilters replaces the = of each filter with expr's operator ^. It has the same length, which preserves error
// positions, and binds more tightly than the comparison operators.
func markFilters(source string) string {
	tokens, err := lexer.Lex(file.NewSource(source))
	if err != nil || !strings.Contains(source, "=") {
		return source
	}
	runes := []rune(source)
	for i := 1; i < len(tokens); i++ {
		let := i >= 2 && tokens[i-2].Value == "let"
		if tokens[i].Is(lexer.Operator, "=") && tokens[i-1].Kind == lexer.Identifier && !let {
			runes[tokens[i].From] = '^'
		}
	}
	return string(runes)
}

// formula splits n at and, or and not, and compiles the operands as atoms.
func (r *resolver) formula(n ast.Node) formula {
	switch n := n.(type) {
	case *ast.BinaryNode:
		switch n.Operator {
		case "and", "&&":
			return conjunction{r.formula(n.Left), r.formula(n.Right)}
		case "or", "||":
			return disjunction{r.formula(n.Left), r.formula(n.Right)}
		}
	case *ast.UnaryNode:
		if n.Operator == "not" || n.Operator == "!" {
			return negation{r.formula(n.Node)}
		}
	}
	return r.atom(n)
}

// atom compiles a leaf of a formula and checks that it is boolean.
func (r *resolver) atom(n ast.Node) formula {
	at := n.Location()
	a, got := r.compile(n)
	if a == nil {
		return nil
	}
	if k := got.Kind(); k != reflect.Bool && k != reflect.Interface {
		r.failAt(at, &errdefs.CommandError{Reason: errdefs.NotBoolean})
		return nil
	}
	return a
}

// compile compiles an expression and returns its type. On failure it returns nil and sets r.err.
func (r *resolver) compile(n ast.Node) (*atom, reflect.Type) {
	r.words, r.leader, r.branch = nil, false, false
	n = r.value(n)
	if r.err != nil {
		return nil, nil
	}
	tree := &parser.Tree{Node: n, Source: file.NewSource(r.source)}
	got, err := checker.Check(tree, r.config)
	if err == nil {
		err = optimizer.Optimize(&tree.Node, r.config)
	}
	if err != nil {
		r.err = r.convertError(err)
		return nil, nil
	}
	program, err := compiler.Compile(tree, r.config)
	if err != nil {
		r.err = r.convertError(err)
		return nil, nil
	}
	return &atom{program: program, words: r.words, leader: r.leader && !r.branch}, got
}

// value resolves the names in an expression, rewriting the tree in place.
func (r *resolver) value(n ast.Node) ast.Node {
	if r.err != nil {
		return n
	}
	switch n := n.(type) {
	case *ast.IdentifierNode:
		return r.name(n)
	case *ast.CallNode:
		return r.call(n)
	case *ast.BinaryNode:
		r.binary(n)
	case *ast.UnaryNode:
		n.Node = r.value(n.Node)
	case *ast.MemberNode:
		r.selector(n)
	case *ast.ChainNode:
		n.Node = r.value(n.Node)
	case *ast.SliceNode:
		n.Node, n.From, n.To = r.value(n.Node), r.optional(n.From), r.optional(n.To)
	case *ast.BuiltinNode:
		r.builtin(n)
	case *ast.PredicateNode:
		n.Node = r.value(n.Node)
	case *ast.ConditionalNode:
		r.branch = true
		n.Cond, n.Exp1, n.Exp2 = r.value(n.Cond), r.value(n.Exp1), r.value(n.Exp2)
	case *ast.VariableDeclaratorNode:
		n.Value = r.value(n.Value)
		r.lets = append(r.lets, n.Name)
		n.Expr = r.value(n.Expr)
	case *ast.SequenceNode:
		r.all(n.Nodes)
	case *ast.ArrayNode:
		r.all(n.Nodes)
	case *ast.MapNode:
		return r.set(n)
	}
	return n
}

func (r *resolver) all(nodes []ast.Node) {
	for i := range nodes {
		nodes[i] = r.value(nodes[i])
	}
}

func (r *resolver) optional(n ast.Node) ast.Node {
	if n == nil {
		return nil
	}
	return r.value(n)
}

// set converts {} into an empty list and rejects any other map literal.
func (r *resolver) set(n *ast.MapNode) ast.Node {
	if len(n.Pairs) > 0 {
		r.invalid(n, "{}", "[n1, n2]")
		return n
	}
	list := &ast.ArrayNode{}
	list.SetLocation(n.Location())
	return list
}

// name resolves an identifier: a variable, a member, a client or "leader".
func (r *resolver) name(n *ast.IdentifierNode) ast.Node {
	if slices.Contains(r.lets, n.Value) {
		return n
	}
	if id, ok := memberNumber(n.Value); ok {
		return located(&ast.IntegerNode{Value: id}, n)
	}
	if id, ok := ClientNumber(n.Value); ok {
		return located(&ast.IntegerNode{Value: id}, n)
	}
	switch {
	case n.Value == "leader":
		r.leader = true
		return r.invoke("$leader", n)
	case slices.Contains(Quantifiers(), n.Value):
		r.invalid(n, n.Value, "up("+n.Value+")")
	case FindFunction(n.Value) != nil:
		r.invalid(n, n.Value, FindFunction(n.Value).Usage())
	default:
		r.unknown(n, errdefs.Name, n.Value, append([]string{"leader"}, append(MemberNames(9), FunctionNames()...)...))
	}
	return n
}

// memberNumber parses a member name from n1 to n9.
func memberNumber(name string) (int, bool) {
	if len(name) != 2 || name[0] != 'n' || name[1] < '1' || name[1] > '9' {
		return 0, false
	}
	return int(name[1] - '0'), true
}

// ClientNumber parses a client name from c1 to c99.
func ClientNumber(name string) (int, bool) {
	digits, ok := strings.CutPrefix(name, "c")
	if !ok || !IsDigits(digits) || digits[0] == '0' || len(digits) > 2 {
		return 0, false
	}
	id, err := strconv.Atoi(digits)
	return id, err == nil
}

// binary resolves both operands. An enumeration constant such as candidate is recognized only if the other operand has
// that type.
func (r *resolver) binary(n *ast.BinaryNode) {
	switch n.Operator {
	case "..":
		r.invalid(n, "..", "<=, >=")
		return
	case "and", "&&", "or", "||", "??":
		r.branch = true
	case "==", "!=", "in":
		if r.wordSides(n) {
			return
		}
	}
	n.Left, n.Right = r.value(n.Left), r.value(n.Right)
}

// wordSides resolves a comparison with an enumeration constant, such as role(n1) == candidate, or between answer() and
// a string. It reports whether n is such a comparison.
func (r *resolver) wordSides(n *ast.BinaryNode) bool {
	left, right := wordsOf(n.Left), wordsOf(n.Right)
	switch {
	case left != nil:
		n.Left, n.Right = r.value(n.Left), r.word(n.Right, left)
	case right != nil:
		n.Left, n.Right = r.word(n.Left, right), r.value(n.Right)
	case isCallOf(n.Left, "answer") && isText(n.Right), isCallOf(n.Right, "answer") && isText(n.Left):
		n.Left, n.Right = asText(r.value(n.Left)), asText(r.value(n.Right))
	default:
		return false
	}
	return true
}

// word resolves an enumeration constant or a list of them.
func (r *resolver) word(n ast.Node, valid []string) ast.Node {
	switch n := n.(type) {
	case *ast.IdentifierNode:
		if slices.Contains(r.lets, n.Value) {
			return n
		}
		if !slices.Contains(valid, n.Value) {
			r.unknown(n, errdefs.Value, n.Value, valid)
		}
		return located(&ast.StringNode{Value: n.Value}, n)
	case *ast.StringNode:
		if !slices.Contains(valid, n.Value) {
			r.unknown(n, errdefs.Value, n.Value, valid)
		}
		return n
	case *ast.ArrayNode:
		for i := range n.Nodes {
			n.Nodes[i] = r.word(n.Nodes[i], valid)
		}
		return n
	}
	return r.value(n)
}

// wordsOf returns the possible values of a call or field, or nil if it is not an enumeration.
func wordsOf(n ast.Node) []string {
	switch n := n.(type) {
	case *ast.CallNode:
		if f := calledFunction(n); f != nil {
			return f.words
		}
	case *ast.MemberNode:
		name, ok := n.Property.(*ast.StringNode)
		if call, isCall := n.Node.(*ast.CallNode); ok && isCall {
			if f := calledFunction(call); f != nil {
				return f.fieldWords[name.Value]
			}
		}
	}
	return nil
}

// asText makes a resolved call of answer return the answer as typed, even if it is a number.
func asText(n ast.Node) ast.Node {
	if call, ok := n.(*ast.CallNode); ok {
		call.Callee.(*ast.IdentifierNode).Value = "$answer_text"
	}
	return n
}

func isCallOf(n ast.Node, name string) bool {
	f := calledFunction(n)
	return f != nil && f.Name == name
}

func isText(n ast.Node) bool {
	_, ok := n.(*ast.StringNode)
	return ok
}

func calledFunction(n ast.Node) *Function {
	call, ok := n.(*ast.CallNode)
	if !ok {
		return nil
	}
	name, ok := call.Callee.(*ast.IdentifierNode)
	if !ok {
		return nil
	}
	return FindFunction(name.Value)
}

// selector resolves object.field and list[index].
func (r *resolver) selector(n *ast.MemberNode) {
	if f := calledFunction(n.Node); f != nil && len(f.fields()) > 0 {
		if name, ok := n.Property.(*ast.StringNode); ok && !slices.Contains(f.fields(), name.Value) {
			r.unknown(n.Property, errdefs.Property, name.Value, f.fields())
			return
		}
	}
	n.Node = r.value(n.Node)
	if _, ok := n.Property.(*ast.StringNode); !ok {
		n.Property = r.value(n.Property)
	}
}

// builtin resolves a call of an expr builtin and limits the nesting of closures.
func (r *resolver) builtin(n *ast.BuiltinNode) {
	if !slices.Contains(ExprFunctions, n.Name) {
		r.unknown(n, errdefs.Function, n.Name, FunctionNames())
		return
	}
	for i, arg := range n.Arguments {
		_, closure := arg.(*ast.PredicateNode)
		if closure {
			r.loops++
			r.branch = true
		}
		if r.loops > maxLoops {
			r.fail(n, errdefs.TooComplex)
		}
		n.Arguments[i] = r.value(arg)
		if closure {
			r.loops--
		}
	}
}

// invoke builds a call of a predicate function, passing the evaluation context as the first argument.
func (r *resolver) invoke(name string, at ast.Node, args ...ast.Node) ast.Node {
	env := located(&ast.IdentifierNode{Value: "$env"}, at)
	call := &ast.CallNode{
		Callee:    located(&ast.IdentifierNode{Value: name}, at),
		Arguments: append([]ast.Node{env}, args...),
	}
	return located(call, at)
}

func located(n, at ast.Node) ast.Node {
	n.SetLocation(at.Location())
	return n
}

func (r *resolver) unknown(n ast.Node, what errdefs.Noun, got string, valid []string) {
	r.failAt(n.Location(), errdefs.UnknownNameWithDocs(what, got, valid, "docs/predicates.md"))
}

// invalid records an error for text, which is not valid at the node n. The parameter write is the correct usage to show
// to the user.
func (r *resolver) invalid(n ast.Node, text, write string) {
	r.failAt(n.Location(), &errdefs.CommandError{Reason: errdefs.InvalidArgument, Text: text, Hint: write})
}

func (r *resolver) fail(n ast.Node, why errdefs.Reason) {
	r.failAt(n.Location(), &errdefs.CommandError{Reason: why})
}

// failAt records an error at the given location, unless one has already been recorded.
func (r *resolver) failAt(at file.Location, why *errdefs.CommandError) {
	if r.err == nil {
		r.err = why
		why.Line, why.Column = position(r.source, at.From)
	}
}

// position converts a rune offset into a 1-based line and column. The line is 0 if source has only one line.
func position(source string, offset int) (row, col int) {
	row, col = 1, 1
	for i, c := range []rune(source) {
		if i >= offset {
			break
		}
		col++
		if c == '\n' {
			row, col = row+1, 1
		}
	}
	if !strings.Contains(source, "\n") {
		row = 0
	}
	return row, col
}
