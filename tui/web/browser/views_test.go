package browser

import (
	"context"
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// viewTexts lists each view's tab with a text that only this view draws after a write.
var viewTexts = []struct{ tab, text string }{
	{"member", "treeIndex"},
	{"sequence", "in flight"},
	{"revisions", "● put"},
	{"clients", "took effect"},
	{"cluster", "Raft log"},
}

// testViewsByTouch checks that a phone can reach every view and the inspector.
func testViewsByTouch(browser context.Context, t *testing.T, dir string) {
	p := openOnPhone(browser, t, dir, playPath)
	p.tapButtons("free play", "write a value")
	p.waitForText("OK to c1")
	p.tapButtons("pause", "more …", "inspect")
	p.waitForText("currentTerm")
	p.tapButtons("inspect")
	p.waitFor(`!screenText.includes("currentTerm")`)
	for _, v := range viewTexts {
		p.tapButtons(v.tab)
		p.waitFor(fmt.Sprintf(`document.querySelector(".play-tabs [aria-current]").textContent === %q`, v.tab))
		p.waitForText(v.text)
		if small := p.eval(tooSmallScript); small != "" {
			t.Errorf("%s: text or buttons too small: %s", v.tab, small)
		}
		if width := p.eval(`document.documentElement.scrollWidth + ""`); width != "390" {
			t.Errorf("%s: the page is %s pixels wide", v.tab, width)
		}
	}
	p.tapButtons("clients", "↑", "inspect")
	p.waitFor(`document.querySelector(".play-tools [aria-current]") &&
		document.querySelector(".play-details").textContent.includes("put by c1")`)
}

// testViewsByMouse checks that the tabs on the canvas can be clicked and that the timeline can be dragged.
func testViewsByMouse(browser context.Context, t *testing.T, dir string) {
	p := observe(browser, t, newHost(t, dir), playPath)
	must(t, chromedp.Do(p.tab, chromedp.EmulateViewport(1200, 800)))
	p.play("esc free play", kb.Escape, "write a value", "c", "OK to c1", " ", "let it run")
	for _, v := range viewTexts {
		must(t, chromedp.Do(p.tab, chromedp.MouseClickXY(p.findOnCanvas(" "+v.tab+" "))))
		p.waitForText(v.text)
	}
	x, y := p.findOnCanvas("★ term 1")
	p.mouse(input.DispatchMouseEventTypeMousePressed, x, y)
	p.waitFor(`!screenText.includes("t1 a=1")`)
	p.mouse(input.DispatchMouseEventTypeMouseMoved, 1190, y)
	p.mouse(input.DispatchMouseEventTypeMouseReleased, 1190, y)
	p.waitForText("t1 a=1")
}

// findOnCanvas returns the center of the first cell of text, which must not be preceded by wide characters in its row.
func (p *page) findOnCanvas(text string) (x, y float64) {
	p.t.Helper()
	p.waitForText(text)
	_, err := fmt.Sscan(p.eval(fmt.Sprintf(`{
		const rows = screenText.split("\n").slice(0, -1), row = rows.findIndex(r => r.includes(%[1]q));
		const box = document.querySelector(".play-program canvas").getBoundingClientRect();
		const x = box.x + (rows[row].indexOf(%[1]q) + 0.5) * box.width / rows[row].length;
		x + " " + (box.y + (row + 0.5) * box.height / rows.length);
	}`, text)), &x, &y)
	must(p.t, err)
	return x, y
}
