// Package engine builds the WebAssembly version of etcdscope and the page that hosts it. The output is static files
// that make no requests to other hosts.
//
// No third-party code is vendored: _missing contains the js/wasm files that some libraries lack, and libraries.go
// overlays them at build time. The page's entry point is page/play.js. versions.go retains old engine versions, so that
// old links keep working.
package engine

import (
	"compress/gzip"
	"embed"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/record"
)

//go:embed page
var page embed.FS

// newest is the directory of the current engine, to which the site and links to demos and lessons point.
const newest = "play"

// Build compiles the engine and writes it, with its page, to dir/play. The working directory must be inside the
// etcdscope module, and version must be that module's engine version.
func Build(dir, version string) error {
	dir = filepath.Join(dir, newest)
	if err := errors.Join(os.RemoveAll(dir), os.MkdirAll(dir, 0o755)); err != nil {
		return err
	}
	files, err := pageFiles()
	for name, text := range files {
		err = errors.Join(err, os.WriteFile(filepath.Join(dir, name), text, 0o644))
	}
	names, marshalErr := json.Marshal(append(slices.Sorted(maps.Keys(files)), "build.js", "engine.bin"))
	binary := filepath.Join(dir, "engine.bin")
	if err := errors.Join(err, marshalErr, buildWasm(binary)); err != nil {
		return err
	}
	info, err := os.Stat(binary) // for the progress bar, since a server need not send Content-Length
	if err != nil {
		return err
	}
	about := fmt.Appendf(nil, "export const version = %q, files = %s, size = %d;\n", version, names, info.Size())
	return os.WriteFile(filepath.Join(dir, "build.js"), about, 0o644)
}

// pageFiles returns all files of the page except the WebAssembly binary.
func pageFiles() (map[string][]byte, error) {
	goRoot, err := goCommand(".", "env", "GOROOT")
	if err != nil {
		return nil, err
	}
	support, err := os.ReadFile(filepath.Join(goRoot, "lib", "wasm", "wasm_exec.js"))
	if err != nil {
		return nil, err
	}
	texts, err := json.Marshal(messages())
	files := map[string][]byte{
		"wasm_exec.js": support,
		"cells.js":     []byte(record.CellsScript + "export { Cells };\n"),
		"words.js":     fmt.Appendf(nil, "export const words = %s;\n", texts),
	}
	entries, readErr := page.ReadDir("page")
	err = errors.Join(err, readErr)
	for _, e := range entries {
		files[e.Name()], readErr = page.ReadFile("page/" + e.Name())
		err = errors.Join(err, readErr)
	}
	return files, err
}

// messages returns the localized texts of the page, by language tag.
func messages() map[string]map[string]string {
	all := map[string]map[string]string{}
	for _, l := range i18n.Langs() {
		all[l.Tag()] = map[string]string{
			"loading": i18n.Text("play.loading")[l], "loaded": i18n.Text("play.loaded")[l],
			"starts": i18n.Text("play.starts")[l], "picture": i18n.Text("play.picture")[l],
			"gone": i18n.Text("play.gone")[l], "questions": i18n.Text("play.questions")[l],
			"cannot": i18n.Text("play.cannot")[l],
		}
	}
	return all
}

// buildWasm compiles the program and writes it to file, compressed.
func buildWasm(file string) (err error) {
	root, err := goCommand(".", "list", "-m", "-f", "{{.Dir}}")
	if err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "etcdscope-engine-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	replacements, err := overlay(root, dir)
	if err != nil {
		return err
	}
	built := filepath.Join(dir, "engine.wasm")
	// Disabling inlining makes the binary a tenth smaller and no slower.
	c := exec.Command("go", "build", "-overlay="+replacements, "-trimpath", "-gcflags=all=-l", "-ldflags=-s -w",
		"-o", built, "./cmd/etcdscope")
	c.Dir, c.Stderr = root, os.Stderr
	c.Env = slices.Concat(os.Environ(), []string{"GOOS=js", "GOARCH=wasm", "GOFLAGS=-buildvcs=false", "GOEXPERIMENT="})
	if err := c.Run(); err != nil {
		return fmt.Errorf("js/wasm: go build: %w", err)
	}
	return compress(file, built)
}

// compress gzips a file, because not every web server compresses responses.
func compress(file, from string) (err error) {
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer in.Close() //nolint:errcheck // read-only
	out, err := os.Create(file)
	if err != nil {
		return err
	}
	to, err := gzip.NewWriterLevel(out, gzip.BestCompression)
	if err == nil {
		_, err = io.Copy(to, in)
		err = errors.Join(err, to.Close())
	}
	return errors.Join(err, out.Close())
}
