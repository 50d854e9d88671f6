package browser

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/tui"
	"etcdscope/tui/theme"
)

// openOnPhone opens path in an emulated touch screen of 390 by 844 pixels.
func openOnPhone(browser context.Context, t *testing.T, dir, path string) *page {
	t.Helper()
	h := newHost(t, dir)
	p := observe(browser, t, h, "/empty")
	err := chromedp.Do(p.tab, chromedp.EmulateViewport(390, 844, chromedp.EmulateMobile, chromedp.EmulateTouch))
	if err == nil {
		err = chromedp.Do(p.tab, chromedp.Navigate(h.URL+path))
	}
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// tapButtons taps the buttons with the given labels, in order.
func (p *page) tapButtons(buttons ...string) {
	p.t.Helper()
	for _, text := range buttons {
		p.touch(finger(p.findButton(text)))
	}
}

// findButton returns the center of the button with the given label. It waits until the button is at least 44 pixels
// high, is not covered and is old enough to accept taps.
func (p *page) findButton(text string) (x, y float64) {
	p.t.Helper()
	p.waitFor(fmt.Sprintf(`(() => {
		const named = b => b.querySelector("span").textContent === %q && b.checkVisibility();
		const button = [...document.querySelectorAll(".play-says button")].find(named);
		if (!button) return false;
		button.scrollIntoView({ block: "nearest" });
		const { x, y, width, height } = button.getBoundingClientRect();
		window.aim = [x + width / 2, y + height / 2];
		button.since ??= Date.now();
		return height >= 44 && Date.now() - button.since > 300 && button.contains(document.elementFromPoint(...aim));
	})()`, text))
	_, err := fmt.Sscan(p.eval(`aim.join(" ")`), &x, &y)
	must(p.t, err)
	return x, y
}

func finger(x, y float64) []*input.TouchPoint { return []*input.TouchPoint{{X: x, Y: y}} }

// touch performs a gesture: it touches the first points, moves through the others and releases. The timestamps are
// synthetic, so that a slow machine does not turn a tap into a long press.
func (p *page) touch(steps ...[]*input.TouchPoint) {
	p.t.Helper()
	kind, startTime := input.DispatchTouchEventTypeTouchStart, float64(time.Now().Unix())
	for i, fingers := range append(steps, []*input.TouchPoint{}) {
		if i == len(steps) {
			kind = input.DispatchTouchEventTypeTouchEnd
		}
		at := input.TimeSinceEpoch(startTime + float64(i)*0.03)
		event := input.DispatchTouchEventParams{Type: kind, TouchPoints: fingers, Timestamp: at}
		if _, err := chromedp.Call(p.tab, input.DispatchTouchEvent, event); err != nil {
			p.t.Fatal(err)
		}
		kind = input.DispatchTouchEventTypeTouchMove
	}
}

// tooSmallScript lists text smaller than 16 pixels and buttons smaller than 44.
const tooSmallScript = `[...document.querySelectorAll(".play-says *")].filter(e => e.checkVisibility())
	.filter(e => parseFloat(getComputedStyle(e).fontSize) < 16 ||
		e.localName === "button" && Math.min(e.offsetWidth, e.offsetHeight) < 44)
	.map(e => e.textContent).join()`

// testTouch uses the program on a phone.
func testTouch(browser context.Context, t *testing.T, dir string) {
	t.Run("onboarding", func(t *testing.T) {
		p := openOnPhone(browser, t, dir, playPath)
		p.tapButtons("kill n5", "n3", "why n4?", "partition the network", "put a=1 at n4", "heal the network", "rewind")
	})

	// Tapping through a lesson must produce the same session as the keys do in a terminal.
	t.Run("lesson", func(t *testing.T) {
		const on = "continue"
		p := openOnPhone(browser, t, dir, "/empty")
		p.reduceMotion()
		p.navigate(p.eval("location.origin") + playPath + "#lesson=election")
		p.tapButtons("n4", on, "n4: it was elected first", on, "It rejects the request.", on,
			"n3, which is not a candidate yet", on)
		p.eval(`URL.createObjectURL = blob => { window.saved = blob; return ""; }; ""`)
		p.waitFor(`document.querySelector(".play-text").textContent.includes("With a real etcd")`)
		if small := p.eval(tooSmallScript); small != "" {
			t.Error("text or buttons too small:", small)
		}
		if p.eval(`document.activeElement.matches(":read-write") + ""`) != "false" {
			t.Error("the on-screen keyboard is open")
		}
		p.tapButtons("more …", "command")
		p.waitFor(`document.activeElement.localName === "input"`)
		p.press("save run.es\r")
		p.waitFor(`window.saved`)
		want := playNatively(t, "election",
			"space c space enter space a space enter space b space enter space b space enter")
		if got := p.eval(`saved.text()`); got != want {
			t.Errorf("want\n%s\ngot\n%s", want, got)
		}
	})

	// Pausing, resuming, copying a link and opening the menu all work without a keyboard.
	t.Run("free play", func(t *testing.T) {
		p := openOnPhone(browser, t, dir, playPath)
		p.eval(`navigator.clipboard.writeText = async text => window.copied = text; ""`)
		p.tapButtons("free play", "pause", "kill n5", "let it run")
		p.tapButtons("more …", "copy link", "close", "more …", "menu")
		p.waitFor(`document.querySelector(".play-title")?.textContent === "etcdscope" && copied.includes("/etcd/#es")`)
	})

	t.Run("views", func(t *testing.T) { testViewsByTouch(browser, t, dir) })
	t.Run("keys in sentences", func(t *testing.T) { testKeysInSentences(browser, t, dir) })

	// Untrusted text is also escaped where it is rendered as HTML.
	t.Run("untrusted lesson", func(t *testing.T) {
		p := openOnPhone(browser, t, dir, playPath)
		p.tapButtons("free play")
		text := strings.NewReplacer("How many may die?", strconv.Quote(hostile), "Ana asks for a seat.", hostile,
			"What does she hear?", hostile, "nothing |", hostile+" |",
		).Replace(lessons.NewLesson("dead-member", i18n.English))
		p.reduceMotion()
		p.dropFile("hostile.md", text)
		p.waitFor(`document.querySelector(".play-title")?.textContent.includes("hit=1")`)
		const escaped = `[...document.querySelectorAll(".play-title, .play-now, .play-plain, .play-main span")]
			.map(e => e.textContent.includes("<img src=x onerror=hit=1>")).join() + typeof hit`
		if got := p.eval(escaped); got != "true,true,true,true,falseundefined" {
			t.Errorf("%s\n%s", got, p.eval("document.body.innerText"))
		}
	})

	t.Run("gestures on the canvas", func(t *testing.T) { testCanvasGestures(browser, t, dir) })
}

// testCanvasGestures checks that swiping and pinching on the canvas scroll and zoom the page.
func testCanvasGestures(browser context.Context, t *testing.T, dir string) {
	p := openOnPhone(browser, t, dir, playPath)
	p.tapButtons("free play")
	p.press(kb.Escape)
	p.waitFor(`document.querySelectorAll(".play-main button").length > 5`)
	p.touch(finger(200, 300), finger(200, 250), finger(200, 150), finger(200, 100))
	p.waitFor(`scrollY > 50`)
	var pinch [][]*input.TouchPoint
	for offset := 20.; offset < 150; offset += 20 {
		pinch = append(pinch, []*input.TouchPoint{
			{X: 200 - offset, Y: 200, ID: new(0.0)}, {X: 200 + offset, Y: 200, ID: new(1.0)},
		})
	}
	p.touch(pinch...)
	p.waitFor(`visualViewport.scale > 1.5`)
}

// testKeysInSentences checks that a key mentioned in a sentence is replaced by its button's label, and can be tapped.
func testKeysInSentences(browser context.Context, t *testing.T, dir string) {
	p := openOnPhone(browser, t, dir, playPath+"#after=odd")
	p.waitFor(`document.querySelector(".play-key")?.textContent === "heal all" &&
		!document.querySelector(".play-key").click()`)
	p.waitFor(`document.querySelector(".play-text").textContent.includes("restart as followers")`)
}

// playNatively plays a lesson with the given keys and returns the saved session.
func playNatively(t *testing.T, lesson, keys string) string {
	t.Helper()
	t.Chdir(t.TempDir())
	l, ok := lessons.Find(lesson)
	dark, err := theme.Named("dark")
	if !ok || err != nil {
		t.Fatal(ok, err)
	}
	m, err := tui.New(tui.Options{Lesson: l, Theme: &dark, Lang: i18n.English})
	if err != nil {
		t.Fatal(err)
	}
	m.Resize(80, 24)
	for key := range strings.FieldsSeq(keys + " : s a v e space r u n . e s enter") {
		m.Key(key)
	}
	text, err := os.ReadFile("run.es")
	if err != nil {
		t.Fatalf("%v\n%s", err, m.Frame().Trimmed())
	}
	return string(text)
}
