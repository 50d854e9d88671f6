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

// phone opens the program on a phone.
func phone(browser context.Context, t *testing.T, dir, path string) *page {
	t.Helper()
	h := hosted(t, dir)
	p := watch(browser, t, h, "/empty")
	err := chromedp.Do(p.tab, chromedp.EmulateViewport(390, 844, chromedp.EmulateMobile, chromedp.EmulateTouch))
	if err == nil {
		err = chromedp.Do(p.tab, chromedp.Navigate(h.URL+path))
	}
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// taps presses buttons with a thumb, each once it has been there for a while and nothing lies over it.
func (p *page) taps(buttons ...string) {
	p.t.Helper()
	for _, text := range buttons {
		p.touch(finger(p.aim(text)))
	}
}

// aim waits for such a button, and says where it is.
func (p *page) aim(text string) (x, y float64) {
	p.t.Helper()
	p.until(fmt.Sprintf(`(() => {
		const named = b => b.querySelector("span").textContent === %q && b.checkVisibility();
		const button = [...document.querySelectorAll(".play-says button")].find(named);
		if (!button) return false;
		button.scrollIntoView({ block: "nearest" });
		const { x, y, width, height } = button.getBoundingClientRect();
		window.aim = [x + width / 2, y + height / 2];
		button.since ??= Date.now();
		return height >= 44 && Date.now() - button.since > 300 && button.contains(document.elementFromPoint(...aim));
	})()`, text))
	_, err := fmt.Sscan(p.text(`aim.join(" ")`), &x, &y)
	must(p.t, err)
	return x, y
}

func finger(x, y float64) []*input.TouchPoint { return []*input.TouchPoint{{X: x, Y: y}} }

// touch lays fingers on the screen, moves them from step to step, and lifts them. That takes no time, however slow the
// machine is: else a tap would become a long press.
func (p *page) touch(steps ...[]*input.TouchPoint) {
	p.t.Helper()
	how, began := input.DispatchTouchEventTypeTouchStart, float64(time.Now().Unix())
	for i, fingers := range append(steps, []*input.TouchPoint{}) {
		if i == len(steps) {
			how = input.DispatchTouchEventTypeTouchEnd
		}
		at := input.TimeSinceEpoch(began + float64(i)*0.03)
		event := input.DispatchTouchEventParams{Type: how, TouchPoints: fingers, Timestamp: at}
		if _, err := chromedp.Call(p.tab, input.DispatchTouchEvent, event); err != nil {
			p.t.Fatal(err)
		}
		how = input.DispatchTouchEventTypeTouchMove
	}
}

// tooSmall lists texts below 16 pixels, and buttons below 44.
const tooSmall = `[...document.querySelectorAll(".play-says *")].filter(e => e.checkVisibility())
	.filter(e => parseFloat(getComputedStyle(e).fontSize) < 16 ||
		e.localName === "button" && Math.min(e.offsetWidth, e.offsetHeight) < 44)
	.map(e => e.textContent).join()`

// byTaps is what a phone does.
func byTaps(browser context.Context, t *testing.T, dir string) {
	t.Run("the first minute", func(t *testing.T) {
		p := phone(browser, t, dir, alone)
		p.taps("kill n5", "n3", "why n4?", "partition the network", "put a=1 at n4", "heal the network", "rewind")
	})

	// A lesson by taps is the run that the keys of a terminal lead to.
	t.Run("a lesson", func(t *testing.T) {
		const on = "continue"
		p := phone(browser, t, dir, "/empty")
		p.withoutFilms()
		p.goes(p.text("location.origin") + alone + "#lesson=election")
		p.taps("n4", on, "n4: it led first", on, "no", on, "n3, though it never asked", on)
		p.text(`URL.createObjectURL = blob => { window.saved = blob; return ""; }; ""`)
		p.until(`document.querySelector(".play-text").textContent.includes("With a real etcd")`)
		if small := p.text(tooSmall); small != "" {
			t.Error("too small for eyes or thumbs:", small)
		}
		if p.text(`document.activeElement.matches(":read-write") + ""`) != "false" {
			t.Error("the keyboard of the phone is open")
		}
		p.taps("more …", "command")
		p.until(`document.activeElement.localName === "input"`)
		p.press("save run.es\r")
		p.until(`window.saved`)
		want := saved(t, "election", "space c space enter space a space enter space b space enter space b space enter")
		if got := p.text(`saved.text()`); got != want {
			t.Errorf("want\n%s\ngot\n%s", want, got)
		}
	})

	// Nobody has a key for anything: what was paused goes on, the menu opens at the first tap, a link is copied.
	t.Run("free play", func(t *testing.T) {
		p := phone(browser, t, dir, alone)
		p.text(`navigator.clipboard.writeText = async text => window.copied = text; ""`)
		p.taps("free play", "pause", "kill n5", "let it run", "more …", "copy link", "close", "more …", "menu")
		p.until(`document.querySelector(".play-title")?.textContent === "etcdscope" && copied.includes("/etcd/#es")`)
	})

	t.Run("keys in sentences", func(t *testing.T) { keysInSentences(browser, t, dir) })

	// What strangers write is text, also where it is no picture.
	t.Run("a lesson of a stranger", func(t *testing.T) {
		p := phone(browser, t, dir, alone)
		p.taps("free play")
		text := strings.NewReplacer("How many may die?", strconv.Quote(hostile), "Ana asks for a seat.", hostile,
			"What does she hear?", hostile, "nothing |", hostile+" |").Replace(lessons.NewLesson("dead-member", i18n.English))
		p.withoutFilms()
		p.drops("hostile.md", text)
		p.until(`document.querySelector(".play-title")?.textContent.includes("hit=1")`)
		const said = `[...document.querySelectorAll(".play-title, .play-now, .play-plain, .play-main span")]
			.map(e => e.textContent.includes("<img src=x onerror=hit=1>")).join() + typeof hit`
		if got := p.text(said); got != "true,true,true,true,falseundefined" {
			t.Errorf("%s\n%s", got, p.text("document.body.innerText"))
		}
	})

	t.Run("fingers on the picture", func(t *testing.T) { onPicture(browser, t, dir) })
}

// onPicture: fingers there scroll and zoom the page.
func onPicture(browser context.Context, t *testing.T, dir string) {
	p := phone(browser, t, dir, alone)
	p.taps("free play")
	p.press(kb.Escape)
	p.until(`document.querySelectorAll(".play-main button").length > 5`)
	p.touch(finger(200, 300), finger(200, 250), finger(200, 150), finger(200, 100))
	p.until(`scrollY > 50`)
	var pinch [][]*input.TouchPoint
	for apart := 20.; apart < 150; apart += 20 {
		pinch = append(pinch, []*input.TouchPoint{
			{X: 200 - apart, Y: 200, ID: new(0.0)}, {X: 200 + apart, Y: 200, ID: new(1.0)},
		})
	}
	p.touch(pinch...)
	p.until(`visualViewport.scale > 1.5`)
}

// keysInSentences: a sentence that names a key names its button instead, and can be tapped there.
func keysInSentences(browser context.Context, t *testing.T, dir string) {
	p := phone(browser, t, dir, alone+"#after=odd")
	p.until(`document.querySelector(".play-key")?.textContent === "heal all" &&
		!document.querySelector(".play-key").click()`)
	p.until(`document.querySelector(".play-text").textContent.includes("come back")`)
}

// saved is the session of a lesson that is played by keys.
func saved(t *testing.T, lesson, keys string) string {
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
