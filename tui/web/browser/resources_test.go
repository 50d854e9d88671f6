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

// testResourceUsage logs the program's load time, CPU use, key latency and memory. It checks only the memory and the
// ratio of paused to running CPU use, because timings depend on the machine's load.
func testResourceUsage(t *testing.T, dir string) {
	browser := startBrowser(t)
	p := observe(browser, t, newHost(t, dir), "/empty")
	if err := chromedp.Do(p.tab, chromedp.EmulateViewport(1200, 800)); err != nil { // 120 by 40 cells
		t.Fatal(err)
	}
	before, startTime := cpuSeconds(browser, t), time.Now()
	must(t, chromedp.Do(p.tab, chromedp.Navigate(p.eval("location.origin")+playPath)))
	p.waitForText("kill n5")
	took := time.Since(startTime).Seconds()
	t.Logf("first frame after %.1f s, using %.1f s of CPU", took, cpuSeconds(browser, t)-before)

	p.waitForOfflineCache()
	running := p.cpuUsage(browser)
	p.play("esc free play", kb.Escape, "kill n5", " ")
	p.eval(`new Promise(done => setTimeout(done, 1000, ""))`) // wait for animations to end
	paused := p.cpuUsage(browser)
	t.Logf("CPU use: %.2f cores running, %.3f paused", running, paused)
	if paused > running/5 {
		t.Error("paused CPU use exceeds a fifth of running CPU use")
	}

	p.eval(`window.latencies = []; ""`)
	for n := range 20 {
		p.press([...]string{"?", kb.Escape}[n%2]) // toggling the help makes every key produce a frame
		p.eval(fmt.Sprintf(`new Promise(done => {
			const look = () => latencies.length > %d ? done("") : setTimeout(look, 1);
			look();
		})`, n))
	}
	t.Log("key latencies in ms: " + p.eval(`latencies.map(Math.round).sort((a, b) => a - b).join(" ")`))
	t.Log("longest main-thread task in ms (0 if below 50): " + p.eval(`Math.max(0, ...longTasks) + ""`))
	p.press(" ")
	for end := time.Now().Add(*soakDuration); time.Now().Before(end); {
		p.press("c", "x")
		p.cpuUsage(browser)
		p.press("0", "c")
		p.cpuUsage(browser)
	}
	page, all := rendererMemory(browser, t)
	t.Logf("memory after %.0f s: %.0f MB for the page, %.0f MB for all renderers",
		time.Since(startTime).Seconds(), page, all)
	if page > 350 {
		t.Error("the page uses more than 350 MB")
	}
}

var soakDuration = flag.Duration("soak", 0, "how long to keep playing before measuring memory, such as 10m")

// cpuSeconds returns the total CPU time of the browser's processes.
func cpuSeconds(browser context.Context, t *testing.T) (sum float64) {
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

// cpuUsage returns the number of cores that the browser uses over the next five seconds.
func (p *page) cpuUsage(browser context.Context) float64 {
	p.t.Helper()
	before, startTime := cpuSeconds(browser, p.t), time.Now()
	p.eval(`new Promise(done => setTimeout(done, 5000, ""))`)
	return (cpuSeconds(browser, p.t) - before) / time.Since(startTime).Seconds()
}

var pssPattern = regexp.MustCompile(`(?m)^Pss: +(\d+) kB`)

// rendererMemory returns the proportional set size, in MB, of the largest renderer process and of all of them. Both are
// 0 on systems without /proc.
func rendererMemory(browser context.Context, t *testing.T) (largest, sum float64) {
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
		for _, m := range pssPattern.FindAllSubmatch(text, -1) {
			kB, err := strconv.ParseFloat(string(m[1]), 64)
			if err != nil {
				t.Fatal(err)
			}
			largest, sum = max(largest, kB/1000), sum+kB/1000
		}
	}
	return largest, sum
}
