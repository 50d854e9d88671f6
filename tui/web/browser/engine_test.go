package browser

import (
	"context"
	_ "embed" // what reads along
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

// built spares a developer the minutes that building takes.
var built = flag.String("engine", "", "a folder into which engine.Build has written; without one it is built")

// policy is that of the site. Here workers have to keep to it, too.
const policy = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; worker-src 'self'; connect-src 'self'; " +
	"style-src 'self'; img-src 'self' data: blob:; font-src 'self'; manifest-src 'self'"

// Where things are: the site lies in a folder of its host, and in it the page on which the program is alone.
const (
	root  = "../../.." // of the source
	home  = "/etcd/"
	alone = home + "play/"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// laid returns the folder into which the program for browsers is built.
func laid(t *testing.T) string {
	t.Helper()
	if *built != "" {
		return *built
	}
	dir := t.TempDir()
	here, err := os.Getwd()
	must(t, err)
	t.Chdir(root)
	must(t, engine.Build(dir, session.EngineVersion))
	t.Chdir(here)
	return dir
}

// pages are those of the site. A film is made once for all tests.
var pages = sync.OnceValues(func() (site.Site, error) { return site.New(site.Options{}) })

// host serves the site with the engines of a directory, and may go away. Each is another site to a browser.
type host struct {
	*httptest.Server
	mux *http.ServeMux
}

func hosted(t *testing.T, dir string) *host {
	t.Helper()
	all, err := pages()
	must(t, err)
	h, engines := &host{mux: http.NewServeMux()}, http.FileServer(http.Dir(dir))
	h.mux.Handle(home, http.StripPrefix(strings.TrimSuffix(home, "/"), http.HandlerFunc(
		func(w http.ResponseWriter, r *http.Request) {
			if strings.HasPrefix(r.URL.Path, "/play") {
				engines.ServeHTTP(w, r)
			} else {
				all.ServeHTTP(w, r)
			}
		})))
	h.text("/empty", "text/html", "") // a page without the program
	h.text("/favicon.ico", "text/html", "")
	h.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !r.URL.Query().Has("without-header") {
			w.Header().Set("Content-Security-Policy", policy)
		}
		h.mux.ServeHTTP(w, r)
	}))
	t.Cleanup(h.Close)
	return h
}

// text adds a file.
func (h *host) text(path, kind, text string) {
	h.mux.HandleFunc(path, func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", kind)
		_, _ = io.WriteString(w, text) // who has gone needs nothing more
	})
}

//go:embed seen.js
var readAlong string

// watch opens a page of a host, and reads along what the program draws there. The browser may complain of what is
// expected.
func watch(browser context.Context, t *testing.T, h *host, path string, expected ...string) *page {
	t.Helper()
	p := visit(browser, t, h.URL+"/empty", h.URL, expected...)
	script := cdppage.AddScriptToEvaluateOnNewDocumentParams{Source: readAlong}
	_, err := chromedp.Call(p.tab, cdppage.AddScriptToEvaluateOnNewDocument, script)
	must(t, err)
	must(t, chromedp.Do(p.tab, chromedp.Navigate(h.URL+path)))
	return p
}

// calm is watch for a user who wants no films: a test could not know whether one is still playing.
func calm(browser context.Context, t *testing.T, h *host, path string) *page {
	t.Helper()
	p := watch(browser, t, h, "/empty")
	p.withoutFilms()
	must(t, chromedp.Do(p.tab, chromedp.Navigate(h.URL+path)))
	return p
}

func (p *page) withoutFilms() {
	p.t.Helper()
	wish := []*emulation.MediaFeature{{Name: "prefers-reduced-motion", Value: "reduce"}}
	_, err := chromedp.Call(p.tab, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: wish})
	must(p.t, err)
}

// until waits for an expression to become true, also on a page that comes later: while one gives way to another, it
// has no answer. What there is to read comes with the failure.
func (p *page) until(holds string) {
	p.t.Helper()
	look := fmt.Sprintf(`new Promise(done => {
		const end = Date.now() + 1000, look = () => %s ? done("yes") : Date.now() > end ?
			done(location.href + "\n" + window.seen + "\n" + document.body?.innerText) : setTimeout(look, 5);
		look();
	})`, holds)
	for end := time.Now().Add(patience / 5); ; {
		seen, err := chromedp.Run(p.tab, chromedp.Evaluate[string](look, chromedp.EvalAwaitPromise))
		if seen == "yes" {
			return
		}
		if time.Now().After(end) || p.tab.Err() != nil {
			p.t.Fatalf("%s does not come (%v). There is only:\n%s", holds, err, seen)
		}
	}
}

// sees waits until the program shows a text.
func (p *page) sees(text string) {
	p.t.Helper()
	p.until(fmt.Sprintf("window.seen?.includes(%q)", text))
}

// arrives waits until the browser is at an address of the host.
func (p *page) arrives(at string) {
	p.t.Helper()
	p.until(fmt.Sprintf("location.pathname + location.search + location.hash === %q", at))
}

// keptOffline waits until the browser has a copy of the program.
func (p *page) keptOffline() {
	p.t.Helper()
	p.text(fmt.Sprintf(`import("%sbuild.js").then(async ({ files }) => {
		for (const name of files) {
			while (!await caches.match(%[1]q + name.replace("index.html", ""))) await new Promise(on => setTimeout(on, 50));
		}
		return "";
	})`, alone))
}

// plays presses keys, each once the text before it is seen.
func (p *page) plays(steps ...string) {
	p.t.Helper()
	for i, step := range steps {
		if i%2 == 0 {
			p.sees(step)
		} else {
			p.press(step)
		}
	}
}
