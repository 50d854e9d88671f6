package browser

import (
	"context"
	"flag"
	"fmt"
	"os"
	"regexp"
	"strconv"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/systeminfo"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// figures prints what the program costs in a browser. It only fails for memory and for a ratio: how long something
// takes depends on what else the machine does.
func figures(t *testing.T, dir string) {
	browser := start(t)
	p := watch(browser, t, hosted(t, dir), "/empty")
	if err := chromedp.Do(p.tab, chromedp.EmulateViewport(1200, 800)); err != nil { // 120 by 40 cells
		t.Fatal(err)
	}
	before, began := work(browser, t), time.Now()
	must(t, chromedp.Do(p.tab, chromedp.Navigate(p.text("location.origin")+alone)))
	p.sees("kill n5")
	took := time.Since(began).Seconds()
	t.Logf("a living picture after %.1f s, with %.1f s of a processor", took, work(browser, t)-before)

	p.keptOffline()
	running := p.share(browser)
	p.plays("esc free play", kb.Escape, "kill n5", " ")
	p.text(`new Promise(done => setTimeout(done, 1000, ""))`) // until nothing moves
	paused := p.share(browser)
	t.Logf("running it takes %.2f of a processor, paused %.3f", running, paused)
	if paused > running/5 {
		t.Error("it does not rest")
	}

	p.text(`window.answers = []; ""`)
	for n := range 20 {
		p.press([...]string{"?", kb.Escape}[n%2]) // help comes and goes: every key has a picture of its own
		p.text(fmt.Sprintf(`new Promise(done => {
			const look = () => answers.length > %d ? done("") : setTimeout(look, 1);
			look();
		})`, n))
	}
	t.Log("milliseconds until a key is answered: " + p.text(`answers.map(Math.round).sort((a, b) => a - b).join(" ")`))
	t.Log("the longest block of the page, in milliseconds (0: below 50): " + p.text(`Math.max(0, ...blocks) + ""`))
	p.press(" ")
	for end := time.Now().Add(*lasting); time.Now().Before(end); {
		p.press("c", "x")
		p.share(browser)
		p.press("0", "c")
		p.share(browser)
	}
	page, all := memory(browser, t)
	t.Logf("after %.0f s the page has %.0f MB of memory, with those of the browser itself %.0f",
		time.Since(began).Seconds(), page, all)
	if page > 350 {
		t.Error("it shall take at most 350")
	}
}

var lasting = flag.Duration("lasting", 0, "how long the figures play on before they look at the memory, such as 10m")

// work is how many seconds processors have spent on the browser.
func work(browser context.Context, t *testing.T) (sum float64) {
	t.Helper()
	for _, p := range processes(browser, t) {
		sum += p.CPUTime
	}
	return sum
}

func processes(browser context.Context, t *testing.T) []*systeminfo.ProcessInfo {
	t.Helper()
	all, err := chromedp.CallBrowser(browser, systeminfo.GetProcessInfo, cdp.Empty{})
	if err != nil {
		t.Fatal(err)
	}
	return all.ProcessInfo
}

// share is how much of a processor the browser takes now.
func (p *page) share(browser context.Context) float64 {
	p.t.Helper()
	before, began := work(browser, p.t), time.Now()
	p.text(`new Promise(done => setTimeout(done, 5000, ""))`)
	return (work(browser, p.t) - before) / time.Since(began).Seconds()
}

var proportional = regexp.MustCompile(`(?m)^Pss: +(\d+) kB`)

// memory is what the largest page takes with its worker, and all of them, in megabytes, where the system says it.
func memory(browser context.Context, t *testing.T) (largest, sum float64) {
	t.Helper()
	for _, p := range processes(browser, t) {
		if p.Type != "renderer" {
			continue
		}
		text, err := os.ReadFile(fmt.Sprintf("/proc/%d/smaps_rollup", p.ID))
		if err != nil {
			t.Log(err)
			continue
		}
		for _, m := range proportional.FindAllSubmatch(text, -1) {
			kB, err := strconv.ParseFloat(string(m[1]), 64)
			if err != nil {
				t.Fatal(err)
			}
			largest, sum = max(largest, kB/1000), sum+kB/1000
		}
	}
	return largest, sum
}
