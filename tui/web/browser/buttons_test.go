package browser

import (
	"context"
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
)

// clickButtons clicks the buttons with the given labels, in order.
func (p *page) clickButtons(buttons ...string) {
	p.t.Helper()
	for _, text := range buttons {
		must(p.t, chromedp.Do(p.tab, chromedp.MouseClickXY(p.findButton(text))))
	}
}

// layoutScript returns the bounding boxes of the canvas and of the free-play buttons.
const layoutScript = `[...document.querySelectorAll(".play-program, .play-group button, .play-more")]
	.map(e => e.getBoundingClientRect()).map(r => [r.x, r.y, r.width, r.height].map(Math.round).join()).join(" ")`

// misplacedScript lists the buttons that are outside the viewport, overlap the canvas or are too small for their
// labels.
const misplacedScript = `[...document.querySelectorAll(".play-bar button:not(.play-drawn), .play-back button")]
	.filter(b => b.checkVisibility()).filter(b => {
		const box = b.getBoundingClientRect(), text = b.querySelector("span").getBoundingClientRect();
		const picture = document.querySelector(".play-program").getBoundingClientRect();
		return picture.top < -1 || box.top < picture.bottom || box.bottom > innerHeight + 1 || box.right > innerWidth ||
			text.width > box.width || text.height > box.height;
	}).map(b => b.textContent).join()`

// testButtonLayout checks that the buttons and the canvas fit in the window, and that using the buttons moves nothing.
func testButtonLayout(browser context.Context, t *testing.T, dir string) {
	for _, size := range [][2]int64{{1366, 700}, {800, 600}, {390, 844}} {
		t.Run(fmt.Sprint(size[0]), func(t *testing.T) {
			p := observe(browser, t, newHost(t, dir), "/empty")
			must(t, chromedp.Do(p.tab, chromedp.EmulateViewport(size[0], size[1])))
			p.navigate(p.eval("location.origin") + sitePath + "demo/power.html")
			p.click("#watch")
			p.waitFor(`!document.getElementById("player").hidden`)
			p.click("#try")
			p.findButton("pause")
			before := p.eval(layoutScript)
			for _, text := range []string{"pause", "book a seat", "partition", "heal all"} {
				if p.clickButtons(text); p.eval(layoutScript) != before {
					t.Errorf("layout after %q:\n%s\nbefore:\n%s", text, p.eval(layoutScript), before)
				}
			}
			p.clickButtons("more …", "look inside")
			back := "back to the cluster"
			if size[0] <= 600 {
				back = "cluster" // a tab
			}
			p.waitForText("treeIndex")
			if p.findButton(back); size[0] > 600 && p.eval(misplacedScript) != "" {
				t.Error("misplaced buttons in the member view:", p.eval(misplacedScript))
			}
			p.clickButtons(back)
			p.waitFor(`!document.querySelector(".play-back button")`)
			if misplaced := p.eval(misplacedScript); misplaced != "" {
				t.Error("misplaced buttons:", misplaced)
			}
			height := p.eval(`document.documentElement.scrollHeight + ""`)
			p.clickButtons("more …", "menu")
			if p.findButton("close"); size[0] > 600 && p.eval(`document.documentElement.scrollHeight + ""`) != height {
				t.Error("opening the menu changed the page height")
			}
		})
	}
}

// testTapGuard checks that a button ignores taps just after it appears, but not after it is merely enabled, even if
// that happens during the tap.
func testTapGuard(browser context.Context, t *testing.T, dir string) {
	p := observe(browser, t, newHost(t, dir), "/empty")
	p.eval(`import("` + playPath + `buttons.js").then(({ Buttons }) => {
		const buttons = new Buttons(({ text }) => taken += text);
		Object.assign(window, { taken: "", clock: 0, show: choice => buttons.show([choice]) });
		performance.now = () => clock;
		document.body.replaceChildren(...buttons.places);
		return "";
	})`)
	for _, c := range []struct{ before, between, want string }{
		{`show({ text: "a" }); clock += 100`, ``, ""},
		{`clock += 200`, ``, "a"},
		{`show({ text: "b", off: true }); clock += 300`, `show({ text: "b" })`, "ab"},
		{``, `show({ text: "c" }); clock += 300`, "ab"},
		{``, `show({ text: "c", off: true })`, "abc grey"},
	} {
		var x, y float64
		_, err := fmt.Sscan(p.eval(c.before+`; { const r = document.querySelector("button").getBoundingClientRect();
			(r.x + r.width / 2) + " " + (r.y + r.height / 2) }`), &x, &y)
		must(t, err)
		p.mouse(input.DispatchMouseEventTypeMousePressed, x, y)
		p.eval(c.between + `; ""`)
		p.mouse(input.DispatchMouseEventTypeMouseReleased, x, y)
		if got := p.eval(`taken + (document.querySelector("[aria-disabled=true]") ? " grey" : "")`); got != c.want {
			t.Fatalf("%+v: got %q", c, got)
		}
	}
}

func (p *page) mouse(kind input.DispatchMouseEventType, x, y float64) {
	p.t.Helper()
	event := input.DispatchMouseEventParams{Type: kind, X: x, Y: y, Button: input.MouseButtonLeft, ClickCount: 1}
	_, err := chromedp.Call(p.tab, input.DispatchMouseEvent, event)
	must(p.t, err)
}
