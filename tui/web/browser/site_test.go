package browser

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strconv"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
)

// fakeProgram replaces play.js. It shows its arguments on a button, and exits when the button is clicked.
const fakeProgram = `export async function play(stage, { open, lang }) {
	const button = document.createElement("button");
	button.textContent = open + " " + lang;
	button.onclick = () => {
		stage.replaceChildren();
		stage.dispatchEvent(new Event("leave", { bubbles: true }));
	};
	stage.append(button);
}`

// blog is a third-party page, taller than the window, that embeds one of our pages.
const blog = `<!doctype html><title>blog</title><link rel="icon" href="data:,"><body style="height: 5000px">
	<iframe src="/zh/demo/odd.html" width="640" height="500"></iframe>`

const empty = `<!doctype html><title>empty</title><link rel="icon" href="data:,"><p>Two words.`

// serveSite serves the site with fakeProgram and returns its URL.
func serveSite(t *testing.T) string {
	t.Helper()
	all, err := sitePages()
	if err != nil {
		t.Fatal(err)
	}
	mux := http.NewServeMux()
	mux.Handle("/", all)
	for path, file := range map[string][2]string{
		"/play/play.js": {"text/javascript", fakeProgram}, "/blog": {"text/html", blog}, "/empty": {"text/html", empty},
	} {
		mux.HandleFunc(path, func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", file[0])
			if _, err := io.WriteString(w, file[1]); err != nil {
				t.Error(err)
			}
		})
	}
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	return server.URL
}

// TestFirstPaint checks that a demo's page is painted almost as soon as a trivial page. The comparison and the retries
// compensate for the machine's load.
func TestFirstPaint(t *testing.T) {
	address := serveSite(t)
	p := visit(startBrowser(t), t, address+"/empty", address)
	painted := func(page string) float64 {
		const after = `new Promise(done => new PerformanceObserver(list => done("" + list.getEntries()[0].startTime))
			.observe({ type: "paint", buffered: true }))`
		if err := chromedp.Do(p.tab, chromedp.Navigate(address+page)); err != nil {
			t.Fatal(err)
		}
		took, err := strconv.ParseFloat(p.eval(after), 64)
		if err != nil {
			t.Fatal(err)
		}
		return took
	}
	for range 10 {
		empty, demo := painted("/empty"), painted("/demo/odd.html")
		t.Logf("first paint: %.0f ms for a demo, %.0f ms for a trivial page", demo, empty)
		if demo-empty < 500 {
			return
		}
	}
	t.Error("the demo was always painted at least 500 ms later than the trivial page")
}

func TestSite(t *testing.T) {
	address := serveSite(t)
	open := func(t *testing.T, path string) *page { return visit(startBrowser(t), t, address+path, address) }
	t.Run("plays the recording", func(t *testing.T) {
		p := open(t, "/demo/odd.html")
		p.click("#watch")
		const plays = `new Promise(done => {
			const look = () => document.getElementById("caption").textContent ?
				done("yes") : requestAnimationFrame(look);
			look();
		})`
		if p.eval(plays) != "yes" {
			t.Error("no caption appeared")
		}
		p.waitFor(`document.getElementById("play").textContent === "Watch again"`)
	})

	t.Run("starts the program and comes back", func(t *testing.T) {
		p := open(t, "/zh/lesson/election.html")
		const seen = `["film", "stage"].filter(id => document.getElementById(id).checkVisibility()).join()`
		p.click("#try")
		p.click("#stage button")
		if got := p.eval(seen); got != "film" {
			t.Errorf("visible after the program exits: %q, want the recording", got)
		}
		p.click("#try")
		got := p.eval(`new Promise(done => {
			const end = Date.now() + 60000, look = () => {
				const now = document.querySelector("#stage button")?.textContent + " " + ` + seen + `;
				now.endsWith(" stage") || Date.now() > end ? done(now) : requestAnimationFrame(look);
			};
			look();
		})`)
		if got != "lesson=election zh stage" {
			t.Errorf("program arguments and visible element: %q", got)
		}
	})

	t.Run("search", func(t *testing.T) {
		p := open(t, "/demos.html")
		p.click("#find")
		p.press("Figure 7 raft")
		const found = `[...document.querySelectorAll("main li a")]
			.filter(a => a.checkVisibility()).map(a => a.textContent).join()`
		p.waitFor(found + `.startsWith("Figure") && !` + found + `.includes(",")`)
		if got, want := p.eval(found), "Figure 7 of the Raft paper: who can win?"; got != want {
			t.Errorf("found %q, want %q", got, want)
		}
	})

	t.Run("search by synonym", func(t *testing.T) {
		p := open(t, "/zh/lessons.html")
		p.click("#find")
		p.press("write-ahead log")
		const visible = `document.querySelector("[data-lesson=%s]").checkVisibility()`
		p.waitFor(fmt.Sprintf(visible+" && !"+visible, "wal", "election"))
	})
}

// TestEmbeddedPageScroll checks that the wheel scrolls the embedding page, even with the pointer over our iframe.
func TestEmbeddedPageScroll(t *testing.T) {
	address := serveSite(t)
	p := visit(startBrowser(t), t, address+"/blog", address)
	const ready = `new Promise(done => {
		const look = () => frames[0].document.documentElement.className ? done("") : requestAnimationFrame(look);
		look();
	})`
	p.eval(ready)
	wheel := func(e *input.DispatchMouseEventParams) { e.DeltaX, e.DeltaY = 1, 300 }
	over := chromedp.MouseEvent(input.DispatchMouseEventTypeMouseWheel, 200, 200, wheel)
	if err := chromedp.Do(p.tab, over); err != nil {
		t.Fatal(err)
	}
	const scrolled = `new Promise(done => {
		const look = () => scrollY >= 300 ? done("" + frames[0].scrollY) : requestAnimationFrame(look);
		look();
	})`
	if got := p.eval(scrolled); got != "0" {
		t.Errorf("the embedded page scrolled by %s pixels", got)
	}
}
