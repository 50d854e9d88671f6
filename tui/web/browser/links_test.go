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
	"etcdscope/tui/link"
	"etcdscope/tui/web/engine"
)

// testLinks checks what each kind of URL opens, and that the URL tracks the user's position.
func testLinks(browser context.Context, t *testing.T, dir string) {
	t.Run("lesson step, reload and back", func(t *testing.T) {
		p := observeReducedMotion(browser, t, newHost(t, dir), sitePath+"zh/#lesson=election/once")
		p.waitForURL(playPath + "?lang=zh#lesson=election/once")
		p.play("■■□□", "b", "■■■□", kb.Enter)
		p.waitForURL(playPath + "?lang=zh#lesson=election/tie")
		reload(p)
		p.play("■■■□", "q")
		p.waitForURL(sitePath + "zh/")
		p.eval(`setTimeout(() => history.back()); ""`)
		p.waitForURL(playPath + "?lang=zh#lesson=election/tie")
		p.waitForText("■■■□")
	})

	t.Run("demo, then free play", func(t *testing.T) {
		p := observeReducedMotion(browser, t, newHost(t, dir), sitePath+"#demo=two-leaders")
		p.play("A network partition", "\r", "play with this cluster", "p", "The cluster is yours")
		p.waitForURL(playPath)
		reload(p)
		p.waitForText("seat=ana")
		p.waitForText("x kill")
	})

	t.Run("native share code", func(t *testing.T) {
		h, code := newHost(t, dir), nativeCode(t)
		p := observeReducedMotion(browser, t, h, sitePath+"#"+code)
		p.waitForURL(playPath + "#" + code)
		if p.waitForText("seat=ana"); p.copyLink() != link.Share(h.URL+sitePath, code, link.View{}) {
			t.Error("the copied link differs from the opened link")
		}
	})

	t.Run("view of a share link", func(t *testing.T) {
		h := newHost(t, dir)
		shared := link.Share(sitePath, nativeCode(t), link.View{Name: "member", Member: 2})
		p := observeReducedMotion(browser, t, h, shared)
		if p.waitForText("treeIndex"); p.copyLink() != h.URL+shared {
			t.Error("the copied link differs from the opened link")
		}
	})

	t.Run("share code of a removed engine", func(t *testing.T) {
		p := observe(browser, t, newHost(t, dir), sitePath+"#es3-AAAA", "404")
		p.waitForURL(playPath + "#es3-AAAA")
		p.waitFor(`document.querySelector(".play-failed")?.textContent.includes("needs version 3 ")`)
		p.click(".play-failed a")
		p.waitForURL(sitePath)
	})

	t.Run("share codes of two engines", func(t *testing.T) { testEngineUpgrade(browser, t, dir) })
}

// testEngineUpgrade publishes a later engine version to a site that the browser has cached. Each share code must open
// in the engine that created it, and a demo in the newest.
func testEngineUpgrade(browser context.Context, t *testing.T, first string) {
	dir, old := t.TempDir(), "play-"+session.EngineVersion+"/"
	must(t, os.CopyFS(dir, os.DirFS(first)))
	must(t, engine.Keep(dir, session.EngineVersion))
	h, code := newHost(t, dir), nativeCode(t)
	p := observeReducedMotion(browser, t, h, sitePath+"#"+code)
	p.waitForURL(playPath + "#" + code)
	p.waitForText("seat=ana")
	p.waitForOfflineCache()

	next := publishNext(t, dir)
	p.navigate(h.URL + sitePath + "#" + code)
	p.waitForURL(sitePath + old + "#" + code)
	if p.waitForText("seat=ana"); p.copyLink() != link.Share(h.URL+sitePath, code, link.View{}) {
		t.Error("the old engine restored a different state")
	}

	p.navigate(h.URL + sitePath + old + "?lang=en#demo=two-leaders")
	p.waitForURL(playPath + "?lang=en#demo=two-leaders")
	p.play("A network partition", "\r", "play with this cluster")
	copied := p.copyLink()
	if !strings.HasPrefix(copied, h.URL+sitePath+"#es"+next+"-") {
		t.Fatalf("wrong version in the newest engine's link %s", copied)
	}
	p.navigate(copied)
	p.waitForURL(playPath + copied[strings.Index(copied, "#"):])
	if p.waitForText("seat=ana"); p.copyLink() != copied {
		t.Error("the new engine restored a different state")
	}
}

// publishNext builds the program with a later EngineVersion, which rejects the current share codes, and returns that
// version.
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

// nativeCode returns a share code created by the native build.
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

// copyLink presses y and returns the copied link. A share code includes the hash of all events, so equal links imply
// equal states.
func (p *page) copyLink() string {
	p.t.Helper()
	p.eval(`window.copied = ""; navigator.clipboard.writeText = async text => copied = text; ""`)
	p.press("y")
	p.waitFor("copied")
	p.press(kb.Escape)
	return p.eval("copied")
}

// navigate opens address as if by a link on another site.
func (p *page) navigate(address string) {
	p.t.Helper()
	must(p.t, chromedp.Do(p.tab, chromedp.Navigate("about:blank")))
	p.eval(fmt.Sprintf(`setTimeout(() => location.assign(%q)); ""`, address))
}
