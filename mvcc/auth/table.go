package auth

import (
	"cmp"
	"slices"
)

// named is a user or a role.
type named interface {
	comparable
	GetName() []byte
}

// table holds users or roles sorted by name. It is copy-on-write, because stores and views share it.
type table[E named] []E

func (b table[E]) find(name string) (int, bool) {
	return slices.BinarySearchFunc(b, name, func(e E, name string) int { return cmp.Compare(string(e.GetName()), name) })
}

// get returns the user or role with the given name, or nil.
func (b table[E]) get(name string) (e E) {
	if i, ok := b.find(name); ok {
		return b[i]
	}
	return e
}

// with returns a copy that contains e, replacing any element with the same name.
func (b table[E]) with(e E) table[E] {
	i, ok := b.find(string(e.GetName()))
	if ok {
		b = slices.Clone(b)
		b[i] = e
		return b
	}
	return slices.Insert(slices.Clone(b), i, e)
}

func (b table[E]) without(name string) table[E] {
	i, ok := b.find(name)
	if !ok {
		return b
	}
	return slices.Delete(slices.Clone(b), i, i+1)
}

func (b table[E]) names() []string {
	out := make([]string, len(b))
	for i, e := range b {
		out[i] = string(e.GetName())
	}
	return out
}
