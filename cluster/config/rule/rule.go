// Package rule uses reflection to list the rules of a component that can be disabled. The component declares a struct
// with one bool field per rule, which is true when the rule is off. Struct tags give the rule's name and source:
//
//	NoNoop bool `rule:"noop" source:"Raft §8, thesis §6.4"`
//
// Components read these fields directly and do not import this package.
//
// Start reading at All.
package rule

import (
	"fmt"
	"reflect"
	"slices"
)

// Rule is a rule declared by a field of the struct S or of a nested struct.
type Rule[S any] struct {
	Name   string // stable kebab-case name, used by lessons and scripts
	Source string // reference to the paper, etcd source or issue that motivates the rule

	field []int // index path for reflect.Value.FieldByIndex
}

// All returns the rules of S in field order.
func All[S any]() []Rule[S] { return within[S](reflect.TypeFor[S](), nil) }

// within returns the rules of the struct type part, whose index path in S is prefix. A field without tags yields a rule
// with an empty name, so that tests can detect it.
func within[S any](part reflect.Type, prefix []int) (all []Rule[S]) {
	for f := range part.Fields() {
		field := slices.Concat(prefix, f.Index)
		if f.Type.Kind() == reflect.Struct {
			all = append(all, within[S](f.Type, field)...)
		} else {
			all = append(all, Rule[S]{f.Tag.Get("rule"), f.Tag.Get("source"), field})
		}
	}
	return all
}

// Off returns a pointer to the rule's field in set, which is true when the rule is disabled.
func (r Rule[S]) Off(set *S) *bool {
	return reflect.ValueOf(set).Elem().FieldByIndex(r.field).Addr().Interface().(*bool)
}

// Switch enables or disables the named rule in set. It returns an error if there is no such rule.
func Switch[S any](set *S, name string, on bool) error {
	for _, r := range All[S]() {
		if r.Name == name {
			*r.Off(set) = !on
			return nil
		}
	}
	return fmt.Errorf("%T: there is no rule %q", *set, name)
}
