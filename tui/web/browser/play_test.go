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

// TestPlay plays the program in a browser.
func TestPlay(t *testing.T) {
	dir := laid(t)
	info, err := os.Stat(filepath.Join(dir, "play", "engine.bin"))
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("the program has %.1f MB", float64(info.Size())/1e6)
	if info.Size() > 10e6 {
		t.Error("it shall have at most 10")
	}
	browser := start(t)

	t.Run("the first minute by keys", func(t *testing.T) {
		p := watch(browser, t, hosted(t, dir), alone)
		p.plays("kill n5", "x", "Who takes over?", "3", "why n4?", "w", "partition the network", "P", "put a=1", "c",
			"heal the network", "0", "rewind")
	})

	t.Run("buttons", func(t *testing.T) { buttons(browser, t, dir) })
	t.Run("under a finger", func(t *testing.T) { underFinger(browser, t, dir) })
	t.Run("by taps", func(t *testing.T) { byTaps(browser, t, dir) })

	// The language is chosen, a value is written, and the page loaded again.
	t.Run("a reload", func(t *testing.T) {
		p := watch(browser, t, hosted(t, dir), alone)
		p.plays("esc free play", "L", "自由操作", kb.Escape, "写入", ":", "tab 补全", "put m 7\r", "m=7")
		reload(p)
		p.sees("m=7")
		p.sees("写入")
	})

	t.Run("files", func(t *testing.T) { savedAndDropped(browser, t, dir) })
	t.Run("without a network", func(t *testing.T) { offline(browser, t, dir) })
	t.Run("beside the browser", func(t *testing.T) { besideBrowser(browser, t, dir) })
	t.Run("by links", func(t *testing.T) { byLinks(browser, t, dir) })
	t.Run("what strangers write is text", func(t *testing.T) { strangers(browser, t, dir) })
	t.Run("the same events as natively", func(t *testing.T) { sameEvents(browser, t, dir) })
	t.Run("files as on a Unix", func(t *testing.T) { likeUnix(browser, t, dir) })
	if *otherBrowser != "" {
		t.Run("in Firefox", func(t *testing.T) { firefox(t, dir, *otherBrowser) })
	}
	t.Run("figures", func(t *testing.T) { figures(t, dir) })
}

// savedAndDropped saves a session, which comes as a download, and opens it where it is dropped. Then the user leaves.
func savedAndDropped(browser context.Context, t *testing.T, dir string) {
	p := watch(browser, t, hosted(t, dir), alone)
	p.text(`URL.createObjectURL = blob => { window.saved = blob; return ""; }; ""`)
	p.plays("esc free play", kb.Escape, "kill n5", ":", "help lists", "put m 7\r", "m=7", ":", "help lists",
		"save my.es\r")
	p.text(`new Promise(done => {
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
	// The old program draws until the file is read, and would take the key with it.
	p.until(`!old.isConnected && document.querySelector(".play-program:not(.play-coming)")`)
	p.plays("m=7", "q")
	p.arrives(home)
}

// offline plays on the page of a question once. Without the host that page is still there, and the program, which also
// answers a question that was never seen.
func offline(browser context.Context, t *testing.T, dir string) {
	h := hosted(t, dir)
	p := watch(browser, t, h, home+"demo/two-leaders.html", "net::ERR_FAILED")
	p.click("#watch")
	p.until(`!document.getElementById("player").hidden`)
	p.click("#try")
	p.sees("The cluster is yours")
	p.keptOffline()
	h.Close()
	reload(p)
	p.until(`document.getElementById("poster").naturalWidth`)
	p.click("#try")
	p.sees("The cluster is yours")
	p.click("#home")
	p.click(`a[href="demo/odd.html"]`)
	p.arrives(alone + "?lang=en#demo=odd")
	p.sees("Are four members safer")
}

// besideBrowser: the program leaves the browser its keys, lets Tab lead away, hears the mouse, and rests out of sight.
func besideBrowser(browser context.Context, t *testing.T, dir string) {
	p := watch(browser, t, hosted(t, dir), alone)
	p.plays("esc free play", kb.Escape, "? help")
	const taken = `[{ key: "F5" }, { key: "f", ctrlKey: true }, { key: "l", metaKey: true }, { key: "=" },
		{ key: "ArrowLeft", altKey: true }].filter(how => !document.activeElement.dispatchEvent(
		new KeyboardEvent("keydown", { ...how, bubbles: true, cancelable: true }))).map(({ key }) => key).join()`
	if got := p.text(taken); got != "=" {
		t.Errorf("the program takes the keys %s", got)
	}

	const hides = `Object.defineProperty(document, "hidden", { value: %t, configurable: true });
		document.dispatchEvent(new Event("visibilitychange")); window.before = pictures; ""`
	p.text(fmt.Sprintf(hides, true))
	p.until(`performance.now() - lastPicture > 1500`)
	p.text(fmt.Sprintf(hides, false))
	p.until(`pictures > before + 5`)

	p.clicks("kill n5")
	p.sees("down")
	p.until(`document.activeElement.className === "play-keys"`)
	p.press(kb.Escape, kb.Tab)
	p.until(`document.activeElement.localName === "button"`)
}

func reload(p *page) {
	p.t.Helper()
	if err := chromedp.Do(p.tab, chromedp.Reload()); err != nil {
		p.t.Fatal(err)
	}
}
