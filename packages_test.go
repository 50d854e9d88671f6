package etcdscope_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
)

// A goPackage is a package as reported by go list. Syntax and types are set only for the packages of this module.
type goPackage struct {
	ImportPath string
	Dir        string
	GoFiles    []string
	Deps       []string
	ImportMap  map[string]string
	Module     struct {
		Path string
		Main bool
	}

	files []*ast.File
	info  *types.Info
}

// name returns the package's directory relative to the repository root.
func (p *goPackage) name() string { return strings.TrimPrefix(p.ImportPath, p.Module.Path+"/") }

// position returns the file, relative to the repository root, and the line of n.
func (p *goPackage) position(n ast.Node) (file string, line int) {
	pos := fileSet.Position(n.Pos())
	return p.name() + "/" + filepath.Base(pos.Filename), pos.Line
}

var fileSet = token.NewFileSet()

// listPackages returns this module's packages and their dependencies. Each package follows those that it imports.
var listPackages = sync.OnceValues(func() ([]*goPackage, error) {
	cmd := exec.Command("go", "list", "-deps", "-json=ImportPath,Dir,GoFiles,Deps,ImportMap,Module", "./...")
	cmd.Env, cmd.Stderr = append(os.Environ(), "CGO_ENABLED=0"), os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("go list: %w", err)
	}
	var all []*goPackage
	for d := json.NewDecoder(bytes.NewReader(out)); d.More(); {
		p := new(goPackage)
		if err := d.Decode(p); err != nil {
			return nil, err
		}
		all = append(all, p)
	}
	return all, nil
})

// modulePackages returns the packages of this module that have non-test files.
func modulePackages(t *testing.T) []*goPackage {
	t.Helper()
	goFiles(t) // The test cache does not see what go list reads, so read the directories here too.
	all, err := listPackages()
	if err != nil {
		t.Fatal(err)
	}
	var own []*goPackage
	for _, p := range all {
		if p.Module.Main && len(p.GoFiles) > 0 {
			own = append(own, p)
		}
	}
	return own
}

// modulePath returns the path in go.mod, so that no test depends on what it currently is.
func modulePath(t *testing.T) string {
	t.Helper()
	return modulePackages(t)[0].Module.Path
}

// typeCheckCore type-checks the core packages and the declarations of their dependencies from source.
//
// Export data would be simpler, but "go list -export" compiles every package. With an empty build cache that takes
// minutes, and it repeats the work that the enclosing "go test" is doing at the same time.
var typeCheckCore = sync.OnceValues(func() (core []*goPackage, err error) {
	all, err := listPackages()
	if err != nil {
		return nil, err
	}
	needed := map[string]bool{}
	for _, p := range all {
		if isCore(p) {
			core, needed[p.ImportPath] = append(core, p), true
			for _, dep := range p.Deps {
				needed[dep] = true
			}
		}
	}
	checked := map[string]*types.Package{"unsafe": types.Unsafe}
	for _, p := range all {
		if needed[p.ImportPath] && checked[p.ImportPath] == nil {
			if checked[p.ImportPath], err = p.typeCheck(checked); err != nil {
				return nil, fmt.Errorf("%s: %w", p.ImportPath, err)
			}
		}
	}
	return core, nil
})

// typeCheck parses and type-checks p, given the packages that it imports.
func (p *goPackage) typeCheck(checked map[string]*types.Package) (*types.Package, error) {
	mode := parser.SkipObjectResolution
	if isCore(p) {
		mode |= parser.ParseComments
		p.info = newTypeInfo()
	}
	var files []*ast.File
	for _, name := range p.GoFiles {
		f, err := parser.ParseFile(fileSet, filepath.Join(p.Dir, name), nil, mode)
		if err != nil {
			return nil, err
		}
		files = append(files, f)
	}
	if isCore(p) {
		p.files = files
	}
	config := types.Config{IgnoreFuncBodies: !isCore(p), Importer: packageImporter{checked, p.ImportMap}}
	return config.Check(p.ImportPath, fileSet, files, p.info)
}

func newTypeInfo() *types.Info {
	return &types.Info{Types: map[ast.Expr]types.TypeAndValue{}, Uses: map[*ast.Ident]types.Object{}}
}

// A packageImporter resolves imports to packages that have already been type-checked.
type packageImporter struct {
	checked  map[string]*types.Package
	vendored map[string]string
}

func (i packageImporter) Import(path string) (*types.Package, error) {
	if vendored, ok := i.vendored[path]; ok {
		path = vendored
	}
	if p := i.checked[path]; p != nil {
		return p, nil
	}
	return nil, fmt.Errorf("%s has not been type-checked", path)
}

// corePackages returns the packages of the deterministic core, with syntax and types.
func corePackages(t *testing.T) []*goPackage {
	t.Helper()
	goFiles(t)
	core, err := typeCheckCore()
	if err != nil {
		t.Fatal(err)
	}
	if len(core) < 10 {
		t.Fatalf("found only %d core packages", len(core))
	}
	return core
}

// goFiles returns the slash-separated paths of all Go files, including those of nested modules and other systems.
func goFiles(t *testing.T) (paths []string) {
	t.Helper()
	err := fs.WalkDir(os.DirFS("."), ".", func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && path != "." && (d.Name()[0] == '.' || d.Name() == "testdata"):
			return fs.SkipDir
		case strings.HasSuffix(path, ".go"):
			paths = append(paths, path)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return paths
}

func readFile(t *testing.T, path string) string {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}
