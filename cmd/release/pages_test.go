package main

import (
	"errors"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestHandler checks that only existing downloads are offered, and that a failed engine build is reported.
func TestHandler(t *testing.T) {
	dir := t.TempDir()
	get := func(path string, build error) (int, string) {
		handler, err := newHandler(dir, func() error { return build })
		if err != nil {
			t.Fatal(err)
		}
		w := httptest.NewRecorder()
		handler.ServeHTTP(w, httptest.NewRequest(http.MethodGet, path, nil))
		return w.Code, w.Body.String()
	}
	const link = `href="download.html"`
	if _, home := get("/", nil); strings.Contains(home, link) {
		t.Error("downloads are offered that are not there")
	}
	for _, name := range []string{"play/play.js", "play-7/play.js", "download/etcdscope-linux"} {
		path := filepath.Join(dir, filepath.FromSlash(name))
		if err := errors.Join(os.Mkdir(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(name), 0o644)); err != nil {
			t.Fatal(err)
		}
		if code, text := get("/"+name, nil); code != http.StatusOK || text != name {
			t.Errorf("%s is %d %s", name, code, text)
		}
	}
	if _, home := get("/", nil); !strings.Contains(home, link) {
		t.Error("downloads are not offered")
	}
	code, text := get("/play/play.js", errors.New("no Go"))
	if code != http.StatusInternalServerError || text != "no Go\n" {
		t.Errorf("without the program: %d %s", code, text)
	}
}

// TestPrintURLs checks that a wildcard listener is printed as concrete addresses.
func TestPrintURLs(t *testing.T) {
	for at, want := range map[string]string{"127.0.0.1": "http://127.0.0.1:8021/\n", "::": "http://127.0.0.1:8021/\n"} {
		var out strings.Builder
		err := printURLs(&out, &net.TCPAddr{IP: net.ParseIP(at), Port: 8021})
		if err != nil || !strings.Contains(out.String(), want) || strings.Contains(out.String(), "[::]") {
			t.Errorf("%s is %q (%v)", at, out.String(), err)
		}
	}
}
