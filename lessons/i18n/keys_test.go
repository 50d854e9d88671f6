package i18n

import (
	"bytes"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"unicode"
)

// TestKeysMatchSource checks that every key in the source is in the catalog, that every entry of the catalog is used,
// and that the source contains no Chinese text.
func TestKeysMatchSource(t *testing.T) {
	used := usedKeys(t)
	for _, key := range messages.keys {
		if !slices.ContainsFunc(used, func(pattern string) bool { return matchKey(pattern, key) }) {
			t.Errorf("unused key %s", key)
		}
	}
	for _, pattern := range used {
		if !slices.ContainsFunc(messages.keys, func(key string) bool { return matchKey(pattern, key) }) {
			t.Errorf("missing key %s", pattern)
		}
	}
}

func TestKeysInGo(t *testing.T) {
	const src = `package p
func f() {
	in.T("unheard-of.a", "n", "x.y")
	i18n.Text("unheard-of.b" + suffix)
	i18n.Text("unheard-of.c").In(l)
	say("word.full-stop")
	os.Open("file.txt")
}`
	got := keysInGo(t, "p.go", []byte(src), map[string]bool{"word": true})
	if want := []string{"unheard-of.a", "unheard-of.c", "word.full-stop"}; !slices.Equal(got, want) {
		t.Errorf("keys = %q, want %q", got, want)
	}
}

// matchKey reports whether key matches pattern, which is a key, a key with a star, or a prefix that ends with a dot.
func matchKey(pattern, key string) bool {
	prefix, suffix, star := strings.Cut(pattern, "*")
	if !star && !strings.HasSuffix(pattern, ".") {
		return key == pattern
	}
	return len(key) > len(prefix)+len(suffix) && strings.HasPrefix(key, prefix) && strings.HasSuffix(key, suffix)
}

var (
	keyPattern  = regexp.MustCompile(`^[a-z][a-z-]*\.[\w.*-]*$`)
	templateKey = regexp.MustCompile(`\.Say "([^"]*)"`)
)

// mayUseKeys reports whether a file is source code, an HTML template, or a test that generates documentation.
func mayUseKeys(path string) bool {
	if strings.HasSuffix(filepath.Dir(path), "viewtest") { // test data with wide characters
		return false
	}
	if strings.HasSuffix(path, "_test.go") {
		return strings.HasSuffix(path, "pages_test.go")
	}
	return filepath.Ext(path) == ".go" || filepath.Ext(path) == ".html"
}

// usedKeys returns the keys and key patterns in the repository. It fails the test if a file contains Chinese text.
func usedKeys(t *testing.T) (used []string) {
	t.Helper()
	prefixes := map[string]bool{}
	for _, key := range messages.keys {
		prefixes[keyPrefix(key)] = true
	}
	err := filepath.WalkDir("../..", func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || !mayUseKeys(path) {
			return err
		}
		src, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		if at := bytes.IndexFunc(src, func(r rune) bool { return unicode.Is(unicode.Han, r) }); at >= 0 {
			t.Errorf("%s:%d: Chinese text belongs in the catalog", path, 1+bytes.Count(src[:at], []byte("\n")))
		}
		if filepath.Ext(path) == ".go" {
			used = append(used, keysInGo(t, path, src, prefixes)...)
			return nil
		}
		for _, match := range templateKey.FindAllSubmatch(src, -1) {
			used = append(used, string(match[1]))
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	slices.Sort(used)
	return slices.Compact(used)
}

// keysInGo returns the string literals of a Go file that have the shape of a key and either start with one of the given
// prefixes or are the first argument of T, i18n.Text or i18n.Typed.
func keysInGo(t *testing.T, path string, src []byte, prefixes map[string]bool) (keys []string) {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), path, src, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	var lookedUp ast.Expr // first argument of the latest lookup
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.CallExpr:
			if isLookup(n) {
				lookedUp = n.Args[0]
			}
		case *ast.BasicLit:
			text, _ := strconv.Unquote(n.Value)
			if keyPattern.MatchString(text) && (n == lookedUp || prefixes[keyPrefix(text)]) {
				keys = append(keys, text)
			}
		}
		return true
	})
	return keys
}

func isLookup(call *ast.CallExpr) bool {
	fun, ok := call.Fun.(*ast.SelectorExpr)
	if !ok || len(call.Args) == 0 {
		return false
	}
	pkg, _ := fun.X.(*ast.Ident)
	return fun.Sel.Name == "T" || pkg != nil && pkg.Name == "i18n" && (fun.Sel.Name == "Text" || fun.Sel.Name == "Typed")
}
