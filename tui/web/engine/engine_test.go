package engine

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

var isServerCode = regexp.MustCompile(
	`^google.golang.org/grpc|/grpc-gateway/v2/runtime|/etcdserverpb/gw$|/prometheus/` +
		`|/cluster/(grpc|http)server$|^net/http$`)

// TestWithoutGRPC checks that the browser build excludes gRPC and the HTTP API, which it cannot use and which would be
// more than a quarter of the download.
func TestWithoutGRPC(t *testing.T) {
	root, err := goCommand(".", "list", "-m", "-f", "{{.Dir}}")
	if err != nil {
		t.Fatal(err)
	}
	replacements, err := overlay(root, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	c := exec.Command("go", "list", "-overlay="+replacements, "-deps", "./cmd/etcdscope")
	c.Dir, c.Env = root, append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	out, err := c.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	packages := strings.Fields(string(out))
	if len(packages) < 100 {
		t.Errorf("only %d packages: go list did not list the program", len(packages))
	}
	for _, p := range packages {
		if isServerCode.MatchString(p) {
			t.Errorf("the program for browsers imports %s", p)
		}
	}
}
