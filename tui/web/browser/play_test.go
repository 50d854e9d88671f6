package browser

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// TestPlay tests the WebAssembly build of the program.
func TestPlay(t *testing.T) {
	dir := buildEngine(t)
	info, err := os.Stat(filepath.Join(dir, "play", "engine.bin"))
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("engine size: %.1f MB", float64(info.Size())/1e6)
	if info.Size() > 12e6 {
		t.Error("the engine is larger than 12 MB")
	}
	browser := startBrowser(t)

	t.Run("onboarding", func(t *testing.T) {
		p := observe(browser, t, newHost(t, dir), playPath)
		p.play("kill n5", "x", "Who takes over?", "3", "why n4?", "w", "partition the network", "P", "put a=1", "c",
			"heal the network", "0", "rewind")
	})

	t.Run("front page", func(t *testing.T) { testTakeOver(browser, t, dir) })
	t.Run("progress", func(t *testing.T) { testProgress(browser, t, dir) })
	t.Run("buttons", func(t *testing.T) { testButtonLayout(browser, t, dir) })
	t.Run("mouse", func(t *testing.T) { testViewsByMouse(browser, t, dir) })
	t.Run("tap guard", func(t *testing.T) { testTapGuard(browser, t, dir) })
	t.Run("touch", func(t *testing.T) { testTouch(browser, t, dir) })

	// The language and the session survive a reload.
	t.Run("reload", func(t *testing.T) {
		p := observe(browser, t, newHost(t, dir), playPath)
		p.play("esc free play", "L", "自由操作", kb.Escape, "写入", ":", "tab 补全", "put m 7\r", "m=7")
		reload(p)
		p.waitForText("m=7")
		p.waitForText("写入")
	})

	t.Run("files", func(t *testing.T) { testSaveAndDrop(browser, t, dir) })
	t.Run("offline", func(t *testing.T) { testOffline(browser, t, dir) })
	t.Run("browser integration", func(t *testing.T) { testBrowserIntegration(browser, t, dir) })
	t.Run("links", func(t *testing.T) { testLinks(browser, t, dir) })
	t.Run("injection", func(t *testing.T) { testInjection(browser, t, dir) })
	t.Run("determinism", func(t *testing.T) { testDeterminism(browser, t, dir) })
	t.Run("file system", func(t *testing.T) { testFileSystem(browser, t, dir) })
	if *firefoxPath != "" {
		t.Run("Firefox", func(t *testing.T) { testFirefox(t, dir, *firefoxPath) })
	}
	t.Run("resource usage", func(t *testing.T) { testResourceUsage(t, dir) })
}

// testSaveAndDrop saves a session as a download, reopens it by drag and drop, and quits.
func testSaveAndDrop(browser context.Context, t *testing.T, dir string) {
	p := observe(browser, t, newHost(t, dir), playPath)
	p.eval(`URL.createObjectURL = blob => { window.saved = blob; return ""; }; ""`)
	p.play("esc free play", kb.Escape, "kill n5", ":", "help lists", "put m 7\r", "m=7", ":", "help lists",
		"save my.es\r")
	p.eval(`new Promise(done => {
		const look = () => {
			if (!window.saved) return setTimeout(look, 5);
			const dataTransfer = new DataTransfer();
			dataTransfer.items.add(new File([saved], "my.es"));
			window.old = document.querySelector(".play-program");
			old.dispatchEvent(new DragEvent("drop", { dataTransfer }));
			done("");
		};
		look();
	})`)
	// The old instance keeps running until the file has been read, and would consume the key.
	p.waitFor(`!old.isConnected && document.querySelector(".play-program:not(.play-coming)")`)
	p.play("m=7", "q")
	p.waitForURL(sitePath)
}

// testOffline runs the program once from a demo's page and then stops the server. The page and the program must still
// work, also for a lesson that was never visited.
func testOffline(browser context.Context, t *testing.T, dir string) {
	h := newHost(t, dir)
	p := observe(browser, t, h, sitePath+"demo/two-leaders.html", "net::ERR_FAILED")
	p.click("#watch")
	p.waitFor(`!document.getElementById("player").hidden`)
	p.click("#try")
	p.waitForText("The cluster is yours")
	p.waitForOfflineCache()
	h.Close()
	reload(p)
	p.waitFor(`document.getElementById("poster").naturalWidth`)
	p.click("#try")
	p.waitForText("The cluster is yours")
	p.click("#home")
	p.waitForURL(sitePath + "index.html") // otherwise the next click may find its node in the page that is being left
	p.click(`a[href="lesson/write.html"]`)
	p.waitFor(`location.hash.startsWith("#lesson=write")`) // the engine appends the step
	p.waitForText("Log replication and commit")
}

// testBrowserIntegration checks that the program leaves browser shortcuts alone, stops drawing while hidden, handles
// the mouse and does not trap the focus.
func testBrowserIntegration(browser context.Context, t *testing.T, dir string) {
	p := observe(browser, t, newHost(t, dir), playPath)
	p.play("esc free play", kb.Escape, "? help")
	const taken = `[{ key: "F5" }, { key: "f", ctrlKey: true }, { key: "l", metaKey: true }, { key: "=" },
		{ key: "ArrowLeft", altKey: true }].filter(how => !document.activeElement.dispatchEvent(
		new KeyboardEvent("keydown", { ...how, bubbles: true, cancelable: true }))).map(({ key }) => key).join()`
	if got := p.eval(taken); got != "=" {
		t.Errorf("the program captures the keys %q, want only =", got)
	}

	const hides = `Object.defineProperty(document, "hidden", { value: %t, configurable: true });
		document.dispatchEvent(new Event("visibilitychange")); window.before = frameCount; ""`
	p.eval(fmt.Sprintf(hides, true))
	p.waitFor(`performance.now() - lastFrameTime > 1500`)
	p.eval(fmt.Sprintf(hides, false))
	p.waitFor(`frameCount > before + 5`)

	p.clickButtons("kill n5")
	p.waitForText("down")
	p.waitFor(`document.activeElement.className === "play-keys"`)
	p.press(kb.Escape, kb.Tab)
	p.waitFor(`document.activeElement.localName === "button"`)
}

func reload(p *page) {
	p.t.Helper()
	if err := chromedp.Do(p.tab, chromedp.Reload()); err != nil {
		p.t.Fatal(err)
	}
}
