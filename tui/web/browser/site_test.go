package browser

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strconv"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
)

// program stands for the one that pages start: it says what it was asked for, and ends when its button is pressed.
const program = `export async function play(stage, { open, lang }) {
	const button = document.createElement("button");
	button.textContent = open + " " + lang;
	button.onclick = () => {
		stage.replaceChildren();
		stage.dispatchEvent(new Event("leave", { bubbles: true }));
	};
	stage.append(button);
}`

// blog is a page of somebody else, higher than the window, with one of ours in it.
const blog = `<!doctype html><title>blog</title><link rel="icon" href="data:,"><body style="height: 5000px">
	<iframe src="/zh/demo/odd.html" width="640" height="500"></iframe>`

const empty = `<!doctype html><title>empty</title><link rel="icon" href="data:,"><p>Two words.`

// serve shows the site, and returns its address.
func serve(t *testing.T) string {
	t.Helper()
	all, err := pages()
	if err != nil {
		t.Fatal(err)
	}
	mux := http.NewServeMux()
	mux.Handle("/", all)
	for path, file := range map[string][2]string{
		"/play/play.js": {"text/javascript", program}, "/blog": {"text/html", blog}, "/empty": {"text/html", empty},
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

// TestPaints: what is read comes at once. A machine that does much else is late with any page, so one of two words says
// how late; and it is asked again.
func TestPaints(t *testing.T) {
	address := serve(t)
	p := visit(start(t), t, address+"/empty", address)
	painted := func(page string) float64 {
		const after = `new Promise(done => new PerformanceObserver(list => done("" + list.getEntries()[0].startTime))
			.observe({ type: "paint", buffered: true }))`
		if err := chromedp.Do(p.tab, chromedp.Navigate(address+page)); err != nil {
			t.Fatal(err)
		}
		took, err := strconv.ParseFloat(p.text(after), 64)
		if err != nil {
			t.Fatal(err)
		}
		return took
	}
	for range 10 {
		empty, question := painted("/empty"), painted("/demo/odd.html")
		if t.Logf("a question is seen after %.0f ms, two words after %.0f", question, empty); question-empty < 500 {
			return
		}
	}
	t.Error("that is too late")
}

func TestSite(t *testing.T) {
	address := serve(t)
	open := func(t *testing.T, path string) *page { return visit(start(t), t, address+path, address) }
	t.Run("shows the film", func(t *testing.T) {
		p := open(t, "/demo/odd.html")
		p.click("#watch")
		const plays = `new Promise(done => {
			const look = () => document.getElementById("caption").textContent ? done("yes") : requestAnimationFrame(look);
			look();
		})`
		if p.text(plays) != "yes" {
			t.Error("nothing is told")
		}
		p.until(`document.getElementById("play").textContent === "Watch again"`)
	})

	t.Run("starts the program and comes back", func(t *testing.T) {
		p := open(t, "/zh/lesson/election.html")
		const seen = `["film", "stage"].filter(id => document.getElementById(id).checkVisibility()).join()`
		p.click("#try")
		p.click("#stage button")
		if got := p.text(seen); got != "film" {
			t.Errorf("after the program there is %q", got)
		}
		p.click("#try")
		got := p.text(`new Promise(done => {
			const end = Date.now() + 60000, look = () => {
				const now = document.querySelector("#stage button")?.textContent + " " + ` + seen + `;
				now.endsWith(" stage") || Date.now() > end ? done(now) : requestAnimationFrame(look);
			};
			look();
		})`)
		if got != "lesson=election zh stage" {
			t.Errorf("the program is %q", got)
		}
	})

	t.Run("finds questions", func(t *testing.T) {
		p := open(t, "/")
		p.click("#find")
		p.press("Figure raft")
		const found = `[...document.querySelectorAll("main li a")]
			.filter(a => a.checkVisibility()).map(a => a.textContent).join()`
		if got, want := p.text(found), "Figure 7 of the Raft paper: who can win?"; got != want {
			t.Errorf("found %q, want %q", got, want)
		}
	})
}

// TestFrame: whoever reads a blog scrolls past our page, also when the mouse is over it.
func TestFrame(t *testing.T) {
	address := serve(t)
	p := visit(start(t), t, address+"/blog", address)
	const ready = `new Promise(done => {
		const look = () => frames[0].document.documentElement.className ? done("") : requestAnimationFrame(look);
		look();
	})`
	p.text(ready)
	wheel := func(e *input.DispatchMouseEventParams) { e.DeltaX, e.DeltaY = 1, 300 }
	over := chromedp.MouseEvent(input.DispatchMouseEventTypeMouseWheel, 200, 200, wheel)
	if err := chromedp.Do(p.tab, over); err != nil {
		t.Fatal(err)
	}
	const scrolled = `new Promise(done => {
		const look = () => scrollY >= 300 ? done("" + frames[0].scrollY) : requestAnimationFrame(look);
		look();
	})`
	if got := p.text(scrolled); got != "0" {
		t.Errorf("our page scrolls by %s", got)
	}
}
