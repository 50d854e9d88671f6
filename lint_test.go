package etcdscope_test

import (
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
)

// The linter silently ignores a rule whose path matches nothing. The tests in this file make sure that moving a package
// or changing the module path cannot disable a rule that way.

// lintConfig holds the parts of .golangci.yml that contain paths.
type lintConfig struct {
	Formatters struct {
		Settings struct {
			Gofumpt struct {
				ModulePath string `yaml:"module-path"`
			}
		}
	}
	Linters struct {
		Settings struct {
			Depguard struct {
				Rules map[string]struct {
					Files []string
					Deny  []struct{ Pkg string }
				}
			}
		}
		Exclusions struct{ Rules []struct{ Path string } }
	}
}

func readLintConfig(t *testing.T) (config lintConfig) {
	t.Helper()
	if err := yaml.Unmarshal([]byte(readFile(t, ".golangci.yml")), &config); err != nil {
		t.Fatal(err)
	}
	if len(config.Linters.Settings.Depguard.Rules) == 0 || len(config.Linters.Exclusions.Rules) == 0 {
		t.Fatal(".golangci.yml: found no import rules or no exclusions")
	}
	return config
}

func TestLintConfigHasModulePath(t *testing.T) {
	if got, want := readLintConfig(t).Formatters.Settings.Gofumpt.ModulePath, modulePath(t); got != want {
		t.Errorf(".golangci.yml: gofumpt's module-path is %q, want %q", got, want)
	}
}

// TestDeniedPackagesExist checks that every denied import path names a package of this module or of the standard
// library, or a module that this module or cluster/interop requires.
func TestDeniedPackagesExist(t *testing.T) {
	std, err := exec.Command("go", "list", "-find", "std").Output()
	if err != nil {
		t.Fatalf("go list std: %v", err)
	}
	known := strings.Fields(string(std))
	for _, p := range modulePackages(t) {
		known = append(known, p.ImportPath)
	}
	requirement := regexp.MustCompile(`(?m)^\t(\S+\.\S+) v`)
	for _, m := range requirement.FindAllStringSubmatch(readFile(t, "go.mod")+readFile(t, "cluster/interop/go.mod"), -1) {
		known = append(known, m[1])
	}
	for name, rule := range readLintConfig(t).Linters.Settings.Depguard.Rules {
		for _, deny := range rule.Deny {
			denied, exact := strings.CutSuffix(deny.Pkg, "$")
			matches := func(path string) bool { return path == denied || !exact && strings.HasPrefix(path, denied+"/") }
			if !slices.ContainsFunc(known, matches) {
				t.Errorf(".golangci.yml: rule %s denies %s, which matches no package", name, deny.Pkg)
			}
		}
	}
}

// TestLintPathsMatchFiles checks that every file pattern in the import rules and the exclusions matches a Go file.
func TestLintPathsMatchFiles(t *testing.T) {
	config, files := readLintConfig(t), goFiles(t)
	globToRegexp := strings.NewReplacer("**", ".*", "*", "[^/]*", ".", `\.`)
	for name, rule := range config.Linters.Settings.Depguard.Rules {
		for _, pattern := range rule.Files {
			glob := strings.TrimPrefix(pattern, "!")
			if glob == "$test" {
				continue
			}
			// Globs are matched against absolute paths, so "**/cluster/**" would also match tui/view/cluster.
			glob, anchored := strings.CutPrefix(glob, "${config-path}/")
			if !anchored {
				t.Errorf(".golangci.yml: rule %s: %s must begin with ${config-path}/", name, pattern)
			} else if !slices.ContainsFunc(files, regexp.MustCompile("^"+globToRegexp.Replace(glob)+"$").MatchString) {
				t.Errorf(".golangci.yml: rule %s: %s matches no file", name, pattern)
			}
		}
	}
	for _, rule := range config.Linters.Exclusions.Rules {
		if !slices.ContainsFunc(files, regexp.MustCompile(rule.Path).MatchString) {
			t.Errorf(".golangci.yml: the exclusion for %s matches no file", rule.Path)
		}
	}
}
