package server

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"unsafe"

	"etcdscope/cluster/api"
	"etcdscope/cluster/disk"
	"etcdscope/cluster/membership"
	"etcdscope/cluster/transport"
	"etcdscope/mvcc"
	"etcdscope/mvcc/auth"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
	"etcdscope/watch"
)

// This file contains the reflection that fields_test.go uses.

// field is a struct field that is reachable from the root of a walk.
type field struct {
	path   string        // such as "reads.round.id"; embedded structs and slice indexes are omitted
	value  reflect.Value // settable, even if the field is unexported
	link   bool          // whether it points into the root itself, as a component's dependencies do
	offset uintptr       // for a link, the offset of its target in the root
}

// isOwn reports whether typ is, or is a container of, a struct that a walk descends into. Types of other packages are
// responsible for their own fields.
func isOwn(typ reflect.Type) bool {
	switch typ.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array:
		return isOwn(typ.Elem())
	case reflect.Struct:
		return typ.PkgPath() == reflect.TypeFor[Server]().PkgPath() || typ == reflect.TypeFor[membership.Cluster]()
	}
	return false
}

// walk calls visit for every field of *root, recursively. It skips what is below a field for which visit returns false.
func walk(root any, visit func(field) bool) {
	v := reflect.ValueOf(root)
	w := walker{start: v.Pointer(), size: v.Type().Elem().Size(), visit: visit}
	w.descend("", v.Elem())
}

type walker struct {
	start, size uintptr
	visit       func(field) bool
}

func (w *walker) field(path string, v reflect.Value) {
	f, target := field{path: path, value: v}, v
	if v.Kind() == reflect.Interface {
		target = v.Elem()
	}
	if target.Kind() == reflect.Pointer {
		f.offset = target.Pointer() - w.start
		f.link = f.offset < w.size
	}
	if w.visit(f) && !f.link && isOwn(v.Type()) {
		w.descend(path, v)
	}
}

func (w *walker) descend(path string, v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		w.descend(path, v.Elem())
	case reflect.Slice:
		if v.Len() > 0 {
			w.descend(path, v.Index(0))
		}
	case reflect.Array:
		for i := range v.Len() {
			w.field(fmt.Sprintf("%s[%d]", path, i), v.Index(i))
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if decl := v.Type().Field(i); decl.Anonymous && decl.Type.Kind() == reflect.Struct && isOwn(decl.Type) {
				w.descend(path, settable(v.Field(i)))
			} else {
				w.field(strings.TrimPrefix(path+"."+decl.Name, "."), settable(v.Field(i)))
			}
		}
	}
}

func settable(v reflect.Value) reflect.Value {
	return reflect.NewAt(v.Type(), unsafe.Pointer(v.UnsafeAddr())).Elem()
}

// fill gives every scalar, slice and pointer field of *root that is empty a value.
func fill(root any) {
	walk(root, func(f field) bool {
		switch v := f.value; {
		case v.Kind() == reflect.Slice && v.Len() == 0:
			grow(v)
		case v.Kind() == reflect.Pointer && v.IsNil():
			v.Set(reflect.New(v.Type().Elem()))
		case v.IsZero() && !isOwn(v.Type()):
			mutate(v)
		}
		return true
	})
}

func grow(slice reflect.Value) {
	elem := reflect.New(slice.Type().Elem()).Elem()
	if elem.Kind() == reflect.Pointer {
		elem.Set(reflect.New(elem.Type().Elem()))
	}
	slice.Set(reflect.Append(slice.Slice3(0, slice.Len(), slice.Len()), elem))
}

// mutate changes v, and reports whether it knows how to.
func mutate(v reflect.Value) (changed bool) {
	switch kind := v.Kind(); {
	case kind == reflect.Bool:
		v.SetBool(!v.Bool())
	case v.CanInt():
		v.SetInt(v.Int() + 1)
	case v.CanUint():
		v.SetUint(v.Uint() + 1)
	case kind == reflect.String:
		v.SetString(v.String() + "x")
	case kind == reflect.Slice:
		grow(v)
	case kind == reflect.Struct:
		for i := range v.NumField() {
			changed = mutate(settable(v.Field(i))) || changed
		}
		return changed
	default:
		return kind == reflect.Pointer && !v.IsNil() && mutateObject(v.Interface())
	}
	return true
}

// mutateObject changes an object of another package through its API.
func mutateObject(object any) bool {
	switch x := object.(type) {
	case *api.Request:
		x.ID++
	case *transport.Message:
		x.ID++
	case *raft.Node:
		x.Tick()
	case *mvcc.Store:
		txn := x.Write()
		txn.Put([]byte("k"), nil, 0, false)
		txn.End()
	case *watch.Hub:
		x.Open(watch.Options{Key: []byte("k")})
	case *lease.Lessor:
		_, _, err := x.Grant(1, 10, 0)
		return err == nil
	case *auth.Store:
		_, err := x.RoleAdd("role")
		return err == nil
	case *disk.Disk:
		return x.Create("file") == nil
	default:
		return false
	}
	return true
}

// checkHashed changes each field of a fresh value in turn, and returns a message for each that does not change the hash
// and is not exempt. It also reports exemptions that are out of date.
func checkHashed[T any](fresh func() *T, hash func(*T) uint64, exempt map[string]string) (problems []string) {
	affectsHash := func(path string) bool {
		root := fresh()
		before := hash(root)
		walk(root, func(f field) bool { return f.path != path || !mutate(f.value) })
		return hash(root) != before
	}
	unused := maps.Clone(exempt)
	walk(fresh(), func(f field) bool {
		isExempt := exempt[f.path] != ""
		delete(unused, f.path)
		switch {
		case f.link || isOwn(f.value.Type()):
		case isExempt && affectsHash(f.path):
			problems = append(problems, f.path+" is hashed; remove its exemption")
		case !isExempt && !affectsHash(f.path):
			problems = append(problems, f.path+" is not hashed; hash it (see also mutateObject) or exempt it with a reason")
		}
		return !isExempt
	})
	return append(problems, staleExemptions(unused)...)
}

// checkCloned returns a message for each field that clone has lost, or shares with original without being exempt.
func checkCloned[T any](original, clone *T, exempt map[string]string) (problems []string) {
	cloned := map[string]field{}
	walk(clone, func(f field) bool {
		cloned[f.path] = f
		return true
	})
	unused := maps.Clone(exempt)
	walk(original, func(f field) bool {
		for _, key := range []string{f.path, f.value.Type().String()} {
			if exempt[key] != "" {
				delete(unused, key)
				return false
			}
		}
		problem := compareClone(f, cloned[f.path])
		if problem != "" {
			problems = append(problems, f.path+" "+problem)
		}
		return problem == ""
	})
	return append(problems, staleExemptions(unused)...)
}

// compareClone describes what is wrong with the clone of a field, or returns "". The elements of a slice of another
// package's type, such as log entries, are assumed to be immutable.
func compareClone(f, clone field) string {
	const isShared = "is shared with the clone; copy it or exempt it with a reason"
	a, b := f.value, clone.value
	switch kind := a.Kind(); {
	case f.link:
		if !clone.link || clone.offset != f.offset {
			return "does not point into the clone"
		}
	case kind == reflect.Pointer || kind == reflect.Slice || kind == reflect.Map:
		if a.Pointer() == b.Pointer() {
			return isShared
		}
		if b.IsNil() || kind != reflect.Pointer && a.Len() != b.Len() {
			return "is missing from the clone"
		}
	case isOwn(a.Type()):
	case hasPointers(a.Type()):
		return isShared
	case !a.Equal(b):
		return "differs in the clone"
	}
	return ""
}

func hasPointers(typ reflect.Type) bool {
	switch typ.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Map, reflect.Interface, reflect.Func, reflect.Chan:
		return true
	case reflect.Array:
		return hasPointers(typ.Elem())
	case reflect.Struct:
		for i := range typ.NumField() {
			if hasPointers(typ.Field(i).Type) {
				return true
			}
		}
	}
	return false
}

func staleExemptions(unused map[string]string) (problems []string) {
	for _, path := range slices.Sorted(maps.Keys(unused)) {
		problems = append(problems, path+" is exempt but does not exist")
	}
	return problems
}
