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

// Function describes a function of the predicate language.
type Function struct {
	Name       string
	Group      string
	Params     []param
	optional   int  // number of trailing parameters that may be omitted
	result     any  // zero value of the result type; nil if the type is dynamic
	members    bool // whether the result is a member ID or a list of them
	Help       string
	Example    string
	words      []string            // possible results, if the result is an enumeration
	fieldWords map[string][]string // possible values of the result's enumerated fields
	call       func(*evalContext, []any) (any, error)
}

// Usage returns the function's synopsis, such as kv(MEMBER, TEXT[, N]).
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
		if p == EventArg {
			b.WriteString("[, FILTER...]")
		}
		if optional {
			b.WriteString("]")
		}
	}
	b.WriteString(")")
	return b.String()
}

// fields returns the field names of the object that f returns, or nil if it returns no object.
func (f *Function) fields() []string {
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

// signature returns the function's type for expr's type checker. The first parameter is the evaluation context.
func (f *Function) signature() reflect.Type {
	in := []reflect.Type{reflect.TypeFor[*evalContext]()}
	for _, p := range f.Params {
		switch p {
		case MemberArg, intArg, MessageArg:
			in = append(in, reflect.TypeFor[int]())
		case listArg:
			in = append(in, reflect.TypeFor[any]())
		case EventArg:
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

// signatures returns one function type for each permitted number of arguments.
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

// Functions is the registry of predicate functions. Type checking, help and the reference page are derived from it.
var Functions = slices.Concat(
	inGroup("Time", timeFunctions), inGroup("Roles and terms", roleFunctions), inGroup("Quorum and network",
		quorumFunctions),
	inGroup("Log", logFunctions), inGroup("Store", slices.Concat(storeFunctions, leaseFunctions, authFunctions)),
	inGroup("Clients and watches", clientFunctions), inGroup("Locks and elections", claimFunctions),
	inGroup("History", historyFunctions), inGroup("Incidents", incidentFunctions),
	inGroup("Lesson and rules", lessonFunctions), inGroup("", hiddenFunctions),
)

func inGroup(group string, list []Function) []Function {
	for i := range list {
		list[i].Group = group
	}
	return list
}

// ExprFunctions lists the permitted expr builtins, sorted. The others are too expensive, read the wall clock or are not
// useful here.
var ExprFunctions = []string{"abs", "all", "any", "filter", "len", "map", "max", "min", "none", "one", "sum"}

// FindFunction returns the function with the given name, or nil.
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

// FunctionNames returns the sorted names of all callable functions, including ExprFunctions.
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

// panicError wraps a panic in a predicate function or in Env, so that it is not mistaken for a missing value.
type panicError struct{ reason any }

func (f *panicError) Error() string { return fmt.Sprint(f.reason) }

// guarded calls f and converts a panic into a panicError, to distinguish it from the runtime errors of expr's VM.
func (f *Function) guarded(s *evalContext, args []any) (out any, err error) {
	defer func() {
		if r := recover(); r != nil {
			out, err = nil, &panicError{fmt.Errorf("%s: %v", f.Name, r)}
		}
	}()
	return f.call(s, args)
}

// newConfig returns an expr configuration that has only Functions and ExprFunctions enabled.
func newConfig() *conf.Config {
	c := conf.CreateNew()
	c.WithEnv(&evalContext{})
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
			return f.guarded(args[0].(*evalContext), args[1:])
		}}
	}
	return c
}

// CodeList formats words as a comma-separated list of Markdown code spans.
func CodeList(words []string) string { return "`" + strings.Join(words, "`, `") + "`" }

// Description returns Help followed by the possible values of enumerated results, in Markdown.
func (f *Function) Description() string {
	out := f.Help
	if len(f.words) > 0 {
		out += " One of " + CodeList(f.words) + "."
	}
	for _, part := range slices.Sorted(maps.Keys(f.fieldWords)) {
		out += fmt.Sprintf(" %s is one of %s.", part, CodeList(f.fieldWords[part]))
	}
	return out
}
