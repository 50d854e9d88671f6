// Command release builds the etcdscope web site, and a binary with a checksum for each supported platform.
//
//	go run ./cmd/release          # write the site to dist and the binaries to dist/download
//	go run ./cmd/release -site    # write only the site
//	go run ./cmd/release -show    # serve the site locally; add -listen :8021 for remote access
//
// Builds are reproducible for a given commit and Go version, and are stamped with the commit's version. See docs/web.md
// for how to publish the site and keep old links working.
package main

import (
	"crypto/sha256"
	_ "embed"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/link"
)

// target is a platform and the file name of its binary.
type target struct{ os, arch, file string }

var targets = []target{
	{"windows", "amd64", "etcdscope-windows.exe"},
	{"darwin", "arm64", "etcdscope-mac-apple"},
	{"darwin", "amd64", "etcdscope-mac-intel"},
	{"linux", "amd64", "etcdscope-linux"},
	{"linux", "arm64", "etcdscope-linux-arm64"},
}

// start explains how to run the binaries, which operating systems may block after a download.
//
//go:embed START.txt
var start []byte

func main() {
	dir := flag.String("o", "dist", "output directory")
	address := flag.String("address", "", "base URL of the published site, such as https://example.org/etcd/")
	pages := flag.Bool("site", false, "build only the web site")
	show := flag.Bool("show", false, "serve the web site instead of writing it")
	listen := flag.String("listen", "127.0.0.1:8021", "listen address for -show")
	maxMB := flag.Int64("max-size", 1000, "maximum size of the output in MB; the oldest engines are removed to fit")
	flag.Int64Var(maxMB, "room", *maxMB, "deprecated name of -max-size")
	flag.Parse()
	var err error
	if *address != "" {
		*address, err = link.SiteURL(*address)
	}
	if err != nil {
		err = errors.New("-address: " + i18n.Error(i18n.English, err))
	} else if !*pages && !*show {
		err = release("etcdscope/cmd/etcdscope", *address, filepath.Join(*dir, downloads), targets, os.Stdout)
	}
	switch {
	case err != nil:
	case *show:
		err = serve(*dir, *listen, os.Stdout)
	default:
		err = publish(*dir, *address, *maxMB*1e6, os.Stdout)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "release:", err)
		os.Exit(1)
	}
}

// release builds program for each target into dir, reporting each file to out. If address is not empty, it becomes the
// binaries' default site URL.
func release(program, address, dir string, targets []target, out io.Writer) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	var sums strings.Builder
	for _, t := range targets {
		file := filepath.Join(dir, t.file)
		if err := t.build(program, address, file); err != nil {
			return err
		}
		sum, size, err := checksum(file)
		if err != nil {
			return err
		}
		fmt.Fprintf(&sums, "%x  %s\n", sum, t.file)
		if _, err := fmt.Fprintf(out, "%s  %d MB\n", file, size>>20); err != nil {
			return err
		}
	}
	return errors.Join(
		os.WriteFile(filepath.Join(dir, "SHA256SUMS"), []byte(sums.String()), 0o644),
		os.WriteFile(filepath.Join(dir, "START.txt"), start, 0o644),
	)
}

// build compiles a binary without cgo or local paths. It overrides Go's environment variables to keep the output
// reproducible.
func (t *target) build(program, address, file string) error {
	linker := "-ldflags=-s -w -X main.published=" + address
	c := exec.Command("go", "build", "-trimpath", linker, vcsFlag(), "-o", file, program)
	c.Env = slices.Concat(os.Environ(), []string{
		"GOOS=" + t.os, "GOARCH=" + t.arch, "CGO_ENABLED=0", "GOAMD64=v1", "GOARM64=v8.0", "GOFLAGS=", "GOEXPERIMENT=",
	})
	c.Stderr = os.Stderr
	if err := c.Run(); err != nil {
		return fmt.Errorf("%s/%s: go build: %w", t.os, t.arch, err)
	}
	return nil
}

// vcsFlag enables VCS stamping only if git works here; git rejects directories that it considers unsafe.
func vcsFlag() string {
	return fmt.Sprintf("-buildvcs=%t", exec.Command("git", "rev-parse", "HEAD").Run() == nil)
}

func checksum(file string) (sum []byte, size int64, err error) {
	f, err := os.Open(file)
	if err != nil {
		return nil, 0, err
	}
	h := sha256.New()
	size, err = io.Copy(h, f)
	return h.Sum(nil), size, errors.Join(err, f.Close())
}
