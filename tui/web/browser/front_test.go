package browser

import (
	"context"
	"testing"

	"github.com/chromedp/chromedp"
)

// seekScript drags the front page's timeline to the scene with two leaders.
const seekScript = `{ const time = document.getElementById("time"); time.value = 10; time.oninput(); "" }`

// TestFrontPage checks that the recording plays by itself, follows its controls and describes the members.
func TestFrontPage(t *testing.T) {
	address := serveSite(t)
	p := visit(startBrowser(t), t, address+"/", address)
	p.waitFor(`document.querySelector("#messages .vote")`)
	p.click("#pause")
	p.eval(seekScript)
	const leaders = `[...document.querySelectorAll("#members .leader")].map(m => m.ariaLabel).join("; ")`
	if got, want := p.eval(leaders), "n1, leader, term 2. Kill it; n5, leader, term 1. Kill it"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	const engine = `performance.getEntriesByType("resource").map(r => r.name).filter(n => n.includes("/play/")).join()`
	if got := p.eval(engine); got != "" {
		t.Errorf("loaded before the first touch: %s", got)
	}
}

// testTakeOver checks that a click on a member continues the recording in the engine and kills that member.
func testTakeOver(browser context.Context, t *testing.T, dir string) {
	p := observe(browser, t, newHost(t, dir), sitePath)
	p.waitFor(`document.querySelector("#story.ready")`)
	p.click("#pause")
	p.eval(seekScript)
	p.click("#members > g:nth-child(4) .name")
	p.waitFor(`document.querySelector(".play-members")?.textContent.includes("n4: down, term 1, last index 3")`)
	p.waitFor(`document.getElementById("story").hidden`)
}

// testProgress answers a lesson's first question by clicking a member, finishes the lesson, and checks that the course
// page counts it.
func testProgress(browser context.Context, t *testing.T, dir string) {
	h := newHost(t, dir)
	p := observeReducedMotion(browser, t, h, playPath+"#lesson=election")
	p.waitForText("Which member becomes")
	must(t, chromedp.Do(p.tab, chromedp.MouseClickXY(p.findOnCanvas("n4  term"))))
	p.play("■□□□", "\r", "Who leads", "b", "■■□□", "\r", "How does n3", "b", "■■■□", "\r", "Who leads", "b", "■■■■", "\r",
		"With a real etcd")
	p.navigate(h.URL + sitePath + "lessons.html")
	p.waitFor(`document.getElementById("progress")?.textContent.startsWith("1 of") &&
		document.querySelector("[data-state=done]").dataset.lesson === "election"`)
}
