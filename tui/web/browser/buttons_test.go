package browser

import (
	"context"
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
)

// clicks presses buttons with the mouse.
func (p *page) clicks(buttons ...string) {
	p.t.Helper()
	for _, text := range buttons {
		must(p.t, chromedp.Do(p.tab, chromedp.MouseClickXY(p.aim(text))))
	}
}

// places says where the picture and the buttons of free play are.
const places = `[...document.querySelectorAll(".play-program, .play-group button, .play-more")]
	.map(e => e.getBoundingClientRect()).map(r => [r.x, r.y, r.width, r.height].map(Math.round).join()).join(" ")`

// misfits lists the buttons that are out of sight, lie over the picture, or have no room for their words.
const misfits = `[...document.querySelectorAll(".play-bar button:not(.play-drawn), .play-back button")]
	.filter(b => b.checkVisibility()).filter(b => {
		const box = b.getBoundingClientRect(), text = b.querySelector("span").getBoundingClientRect();
		const picture = document.querySelector(".play-program").getBoundingClientRect();
		return picture.top < -1 || box.top < picture.bottom || box.bottom > innerHeight + 1 || box.right > innerWidth ||
			text.width > box.width || text.height > box.height;
	}).map(b => b.textContent).join()`

// buttons fit into the window together with the picture, and nothing moves while they are used.
func buttons(browser context.Context, t *testing.T, dir string) {
	for _, size := range [][2]int64{{1366, 700}, {800, 600}, {390, 844}} {
		t.Run(fmt.Sprint(size[0]), func(t *testing.T) {
			p := watch(browser, t, hosted(t, dir), "/empty")
			must(t, chromedp.Do(p.tab, chromedp.EmulateViewport(size[0], size[1])))
			p.goes(p.text("location.origin") + home + "demo/power.html")
			p.click("#watch")
			p.until(`!document.getElementById("player").hidden`)
			p.click("#try")
			p.aim("pause")
			before := p.text(places)
			for _, text := range []string{"pause", "book a seat", "partition", "heal all"} {
				if p.clicks(text); p.text(places) != before {
					t.Errorf("after %q things are at\n%s\nand before at\n%s", text, p.text(places), before)
				}
			}
			p.clicks("more …", "look inside")
			if p.aim("back to the cluster"); size[0] > 600 && p.text(misfits) != "" {
				t.Error("inside these do not fit:", p.text(misfits))
			}
			p.clicks("back to the cluster")
			p.until(`!document.querySelector(".play-back button")`)
			if wrong := p.text(misfits); wrong != "" {
				t.Error("these do not fit:", wrong)
			}
			high := p.text(`document.documentElement.scrollHeight + ""`)
			p.clicks("more …", "menu")
			if p.aim("close"); size[0] > 600 && p.text(`document.documentElement.scrollHeight + ""`) != high {
				t.Error("a list that the picture shows makes the page longer")
			}
		})
	}
}

// underFinger: a button that has just come takes no tap. One that only loses its grey does, even while it is pressed.
func underFinger(browser context.Context, t *testing.T, dir string) {
	p := watch(browser, t, hosted(t, dir), "/empty")
	p.text(`import("` + alone + `buttons.js").then(({ Buttons }) => {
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
		_, err := fmt.Sscan(p.text(c.before+`; { const r = document.querySelector("button").getBoundingClientRect();
			(r.x + r.width / 2) + " " + (r.y + r.height / 2) }`), &x, &y)
		must(t, err)
		p.mouse(input.DispatchMouseEventTypeMousePressed, x, y)
		p.text(c.between + `; ""`)
		p.mouse(input.DispatchMouseEventTypeMouseReleased, x, y)
		if got := p.text(`taken + (document.querySelector("[aria-disabled=true]") ? " grey" : "")`); got != c.want {
			t.Fatalf("%+v: got %q", c, got)
		}
	}
}

func (p *page) mouse(how input.DispatchMouseEventType, x, y float64) {
	p.t.Helper()
	event := input.DispatchMouseEventParams{Type: how, X: x, Y: y, Button: input.MouseButtonLeft, ClickCount: 1}
	_, err := chromedp.Call(p.tab, input.DispatchMouseEvent, event)
	must(p.t, err)
}
