package etcdscope_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	_ "github.com/cockroachdb/datadriven" // defines -rewrite, so that "go test ./... -rewrite" gets past this package
)

const architecture = "docs/ARCHITECTURE.md"

var (
	fencedBlock = regexp.MustCompile("(?ms)^ *```.*?^ *```$")
	codeSpan    = regexp.MustCompile("`([^`]+)`")
	linkTarget  = regexp.MustCompile(`\]\(([^)\s]+)[^)]*\)|\b(?:src|srcset|href)="([^"]+)"`)
)

// section returns the text under a second-level heading of a Markdown file.
func section(t *testing.T, file, heading string) string {
	t.Helper()
	_, text, ok := strings.Cut(readFile(t, file), "\n## "+heading+"\n")
	if !ok {
		t.Fatalf("%s has no section %q", file, heading)
	}
	text, _, _ = strings.Cut(text, "\n## ")
	return text
}

// codeSpans returns the text between backticks, outside fenced code blocks.
func codeSpans(markdown string) (spans []string) {
	for _, m := range codeSpan.FindAllStringSubmatch(fencedBlock.ReplaceAllString(markdown, ""), -1) {
		spans = append(spans, m[1])
	}
	return spans
}

// TestPackageTable checks that the first column of the package table lists exactly the packages in the repository.
// Packages of nested modules and packages with only tests may be listed, but need not be.
func TestPackageTable(t *testing.T) {
	var listed []string
	for line := range strings.Lines(section(t, architecture, "Packages")) {
		if cells := strings.Split(line, "|"); len(cells) > 2 && cells[0] == "" {
			listed = append(listed, codeSpans(cells[1])...)
		}
	}
	for _, p := range modulePackages(t) {
		if !slices.Contains(listed, p.name()) {
			t.Errorf("%s: the package table does not list `%s`", architecture, p.name())
		}
	}
	files := goFiles(t)
	for _, name := range listed {
		if !slices.ContainsFunc(files, func(file string) bool { return path.Dir(file) == name }) {
			t.Errorf("%s: the package table lists `%s`, which is not a package", architecture, name)
		}
	}
}

// TestLifeOfAPut checks that every `Type.method` and `package.Name` in the walkthrough of a put is declared.
func TestLifeOfAPut(t *testing.T) {
	qualified := regexp.MustCompile(`^\w+\.\w+$`)
	declared, count := declaredNames(t), 0
	for _, name := range codeSpans(section(t, architecture, "The life of a put")) {
		if !qualified.MatchString(name) || strings.HasSuffix(name, ".go") {
			continue
		}
		if count++; !declared[name] {
			t.Errorf("%s: the life of a put mentions %s, which is not declared", architecture, name)
		}
	}
	if count < 10 {
		t.Errorf("%s: the life of a put mentions %d functions, want at least 10", architecture, count)
	}
}

// declaredNames returns the module's functions and types as "package.Name", and its methods as "Type.method".
func declaredNames(t *testing.T) map[string]bool {
	t.Helper()
	declared := map[string]bool{}
	for _, p := range modulePackages(t) {
		for _, name := range p.GoFiles {
			f, err := parser.ParseFile(token.NewFileSet(), filepath.Join(p.Dir, name), nil, parser.SkipObjectResolution)
			if err != nil {
				t.Fatal(err)
			}
			ast.Inspect(f, func(n ast.Node) bool {
				switch n := n.(type) {
				case *ast.TypeSpec:
					declared[f.Name.Name+"."+n.Name.Name] = true
				case *ast.FuncDecl:
					qualifier := f.Name.Name
					if n.Recv != nil {
						qualifier, _, _ = strings.Cut(strings.TrimPrefix(types.ExprString(n.Recv.List[0].Type), "*"), "[")
					}
					declared[qualifier+"."+n.Name.Name] = true
					return false
				}
				return true
			})
		}
	}
	return declared
}

// repositoryPath matches a path that begins with a top-level directory. It may be a glob, and may end in "/...", a line
// number, or an exported name as in cluster/session.Session.
var repositoryPath = regexp.MustCompile(
	`^(?:\./)?((?:\.ci|\.github|cluster|cmd|docs|lessons|mvcc|raft|scopetest|tui|watch)/[\w./*-]*?)` +
		`(?:\.\.\.|:\d+|\.[A-Z][\w.]*)?$`)

// TestDocumentedPathsExist checks the relative links in the documentation, and the repository paths in backticks.
func TestDocumentedPathsExist(t *testing.T) {
	root := os.DirFS(".")
	pages, err := fs.Glob(root, "docs/*.md")
	if err != nil || len(pages) == 0 {
		t.Fatalf("found no pages in docs: %v", err)
	}
	exists := func(pattern string) bool {
		matches, err := fs.Glob(root, path.Clean(pattern))
		return err == nil && len(matches) > 0
	}
	for _, page := range append(pages, "README.md", "CONTRIBUTING.md") {
		text := fencedBlock.ReplaceAllString(readFile(t, page), "")
		for _, span := range codeSpans(text) {
			for word := range strings.FieldsSeq(span) {
				if m := repositoryPath.FindStringSubmatch(word); m != nil && !exists(m[1]) {
					t.Errorf("%s mentions %s, which does not exist", page, word)
				}
			}
		}
		for _, m := range linkTarget.FindAllStringSubmatch(codeSpan.ReplaceAllString(text, ""), -1) {
			target, _, _ := strings.Cut(m[1]+m[2], "#")
			if target != "" && !strings.Contains(target, ":") && !exists(path.Join(path.Dir(page), target)) {
				t.Errorf("%s links to %s, which does not exist", page, target)
			}
		}
	}
}
