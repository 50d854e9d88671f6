package browser

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/tui/web/engine"
)

// byLinks is what addresses open, and how they follow the user.
func byLinks(browser context.Context, t *testing.T, dir string) {
	t.Run("a step of a lesson, a reload, and back", func(t *testing.T) {
		p := calm(browser, t, hosted(t, dir), home+"zh/#lesson=election/once")
		p.arrives(alone + "?lang=zh#lesson=election/once")
		p.plays("■■□□", "b", "■■■□", kb.Enter)
		p.arrives(alone + "?lang=zh#lesson=election/tie")
		reload(p)
		p.plays("■■■□", "q")
		p.arrives(home + "zh/")
		p.text(`setTimeout(() => history.back()); ""`)
		p.arrives(alone + "?lang=zh#lesson=election/tie")
		p.sees("■■■□")
	})

	t.Run("a question, and its cluster to play with", func(t *testing.T) {
		p := calm(browser, t, hosted(t, dir), home+"#demo=two-leaders")
		p.plays("Five members keep", "\r", "play with this cluster", "p", "The cluster is yours")
		p.arrives(alone)
		reload(p)
		p.sees("n1 and n5 both lead")
		p.sees("x kill")
	})

	t.Run("a code of the terminal", func(t *testing.T) {
		h, code := hosted(t, dir), nativeCode(t)
		p := calm(browser, t, h, home+"#"+code)
		p.arrives(alone + "#" + code)
		if p.sees("seat=ana"); p.link() != h.URL+home+"#"+code {
			t.Error("y copies another moment than the one that was opened")
		}
	})

	t.Run("a code whose engine is gone", func(t *testing.T) {
		p := watch(browser, t, hosted(t, dir), home+"#es3-AAAA", "404")
		p.arrives(alone + "#es3-AAAA")
		p.until(`document.querySelector(".play-failed")?.textContent.includes("needs version 3 ")`)
		p.click(".play-failed a")
		p.arrives(home)
	})

	t.Run("codes of two engines", func(t *testing.T) { twoEngines(browser, t, dir) })
}

// twoEngines publishes the next version over a site that a browser knows. Each code finds its engine, and a question
// the newest.
func twoEngines(browser context.Context, t *testing.T, first string) {
	dir, old := t.TempDir(), "play-"+session.EngineVersion+"/"
	must(t, os.CopyFS(dir, os.DirFS(first)))
	must(t, engine.Keep(dir, session.EngineVersion))
	h, code := hosted(t, dir), nativeCode(t)
	p := calm(browser, t, h, home+"#"+code)
	p.arrives(alone + "#" + code)
	p.sees("seat=ana")
	p.keptOffline()

	next := publishNext(t, dir)
	p.goes(h.URL + home + "#" + code)
	p.arrives(home + old + "#" + code)
	if p.sees("seat=ana"); p.link() != h.URL+home+"#"+code {
		t.Error("the old engine shows another moment")
	}

	p.goes(h.URL + home + old + "?lang=en#demo=two-leaders")
	p.arrives(alone + "?lang=en#demo=two-leaders")
	p.plays("Five members keep", "\r", "n1 and n5 both lead")
	link := p.link()
	if !strings.HasPrefix(link, h.URL+home+"#es"+next+"-") {
		t.Fatalf("the newest engine makes the link %s", link)
	}
	p.goes(link)
	p.arrives(alone + link[strings.Index(link, "#"):])
	if p.sees("n1 and n5 both lead"); p.link() != link {
		t.Error("the new engine shows another moment")
	}
}

// publishNext builds the program as a later version, which refuses the codes of this one, and returns its number.
func publishNext(t *testing.T, dir string) string {
	t.Helper()
	now, err := strconv.Atoi(session.EngineVersion)
	must(t, err)
	const file = "cluster/session/format.go"
	next, source, files := strconv.Itoa(now+2), t.TempDir(), fstest.MapFS{}
	must(t, fs.WalkDir(os.DirFS(root), ".", func(name string, e fs.DirEntry, err error) error {
		switch {
		case err != nil:
		case e.IsDir() && (e.Name() == ".git" || e.Name() == "testdata" || name == "dist"):
			return fs.SkipDir
		case e.Type().IsRegular():
			files[name] = &fstest.MapFile{}
			files[name].Data, err = os.ReadFile(filepath.Join(root, name))
		}
		return err
	}))
	const line = "EngineVersion = %q"
	files[file].Data = []byte(strings.Replace(string(files[file].Data), fmt.Sprintf(line, session.EngineVersion),
		fmt.Sprintf(line, next), 1))
	must(t, os.CopyFS(source, files))
	t.Chdir(source)
	must(t, engine.Build(dir, next))
	must(t, engine.Keep(dir, next))
	return next
}

// nativeCode is a moment that no browser has made.
func nativeCode(t *testing.T) string {
	t.Helper()
	s, err := session.New(config.Config{Seed: 11, Nodes: 3}, session.Options{Dir: t.TempDir()})
	must(t, err)
	for _, line := range []string{"run 2s", "crash leader", "run 2s", "put seat ana", "run 50ms"} {
		_, err := s.Exec(line)
		must(t, err)
	}
	code, err := s.ShareCode()
	must(t, err)
	must(t, s.Close())
	return code
}

// link is what y copies. A code holds the hash of all events, so the same link is the same moment.
func (p *page) link() string {
	p.t.Helper()
	p.text(`window.copied = ""; navigator.clipboard.writeText = async text => copied = text; ""`)
	p.press("y")
	p.until("copied")
	p.press(kb.Escape)
	return p.text("copied")
}

// goes follows a link from somewhere else.
func (p *page) goes(address string) {
	p.t.Helper()
	must(p.t, chromedp.Do(p.tab, chromedp.Navigate("about:blank")))
	p.text(fmt.Sprintf(`setTimeout(() => location.assign(%q)); ""`, address))
}
