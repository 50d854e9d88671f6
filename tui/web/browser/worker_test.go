package browser

import (
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
)

// natively is what the script of .ci/run prints outside a browser.
var natively = sync.OnceValues(func() ([]byte, error) {
	native := exec.Command("go", "run", "./cmd/etcdscope", "run", script, "--events", "none")
	native.Dir = root
	return native.Output()
})

const script = ".ci/determinism.script"

// determinism is the command line for that script, its file, and how its output ends.
func determinism(t *testing.T) (args []string, files map[string]string, want string) {
	t.Helper()
	printed, err := natively()
	must(t, err)
	text, err := os.ReadFile(filepath.Join(root, script))
	must(t, err)
	args = []string{"run", "run.script", "--events", "none"}
	return args, map[string]string{"run.script": string(text)}, string(printed) + "exit code 0"
}

func sameEvents(browser context.Context, t *testing.T, dir string) {
	args, files, want := determinism(t)
	h := hosted(t, dir)
	if got := visit(browser, t, h.URL+"/empty", h.URL).runs(args, files); !strings.HasSuffix(got, want) {
		t.Errorf("want\n%s\ngot\n%s", want, got)
	}
}

// Go's own tests of files hold ours to what a Unix does. Links are left out, which the program does not make, and tests
// that look for a certain system.
const (
	fileTests = "^Test(Append|Chmod|Chtimes|Closed|CopyFS|CreateTemp|Dir|Double|FTruncate|File|Fstat|Lstat|Mkdir|Open|" +
		"Read|Remove|Rename|SameFile|Seek|Stat|Truncate|Write)"
	unlikeOurs = "DevNull|DirFS(Lstat|WalkDir)|InRoot|ReadLink|OneAtATime|Omit|StatError|Sticky|ymlink"
)

func likeUnix(browser context.Context, t *testing.T, dir string) {
	tests := filepath.Join(t.TempDir(), "os.wasm")
	build := exec.Command("go", "test", "-c", "-o", tests, "os")
	build.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	goRoot, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		t.Fatal(err)
	}
	files := map[string]string{"../etc/group": "root", "../etc/hosts": "localhost", "../etc/passwd": "root"}
	source := os.DirFS(filepath.Join(string(goRoot[:len(goRoot)-1]), "src", "os"))
	err = fs.WalkDir(source, ".", func(name string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		text, err := fs.ReadFile(source, name)
		files[name] = string(text)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	h := hosted(t, dir)
	tests = packed(t, tests)
	h.mux.HandleFunc(alone+"engine.bin", func(w http.ResponseWriter, r *http.Request) { http.ServeFile(w, r, tests) })
	p := visit(browser, t, h.URL+"/empty", h.URL)
	args := []string{"-test.short", "-test.run=" + fileTests, "-test.skip=" + unlikeOurs}
	if got := p.runs(args, files); got != "PASS\nexit code 0" {
		t.Error(got)
	}
}

// packed is a file as worker.js wants it.
func packed(t *testing.T, file string) string {
	t.Helper()
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	out, err := os.Create(file + ".gz")
	if err != nil {
		t.Fatal(err)
	}
	to := gzip.NewWriter(out)
	_, err = to.Write(data)
	if err = errors.Join(err, to.Close(), out.Close()); err != nil {
		t.Fatal(err)
	}
	return out.Name()
}

// runs carries out a command line beside some files, and returns what is printed.
func (p *page) runs(args []string, files map[string]string) string {
	p.t.Helper()
	how, err := json.Marshal([]any{args, files})
	if err != nil {
		p.t.Fatal(err)
	}
	return p.text(fmt.Sprintf(inWorker, how))
}

// inWorker promises what runs returns.
const inWorker = `new Promise(done => {
		const [args, files] = %s, worker = new Worker("` + alone + `worker.js", { type: "module" });
		let printed = "";
		const hear = {
			printed(text) { printed += new TextDecoder().decode(text); },
			ended(code) {
				worker.terminate();
				done(printed + "exit code " + code);
			},
		};
		worker.onmessage = ({ data: [what, value] }) => hear[what]?.(value);
		worker.onerror = event => done(event.message);
		const bytes = Object.entries(files).map(([name, text]) => [name, new TextEncoder().encode(text)]);
		worker.postMessage(["start", args, { TERM: "dumb" }, bytes]);
	})`
