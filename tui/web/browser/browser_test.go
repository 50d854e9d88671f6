package browser

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/record"
)

// testTimeout bounds a long test. It is generous because CI machines are often overloaded.
const testTimeout = 10 * time.Minute

// startBrowser starts Chromium, which runs until the test ends.
func startBrowser(t *testing.T) context.Context {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 2*testTimeout+*soakDuration)
	t.Cleanup(cancel)
	// The sandbox is unavailable to root, and only our own pages are loaded.
	options := append(chromedp.DefaultExecAllocatorOptions[:], chromedp.NoSandbox)
	allocator, cancel := chromedp.NewExecAllocator(ctx, options...)
	t.Cleanup(cancel)
	browser, cancel := chromedp.NewContext(allocator)
	t.Cleanup(cancel)
	if err := chromedp.Do(browser); err != nil {
		t.Fatal(err)
	}
	return browser
}

// frameCount is the number of frames in a test recording. The first lasts an hour, like a pause for reading, and the
// others last 50 ms each. Every fourth frame begins a chapter.
const frameCount = 12

func frameTime(n int) time.Duration {
	if n == 0 {
		return 0
	}
	return time.Hour + time.Duration(n)*50*time.Millisecond
}

// writeRecording writes an HTML recording and returns its path. Frames before first are copies of that frame. The
// brightness of the first cell encodes the frame number.
func writeRecording(t *testing.T, first int) (path string) {
	t.Helper()
	path = filepath.Join(t.TempDir(), fmt.Sprintf("recording%d.html", first))
	file, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	w := record.NewHTML(file, record.Options{Scheme: record.Dark, Title: hostile, Lang: i18n.English})
	f := frame.New(30, 4)
	captions := [...]record.Caption{
		{Name: "one", Text: i18n.String{i18n.English: "One.", i18n.Chinese: "一。"}},
		{
			Name: "two", Text: i18n.String{i18n.English: "Two?", i18n.Chinese: "二？"},
			Answers: []i18n.String{{"Yes", "是"}, {hostile, hostile}},
		},
		{Name: hostile, Text: i18n.String{i18n.English: hostile, i18n.Chinese: hostile}},
	}
	for n := range frameCount {
		drawFrame(f, max(n, first))
		err = w.Show(frameTime(n), f)
		if n%4 == 0 && err == nil {
			err = w.Mark(frameTime(n), captions[n/4])
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := w.End(frameTime(frameCount)); err != nil {
		t.Fatal(err)
	}
	if err := file.Close(); err != nil {
		t.Fatal(err)
	}
	return path
}

// drawFrame draws frame n, which contains every kind of glyph at a position that depends on n.
func drawFrame(f *frame.Frame, n int) {
	f.Reset(f.Size())
	f.Clear(frame.Rect{W: 1, H: 1}, frame.Style{BG: frame.RGB(uint32(n) * 0x101010)})
	style := frame.Style{FG: frame.Index(uint8(9 + n%6)), Attrs: frame.Attr(1 << (n % 6))}
	f.Text(n, n%3+1, style, "jÅ@▼● 中文 █▞─┼░⣿★ <b>")
}

// page is a browser tab.
type page struct {
	t   *testing.T
	tab context.Context
}

// openRecording opens a recording. The test fails if it loads any other file.
func openRecording(browser context.Context, t *testing.T, path string) *page {
	t.Helper()
	return visit(browser, t, "file://"+path, "file://"+path)
}

// visit opens address in a new tab. The test fails if the page requests a URL without the prefix home, throws an
// exception, or logs an error that contains none of the expected strings.
func visit(browser context.Context, t *testing.T, address, home string, expected ...string) *page {
	t.Helper()
	tab, cancel := chromedp.NewContext(browser)
	t.Cleanup(cancel)
	err := chromedp.Listen(tab, func(event any) {
		switch e := event.(type) {
		case *network.EventRequestWillBeSent:
			if url := e.Request.URL; !strings.HasPrefix(url, home) && !strings.HasPrefix(url, "data:") {
				t.Errorf("unexpected request for %s", e.Request.URL)
			}
		case *runtime.EventExceptionThrown:
			t.Errorf("uncaught exception: %v", e.ExceptionDetails)
		case *log.EventEntryAdded:
			matches := func(text string) bool { return strings.Contains(e.Entry.Text, text) }
			if e.Entry.Level == log.EntryLevelError && !slices.ContainsFunc(expected, matches) {
				t.Errorf("browser logged an error: %s", e.Entry.Text)
			}
		}
	})
	if err == nil {
		err = chromedp.Do(tab, chromedp.Navigate(address))
	}
	if err != nil {
		t.Fatal(err)
	}
	return &page{t, tab}
}

func (p *page) press(keys ...string) {
	p.t.Helper()
	for _, key := range keys {
		if err := chromedp.Do(p.tab, chromedp.KeyEvent(key)); err != nil {
			p.t.Fatal(err)
		}
	}
}

func (p *page) click(on string) {
	p.t.Helper()
	if err := chromedp.Do(p.tab, chromedp.Click(chromedp.CSS(on))); err != nil {
		p.t.Fatal(err)
	}
}

// eval evaluates a JavaScript expression that yields a string or a promise of one.
func (p *page) eval(expression string) string {
	p.t.Helper()
	out, err := chromedp.Run(p.tab, chromedp.Evaluate[string](expression, chromedp.EvalAwaitPromise))
	if err != nil {
		p.t.Fatal(err)
	}
	return out
}

// expectFrame waits until playback stops, then checks the frame number, the caption and the offered answers.
func (p *page) expectFrame(when string, number int, caption, answers string) {
	p.t.Helper()
	const seen = `new Promise(done => {
		const look = () => {
			if (document.getElementById("play").textContent === "Pause") return requestAnimationFrame(look);
			const light = document.querySelector("canvas").getContext("2d").getImageData(1, 1, 1, 1).data[0];
			done([light / 16, ...[...document.querySelectorAll("#captions p")].map(p => p.textContent)].join("|"));
		};
		look();
	})`
	if got, want := p.eval(seen), fmt.Sprintf("%d|%s|%s", number, caption, answers); got != want {
		p.t.Errorf("%s: want %q, got %q", when, want, got)
	}
}
