package predicate

import (
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/file"

	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/raft"
)

// param is the type of a function parameter.
type param uint8

// Parameter types.
const (
	MemberArg    param = iota // a member name, "leader", a quantifier or an ID
	intArg                    // an integer
	TextArg                   // a string, which may be an unquoted word
	listArg                   // a list, usually of members
	EventArg                  // an event name, optionally followed by filters
	RuleArg                   // a rule name
	CommandArg                // a command name
	InvariantArg              // an invariant name
	MessageArg                // a message type
)

var paramNames = [...]string{
	MemberArg: "MEMBER", intArg: "N", TextArg: "TEXT", listArg: "LIST", EventArg: "EVENT", RuleArg: "RULE",
	CommandArg: "COMMAND", InvariantArg: "INVARIANT", MessageArg: "KIND",
}

// call resolves a function call and each of its arguments according to the parameter's type.
func (r *resolver) call(n *ast.CallNode) ast.Node {
	name, ok := n.Callee.(*ast.IdentifierNode)
	if !ok {
		r.invalid(n, "()", "term(n1)")
		return n
	}
	f := FindFunction(name.Value)
	switch {
	case f == nil || f.Group == "":
		r.unknown(n, errdefs.Function, name.Value, FunctionNames())
		return n
	case name.Value == "argmin" && len(n.Arguments) == 1:
		f, n.Arguments = FindFunction("argmin_timer"), nil
	case f.Name == "log_match" && len(n.Arguments) == 1:
		return r.logMatchAll(n)
	}
	if len(f.Params) > 0 && f.Params[0] == EventArg {
		return r.events(f, n)
	}
	if len(n.Arguments) < len(f.Params)-f.optional || len(n.Arguments) > len(f.Params) {
		r.invalid(n, written(n), f.Usage())
		return n
	}
	if f.Name == "log_match" && sameName(n.Arguments) {
		r.invalid(n, written(n), "log_match(all)")
		return n
	}
	for i := range n.Arguments {
		n.Arguments[i] = r.argument(f, f.Params[i], n.Arguments[i])
	}
	return r.invoke(f.Name, n, n.Arguments...)
}

func sameName(args []ast.Node) bool {
	a, ok := args[0].(*ast.IdentifierNode)
	b, ok2 := args[1].(*ast.IdentifierNode)
	return ok && ok2 && a.Value == b.Value
}

// logMatchAll resolves log_match(all), which compares every pair of running members.
func (r *resolver) logMatchAll(n *ast.CallNode) ast.Node {
	if id, ok := n.Arguments[0].(*ast.IdentifierNode); !ok || id.Value != "all" && id.Value != "everyone" {
		r.invalid(n, written(n), "log_match(n1, n2), log_match(all)")
		return n
	}
	return r.invoke("$log_match_all", n)
}

// argument resolves one argument.
func (r *resolver) argument(f *Function, p param, n ast.Node) ast.Node {
	switch p {
	case MemberArg:
		return r.node(f, n)
	case TextArg:
		return r.text(n)
	case RuleArg:
		return r.enum(n, errdefs.Rule, RuleNames())
	case CommandArg:
		return r.command(n)
	case InvariantArg:
		return r.enum(n, errdefs.Invariant, InvariantNames())
	case MessageArg:
		return located(&ast.IntegerNode{Value: int(r.kind(n))}, n)
	}
	return r.value(n)
}

// RuleNames returns the sorted names of the rules that can be disabled.
func RuleNames() []string {
	var out []string
	for _, rule := range config.Rules() {
		out = append(out, rule.Name)
	}
	return out
}

// node resolves a member argument. "leader" and quantifiers become negative numbers, which evalContext.member looks up
// at evaluation time.
func (r *resolver) node(f *Function, n ast.Node) ast.Node {
	id, ok := n.(*ast.IdentifierNode)
	switch {
	case !ok:
		if s, isText := n.(*ast.StringNode); isText {
			r.invalid(n, strconv.Quote(s.Value), "n1, leader, all")
		}
		return r.value(n)
	case slices.Contains(r.lets, id.Value):
		return n
	case id.Value == "leader":
		r.leader = true
		return located(&ast.IntegerNode{Value: leaderNode}, n)
	case slices.Contains(Quantifiers(), id.Value):
		return r.quantifier(f, id)
	}
	if number, isMember := memberNumber(id.Value); isMember {
		return located(&ast.IntegerNode{Value: number}, n)
	}
	r.unknown(n, errdefs.Member, id.Value, append(append(MemberNames(config.MaxNodes), "leader"), Quantifiers()...))
	return n
}

// quantifier binds a quantifier. Repeated uses of one quantifier in a comparison refer to the same member.
func (r *resolver) quantifier(f *Function, id *ast.IdentifierNode) ast.Node {
	if r.loops > 0 {
		r.invalid(id, id.Value, "#")
	}
	i := slices.IndexFunc(r.words, func(w quantifier) bool { return w.text == id.Value })
	if i < 0 {
		if len(r.words) == maxQuantifiers {
			r.fail(id, errdefs.TooComplex)
			return id
		}
		i = len(r.words)
		r.words = append(r.words, quantifier{text: id.Value, includeDown: true})
	}
	r.words[i].includeDown = r.words[i].includeDown && f.Name == "up"
	return located(&ast.IntegerNode{Value: -1 - i}, id)
}

// text resolves a string argument. An identifier that is not a variable is treated as a string literal.
func (r *resolver) text(n ast.Node) ast.Node {
	if id, ok := n.(*ast.IdentifierNode); ok && !slices.Contains(r.lets, id.Value) {
		return located(&ast.StringNode{Value: id.Value}, n)
	}
	return r.value(n)
}

// enum resolves an argument that must be one of the valid names.
func (r *resolver) enum(n ast.Node, what errdefs.Noun, valid []string) ast.Node {
	n = r.text(n)
	if s, ok := n.(*ast.StringNode); !ok {
		r.unknown(n, what, written(n), valid)
	} else if !slices.Contains(valid, s.Value) {
		r.unknown(n, what, s.Value, valid)
	}
	return n
}

// kind resolves a message type given by its short name or by etcd's name.
func (r *resolver) kind(n ast.Node) raft.MessageType {
	if s, ok := r.text(n).(*ast.StringNode); ok {
		if kind, known := KindOf(s.Value); known {
			return kind
		}
	}
	r.enum(n, errdefs.MessageKind, KindNames())
	return 0
}

// command resolves a command name or alias to the canonical name.
func (r *resolver) command(n ast.Node) ast.Node {
	n = r.enum(n, errdefs.Command, r.table.names())
	if s, ok := n.(*ast.StringNode); ok && r.err == nil {
		s.Value = r.table[s.Value]
	}
	return n
}

var tokenName = regexp.MustCompile(`unexpected token \w+\("(.*)"\)`)

var internalCall = regexp.MustCompile(`too (many|few) arguments|not enough arguments|cannot use`)

// convertError converts an error from the expr library into a CommandError with a position.
func (r *resolver) convertError(err error) *errdefs.CommandError {
	var e *file.Error
	if !errors.As(err, &e) {
		return errdefs.AtColumn(1, &errdefs.CommandError{Reason: errdefs.BadPredicate, Detail: err.Error()})
	}
	out := r.classify(strings.TrimSpace(e.Message))
	out.Line, out.Column = position(r.source, e.From)
	return out
}

// classify maps an expr error message to a CommandError, with a hint where possible.
func (r *resolver) classify(message string) *errdefs.CommandError {
	has := func(part string) bool { return strings.Contains(message, part) }
	token := tokenName.FindStringSubmatch(message)
	switch {
	case strings.TrimSpace(r.source) == "":
		return &errdefs.CommandError{Reason: errdefs.Missing, Hint: "size(leaders()) == 1"}
	case has("operation: not"), has("operation: !"):
		return &errdefs.CommandError{Reason: errdefs.InvalidArgument, Text: "not", Hint: "not (term(n1) == 2)"}
	case has("mismatched types"), internalCall.MatchString(message):
		return &errdefs.CommandError{Reason: errdefs.NotComparable}
	case has("exceeds maximum allowed nodes"):
		return &errdefs.CommandError{Reason: errdefs.TooComplex}
	case (has("EOF") || has("end of expression")) && strings.Count(r.source, "(") > strings.Count(r.source, ")"):
		return &errdefs.CommandError{Reason: errdefs.Missing, Hint: ")"}
	case has("EOF"), has("end of expression"):
		return &errdefs.CommandError{Reason: errdefs.Missing, Hint: "term(n1) == 2"}
	case strings.Contains(r.source, "{"):
		return &errdefs.CommandError{Reason: errdefs.InvalidArgument, Text: "{}", Hint: "[n1, n2]"}
	case token != nil && (token[1] == "=" || token[1] == "^"):
		return &errdefs.CommandError{Reason: errdefs.InvalidArgument, Text: "=", Hint: "=="}
	case token != nil:
		return &errdefs.CommandError{Reason: errdefs.InvalidArgument, Text: token[1], Hint: "term(n1) == 2 and up(n1)"}
	}
	return &errdefs.CommandError{Reason: errdefs.BadPredicate, Detail: message}
}
