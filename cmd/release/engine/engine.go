// Package engine builds the program for browsers, with the page that plays it: static files for any web server, which
// ask no other host for anything.
//
// No code of others lies here. What libraries lack in a browser is in _missing, and libraries.go says where the rest of
// them comes from. In page, play.js is where everything starts. kept.go is about the engines of old links.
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

// newest is the folder that pages, and links to demos and lessons, lead to.
const newest = "play"

// Build writes the folder play into a directory. It needs the source of the program around the present directory, and
// the version of the engine in that source.
func Build(dir, version string) error {
	dir = filepath.Join(dir, newest)
	if err := errors.Join(os.RemoveAll(dir), os.MkdirAll(dir, 0o755)); err != nil {
		return err
	}
	files, err := pageFiles()
	for name, text := range files {
		err = errors.Join(err, os.WriteFile(filepath.Join(dir, name), text, 0o644))
	}
	names, wrong := json.Marshal(append(slices.Sorted(maps.Keys(files)), "build.js", "engine.bin"))
	about := fmt.Appendf(nil, "export const version = %q, files = %s;\n", version, names)
	return errors.Join(err, wrong, os.WriteFile(filepath.Join(dir, "build.js"), about, 0o644),
		program(filepath.Join(dir, "engine.bin")))
}

// pageFiles are all but the program itself.
func pageFiles() (map[string][]byte, error) {
	goRoot, err := goCommand(".", "env", "GOROOT")
	if err != nil {
		return nil, err
	}
	support, err := os.ReadFile(filepath.Join(goRoot, "lib", "wasm", "wasm_exec.js"))
	if err != nil {
		return nil, err
	}
	words, err := json.Marshal(words())
	files := map[string][]byte{
		"wasm_exec.js": support,
		"cells.js":     []byte(record.CellsScript + "export { Cells };\n"),
		"words.js":     fmt.Appendf(nil, "export const words = %s;\n", words),
	}
	entries, unread := page.ReadDir("page")
	err = errors.Join(err, unread)
	for _, e := range entries {
		files[e.Name()], unread = page.ReadFile("page/" + e.Name())
		err = errors.Join(err, unread)
	}
	return files, err
}

// words are the sentences of the page, by language.
func words() map[string]map[string]string {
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

// program builds the program and packs it.
func program(file string) (err error) {
	root, err := goCommand(".", "list", "-m", "-f", "{{.Dir}}")
	if err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "etcdscope-engine-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	seen, err := overlay(root, dir)
	if err != nil {
		return err
	}
	built := filepath.Join(dir, "engine.wasm")
	// Without inlining it is a tenth smaller, and as fast.
	c := exec.Command("go", "build", "-overlay="+seen, "-trimpath", "-gcflags=all=-l", "-ldflags=-s -w", "-o", built,
		"./cmd/etcdscope")
	c.Dir, c.Stderr = root, os.Stderr
	c.Env = slices.Concat(os.Environ(), []string{"GOOS=js", "GOARCH=wasm", "GOFLAGS=-buildvcs=false", "GOEXPERIMENT="})
	if err := c.Run(); err != nil {
		return fmt.Errorf("js/wasm: go build: %w", err)
	}
	return pack(file, built)
}

// pack compresses a file: some web servers do not.
func pack(file, from string) (err error) {
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer in.Close() //nolint:errcheck // nothing was written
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
