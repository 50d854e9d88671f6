package predicate

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/expr-lang/expr/builtin"
	"github.com/expr-lang/expr/conf"
)

// Function is one function of the predicate language.
type Function struct {
	Name      string
	Group     string
	Params    []param
	optional  int  // how many of the last parameters may be left out
	result    any  // a zero value of what it returns; nil: number or text
	members   bool // the numbers that it returns are members
	Help      string
	Example   string
	words     []string            // the closed list of texts that it returns
	partWords map[string][]string // the same for parts of an object
	call      func(*scene, []any) (any, error)
}

// Usage is the function as it is written, such as kv(MEMBER, TEXT[, N]).
func (f *Function) Usage() string {
	var b strings.Builder
	b.WriteString(f.Name + "(")
	for i, p := range f.Params {
		optional := i >= len(f.Params)-f.optional
		if optional {
			b.WriteString("[")
		}
		if i > 0 {
			b.WriteString(", ")
		}
		b.WriteString(paramNames[p])
		if p == AnEvent {
			b.WriteString("[, FILTER...]")
		}
		if optional {
			b.WriteString("]")
		}
	}
	b.WriteString(")")
	return b.String()
}

// parts lists the parts of the object that the function returns.
func (f *Function) parts() []string {
	t := reflect.TypeOf(f.result)
	if t == nil || t.Kind() != reflect.Pointer {
		return nil
	}
	var out []string
	for i := range t.Elem().NumField() {
		out = append(out, t.Elem().Field(i).Tag.Get("expr"))
	}
	return out
}

// signature is the function's type for expr's checker: the scene comes first.
func (f *Function) signature() reflect.Type {
	in := []reflect.Type{reflect.TypeFor[*scene]()}
	for _, p := range f.Params {
		switch p {
		case ANode, aNumber, AKindName:
			in = append(in, reflect.TypeFor[int]())
		case aList:
			in = append(in, reflect.TypeFor[any]())
		case AnEvent:
			in = append(in, reflect.TypeFor[*eventQuery]())
		default:
			in = append(in, reflect.TypeFor[string]())
		}
	}
	out := reflect.TypeFor[any]()
	if f.result != nil {
		out = reflect.TypeOf(f.result)
	}
	return reflect.FuncOf(in, []reflect.Type{out}, false)
}

// signatures are all types that the function may be called with, for its optional arguments.
func (f *Function) signatures() []reflect.Type {
	full := f.signature()
	types := []reflect.Type{full}
	for drop := 1; drop <= f.optional; drop++ {
		var in []reflect.Type
		for i := range full.NumIn() - drop {
			in = append(in, full.In(i))
		}
		types = append(types, reflect.FuncOf(in, []reflect.Type{full.Out(0)}, false))
	}
	return types
}

// Functions is the registry of predicates: checks, help and the reference page are made from it.
var Functions = slices.Concat(
	inGroup("Time", timeFunctions), inGroup("Roles and terms", roleFunctions), inGroup("Quorum and network",
		quorumFunctions),
	inGroup("Log", logFunctions), inGroup("Store", slices.Concat(storeFunctions, leaseFunctions, authFunctions)),
	inGroup("Clients and watches", clientFunctions), inGroup("Locks and elections", claimFunctions),
	inGroup("History", historyFunctions), inGroup("Lesson and rules", lessonFunctions), inGroup("",
		hiddenFunctions),
)

func inGroup(group string, list []Function) []Function {
	for i := range list {
		list[i].Group = group
	}
	return list
}

// ExprFunctions are the functions of expr that are allowed, sorted; the others cost too much, read the wall
// clock or have no use here.
var ExprFunctions = []string{"abs", "all", "any", "filter", "len", "map", "max", "min", "none", "one", "sum"}

// FindFunction returns the function with a name, or nil.
func FindFunction(name string) *Function {
	if name == "argmin" {
		name = "argmin_timer"
	}
	for i := range Functions {
		if Functions[i].Name == name {
			return &Functions[i]
		}
	}
	return nil
}

// FunctionNames lists ours and those of expr, sorted.
func FunctionNames() []string {
	out := slices.Clone(ExprFunctions)
	for i := range Functions {
		if Functions[i].Group != "" {
			out = append(out, Functions[i].Name)
		}
	}
	slices.Sort(out)
	return out
}

// panicError is a panic of ours or of the World, which must not pass for something that is missing.
type panicError struct{ reason any }

func (f *panicError) Error() string { return fmt.Sprint(f.reason) }

// guarded calls the function and keeps its panics apart from those of expr's machine.
func (f *Function) guarded(s *scene, args []any) (out any, err error) {
	defer func() {
		if r := recover(); r != nil {
			out, err = nil, &panicError{fmt.Errorf("%s: %v", f.Name, r)}
		}
	}()
	return f.call(s, args)
}

// newConfig tells expr about our functions and nothing else.
func newConfig() *conf.Config {
	c := conf.CreateNew()
	c.WithEnv(&scene{})
	c.MaxNodes = maxNodes
	for _, name := range slices.Sorted(maps.Keys(c.Builtins)) {
		if !slices.Contains(ExprFunctions, name) {
			c.Disabled[name] = true
			delete(c.Builtins, name)
		}
	}
	for i := range Functions {
		f := &Functions[i]
		c.Functions[f.Name] = &builtin.Function{Name: f.Name, Types: f.signatures(), Func: func(args ...any) (any,
			error,
		) {
			return f.guarded(args[0].(*scene), args[1:])
		}}
	}
	return c
}

// CodeList joins words for a page in Markdown.
func CodeList(words []string) string { return "`" + strings.Join(words, "`, `") + "`" }

// Meaning is the help with the closed lists of words that the function can answer.
func (f *Function) Meaning() string {
	out := f.Help
	if len(f.words) > 0 {
		out += " One of " + CodeList(f.words) + "."
	}
	for _, part := range slices.Sorted(maps.Keys(f.partWords)) {
		out += fmt.Sprintf(" %s is one of %s.", part, CodeList(f.partWords[part]))
	}
	return out
}
