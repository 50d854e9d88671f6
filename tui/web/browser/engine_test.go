package browser

import (
	"context"
	_ "embed" // for observer.js
	"flag"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	cdppage "github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"etcdscope/cluster/session"
	"etcdscope/tui/web/engine"
	"etcdscope/tui/web/site"
)

// prebuiltDir saves developers the minutes that a build takes.
var prebuiltDir = flag.String("engine", "", "output directory of engine.Build; if empty, the engine is built")

// policy is the site's Content Security Policy. It is sent as a header here, so that it also applies to workers.
const policy = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; worker-src 'self'; connect-src 'self'; " +
	"style-src 'self'; img-src 'self' data: blob:; font-src 'self'; manifest-src 'self'"

// The test server hosts the site in a subdirectory, sitePath. playPath is the page that contains only the program.
const (
	root     = "../../.." // root of the source tree
	sitePath = "/etcd/"
	playPath = sitePath + "play/"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// buildEngine builds the WebAssembly engine, unless -engine is set, and returns its directory.
func buildEngine(t *testing.T) string {
	t.Helper()
	if *prebuiltDir != "" {
		return *prebuiltDir
	}
	dir := t.TempDir()
	here, err := os.Getwd()
	must(t, err)
	t.Chdir(root)
	must(t, engine.Build(dir, session.EngineVersion))
	t.Chdir(here)
	return dir
}

// sitePages is shared by all tests, so that each recording is rendered only once.
var sitePages = sync.OnceValues(func() (site.Site, error) { return site.New(site.Options{}) })

// host serves the site and the engines of one directory. Each host is a separate origin, with its own storage.
type host struct {
	*httptest.Server
	mux *http.ServeMux
}

func newHost(t *testing.T, dir string) *host {
	t.Helper()
	all, err := sitePages()
	must(t, err)
	h, engines := &host{mux: http.NewServeMux()}, http.FileServer(http.Dir(dir))
	h.mux.Handle(sitePath, http.StripPrefix(strings.TrimSuffix(sitePath, "/"), http.HandlerFunc(
		func(w http.ResponseWriter, r *http.Request) {
			if strings.HasPrefix(r.URL.Path, "/play") {
				engines.ServeHTTP(w, r)
			} else {
				all.ServeHTTP(w, r)
			}
		})))
	h.addFile("/empty", "text/html", "") // a page without the program
	h.addFile("/favicon.ico", "text/html", "")
	h.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !r.URL.Query().Has("without-header") {
			w.Header().Set("Content-Security-Policy", policy)
		}
		h.mux.ServeHTTP(w, r)
	}))
	t.Cleanup(h.Close)
	return h
}

// addFile serves text at path with the given content type.
func (h *host) addFile(path, kind, text string) {
	h.mux.HandleFunc(path, func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", kind)
		_, _ = io.WriteString(w, text) // fails only if the client has disconnected
	})
}

//go:embed observer.js
var observerScript string

// observe opens path on h with observer.js installed. The browser may log errors that contain an expected string.
func observe(browser context.Context, t *testing.T, h *host, path string, expected ...string) *page {
	t.Helper()
	p := visit(browser, t, h.URL+"/empty", h.URL, expected...)
	script := cdppage.AddScriptToEvaluateOnNewDocumentParams{Source: observerScript}
	_, err := chromedp.Call(p.tab, cdppage.AddScriptToEvaluateOnNewDocument, script)
	must(t, err)
	must(t, chromedp.Do(p.tab, chromedp.Navigate(h.URL+path)))
	return p
}

// observeReducedMotion is like observe but disables animations, because a test cannot tell when one has ended.
func observeReducedMotion(browser context.Context, t *testing.T, h *host, path string) *page {
	t.Helper()
	p := observe(browser, t, h, "/empty")
	p.reduceMotion()
	must(t, chromedp.Do(p.tab, chromedp.Navigate(h.URL+path)))
	return p
}

func (p *page) reduceMotion() {
	p.t.Helper()
	features := []*emulation.MediaFeature{{Name: "prefers-reduced-motion", Value: "reduce"}}
	_, err := chromedp.Call(p.tab, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: features})
	must(p.t, err)
}

// waitFor waits until a JavaScript condition is true. Evaluation fails during a navigation, so errors are retried. On
// timeout it fails the test with the page's contents.
func (p *page) waitFor(condition string) {
	p.t.Helper()
	script := fmt.Sprintf(`new Promise(done => {
		const end = Date.now() + 1000, look = () => %s ? done("yes") : Date.now() > end ?
			done(location.href + "\n" + window.screenText + "\n" + document.body?.innerText) : setTimeout(look, 5);
		look();
	})`, condition)
	for end := time.Now().Add(testTimeout / 5); ; {
		seen, err := chromedp.Run(p.tab, chromedp.Evaluate[string](script, chromedp.EvalAwaitPromise))
		if seen == "yes" {
			return
		}
		if time.Now().After(end) || p.tab.Err() != nil {
			p.t.Fatalf("timed out waiting for %s (%v); the page shows:\n%s", condition, err, seen)
		}
	}
}

// waitForText waits until text appears on the canvas or on a button.
func (p *page) waitForText(text string) {
	p.t.Helper()
	p.waitFor(fmt.Sprintf("window.screenText?.includes(%q)", text))
}

// waitForURL waits until the path, query and fragment of the page's URL equal at.
func (p *page) waitForURL(at string) {
	p.t.Helper()
	p.waitFor(fmt.Sprintf("location.pathname + location.search + location.hash === %q", at))
}

// waitForOfflineCache waits until the service worker has cached all files of the engine.
func (p *page) waitForOfflineCache() {
	p.t.Helper()
	p.eval(fmt.Sprintf(`import("%sbuild.js").then(async ({ files }) => {
		for (const name of files) {
			const url = %[1]q + name.replace("index.html", "");
			while (!await caches.match(url)) await new Promise(on => setTimeout(on, 50));
		}
		return "";
	})`, playPath))
}

// play takes alternating texts and keys. It waits for each text and then presses the key that follows it.
func (p *page) play(steps ...string) {
	p.t.Helper()
	for i, step := range steps {
		if i%2 == 0 {
			p.waitForText(step)
		} else {
			p.press(step)
		}
	}
}
