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

// nativeOutput returns the output of determinismScript in the native build.
var nativeOutput = sync.OnceValues(func() ([]byte, error) {
	native := exec.Command("go", "run", "./cmd/etcdscope", "run", determinismScript, "--events", "none")
	native.Dir = root
	return native.Output()
})

const determinismScript = ".ci/determinism.script"

// determinism returns the arguments and files that run determinismScript, and the expected end of the output.
func determinism(t *testing.T) (args []string, files map[string]string, want string) {
	t.Helper()
	output, err := nativeOutput()
	must(t, err)
	text, err := os.ReadFile(filepath.Join(root, determinismScript))
	must(t, err)
	args = []string{"run", "run.script", "--events", "none"}
	return args, map[string]string{"run.script": string(text)}, string(output) + "exit code 0"
}

func testDeterminism(browser context.Context, t *testing.T, dir string) {
	args, files, want := determinism(t)
	h := newHost(t, dir)
	if got := visit(browser, t, h.URL+"/empty", h.URL).runInWorker(args, files); !strings.HasSuffix(got, want) {
		t.Errorf("want\n%s\ngot\n%s", want, got)
	}
}

// The tests of package os check that the in-memory file system behaves like Unix. Tests of links, which the program
// never creates, and tests specific to one operating system are skipped.
const (
	fileTests = "^Test(Append|Chmod|Chtimes|Closed|CopyFS|CreateTemp|Dir|Double|FTruncate|File|Fstat|Lstat|Mkdir|" +
		"Open|Read|Remove|Rename|SameFile|Seek|Stat|Truncate|Write)"
	skippedFileTests = "DevNull|DirFS(Lstat|WalkDir)|InRoot|ReadLink|OneAtATime|Omit|StatError|Sticky|ymlink"
)

func testFileSystem(browser context.Context, t *testing.T, dir string) {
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
	h := newHost(t, dir)
	tests = gzipFile(t, tests)
	h.mux.HandleFunc(playPath+"engine.bin", func(w http.ResponseWriter, r *http.Request) {
		http.ServeFile(w, r, tests)
	})
	p := visit(browser, t, h.URL+"/empty", h.URL)
	args := []string{"-test.short", "-test.run=" + fileTests, "-test.skip=" + skippedFileTests}
	if got := p.runInWorker(args, files); got != "PASS\nexit code 0" {
		t.Error(got)
	}
}

// gzipFile compresses file, as worker.js expects, and returns the name of the result.
func gzipFile(t *testing.T, file string) string {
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

// runInWorker runs the program with the given arguments and files, and returns its output and exit code.
func (p *page) runInWorker(args []string, files map[string]string) string {
	p.t.Helper()
	params, err := json.Marshal([]any{args, files})
	if err != nil {
		p.t.Fatal(err)
	}
	return p.eval(fmt.Sprintf(workerScript, params))
}

// workerScript implements runInWorker. It evaluates to a promise.
const workerScript = `new Promise(done => {
		const [args, files] = %s, worker = new Worker("` + playPath + `worker.js", { type: "module" });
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
