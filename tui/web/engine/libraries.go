package engine

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// library is a dependency that must be patched for js/wasm, because it does not build or is too large. Replacement
// files are in _missing, under the module path.
type library struct {
	module  string
	exclude []string // files and directories to exclude
}

var libraries = []library{
	{"go.etcd.io/bbolt", []string{"bolt_unix.go", "mlock_unix.go"}},
	{"go.etcd.io/etcd/api/v3", []string{"v3rpc", "etcdserverpb/gw", "etcdserverpb/rpc_grpc.pb.go"}}, // gRPC
	{"github.com/atotto/clipboard", nil},
}

// missing is the directory of the replacement files, relative to the module root.
const missing = "tui/web/engine/_missing"

// overlay writes a file for go build -overlay to dir and returns its path. The overlay merges each library with its
// replacement files without copying anything, which keeps the build reproducible.
func overlay(root, dir string) (string, error) {
	replacements, edit := map[string]string{}, []string{"mod", "edit", "-print"}
	for _, l := range libraries {
		at := filepath.Join(root, missing, filepath.FromSlash(l.module))
		from, err := goCommand(root, "list", "-m", "-f", "{{.Dir}}", l.module)
		if err != nil {
			return "", err
		}
		if err := l.addToOverlay(replacements, from, at); err != nil {
			return "", err
		}
		edit = append(edit, "-replace="+l.module+"=./"+missing+"/"+l.module)
	}
	mod, err := goCommand(root, edit...)
	if err != nil {
		return "", err
	}
	replacements[filepath.Join(root, "go.mod")] = filepath.Join(dir, "go.mod")
	text, err := json.Marshal(map[string]any{"Replace": replacements})
	file := filepath.Join(dir, "overlay.json")
	return file, errors.Join(err, os.WriteFile(filepath.Join(dir, "go.mod"), []byte(mod), 0o600),
		os.WriteFile(file, text, 0o600))
}

// addToOverlay maps each file of the library in the directory from to its virtual path under at.
func (l *library) addToOverlay(replacements map[string]string, from, at string) error {
	drop := map[string]bool{}
	for _, name := range l.exclude {
		drop[filepath.Join(from, filepath.FromSlash(name))] = true
	}
	return filepath.WalkDir(from, func(path string, e fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case drop[path] && e.IsDir():
			return fs.SkipDir
		case drop[path], e.IsDir():
			return nil
		}
		replacements[at+strings.TrimPrefix(path, from)] = path
		return nil
	})
}

// goCommand runs the go command in dir and returns its trimmed output.
func goCommand(dir string, args ...string) (string, error) {
	c := exec.Command("go", args...)
	c.Dir, c.Stderr = dir, os.Stderr
	out, err := c.Output()
	return strings.TrimSpace(string(out)), err
}
