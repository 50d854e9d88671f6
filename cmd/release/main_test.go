package main

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"etcdscope/scopetest/effort"
)

// TestRelease builds a program for this system twice. The binary must run, be reproducible and match the published
// checksum.
func TestRelease(t *testing.T) {
	here := []target{{runtime.GOOS, runtime.GOARCH, "me.exe"}}
	program := effort.Pick("./testdata/tiny", "./testdata/tiny", ".") // release flags recompile every dependency
	var files [2][]byte
	for i := range files {
		dir := filepath.Join(t.TempDir(), "new")
		if err := release(program, "https://example.org/", dir, here, t.Output()); err != nil {
			t.Fatal(err)
		}
		files[i] = read(t, dir, "me.exe")
		sum := sha256.Sum256(files[i])
		if want, got := hex.EncodeToString(sum[:])+"  me.exe\n", string(read(t, dir, "SHA256SUMS")); got != want {
			t.Errorf("SHA256SUMS says %q, want %q", got, want)
		}
		if out, err := exec.Command(filepath.Join(dir, "me.exe"), "-h").CombinedOutput(); err != nil {
			t.Errorf("%v: %s", err, out)
		}
	}
	if !bytes.Equal(files[0], files[1]) {
		t.Error("the build is not reproducible")
	}
	if wd, err := os.Getwd(); err != nil || bytes.Contains(files[0], []byte(wd)) {
		t.Errorf("the file names the directory in which it was built (%v)", err)
	}
}

// TestStart checks that START.txt mentions every binary.
func TestStart(t *testing.T) {
	for _, x := range targets {
		if name := strings.TrimSuffix(x.file, "-arm64"); !strings.Contains(string(start), name) {
			t.Errorf("START.txt does not say how %s is started", x.file)
		}
	}
}

func read(t *testing.T, dir, name string) []byte {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(dir, name))
	if err != nil {
		t.Fatal(err)
	}
	return data
}
