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

// patience is how long a long test may take: machines of a CI are busy.
const patience = 10 * time.Minute

// start runs a browser until the test ends.
func start(t *testing.T) context.Context {
	t.Helper()
	limited, cancel := context.WithTimeout(t.Context(), 2*patience+*lasting)
	t.Cleanup(cancel)
	options := append(chromedp.DefaultExecAllocatorOptions[:], chromedp.NoSandbox) // root has none, and the page is ours
	own, cancel := chromedp.NewExecAllocator(limited, options...)
	t.Cleanup(cancel)
	browser, cancel := chromedp.NewContext(own)
	t.Cleanup(cancel)
	if err := chromedp.Do(browser); err != nil {
		t.Fatal(err)
	}
	return browser
}

// pictures is how many a film has. The first stands for an hour, since people read; the others come every 50 ms. Every
// fourth begins a chapter.
const pictures = 12

func begin(n int) time.Duration {
	if n == 0 {
		return 0
	}
	return time.Hour + time.Duration(n)*50*time.Millisecond
}

// film writes a recording; its pictures before the first one look like that. The brightness of the first cell is the
// number of a picture.
func film(t *testing.T, first int) (path string) {
	t.Helper()
	path = filepath.Join(t.TempDir(), fmt.Sprintf("film%d.html", first))
	file, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	w, f := record.NewHTML(file, record.Options{Scheme: record.Dark, Title: hostile, Lang: i18n.English}), frame.New(30, 4)
	marks := [...]record.Caption{
		{Name: "one", Text: i18n.String{i18n.English: "One.", i18n.Chinese: "一。"}},
		{Name: "two", Text: i18n.String{i18n.English: "Two?", i18n.Chinese: "二？"}, Answers: []i18n.String{{"Yes", "是"}, {hostile, hostile}}},
		{Name: hostile, Text: i18n.String{i18n.English: hostile, i18n.Chinese: hostile}},
	}
	for n := range pictures {
		draw(f, max(n, first))
		err = w.Show(begin(n), f)
		if n%4 == 0 && err == nil {
			err = w.Mark(begin(n), marks[n/4])
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := w.End(begin(pictures)); err != nil {
		t.Fatal(err)
	}
	if err := file.Close(); err != nil {
		t.Fatal(err)
	}
	return path
}

// draw draws a picture with every kind of sign, at another place each time.
func draw(f *frame.Frame, n int) {
	f.Reset(f.Size())
	f.Clear(frame.Rect{W: 1, H: 1}, frame.Style{BG: frame.RGB(uint32(n) * 0x101010)})
	look := frame.Style{FG: frame.Index(uint8(9 + n%6)), Attrs: frame.Attr(1 << (n % 6))}
	f.Text(n, n%3+1, look, "jÅ@▼● 中文 █▞─┼░⣿★ <b>")
}

// page is an opened recording.
type page struct {
	t   *testing.T
	tab context.Context
}

// open opens a recording, which needs nothing but itself.
func open(browser context.Context, t *testing.T, path string) *page {
	t.Helper()
	return visit(browser, t, "file://"+path, "file://"+path)
}

// visit opens an address. Should the page ask for anything that does not begin with home, or complain of anything
// that is not expected, the test fails.
func visit(browser context.Context, t *testing.T, address, home string, expected ...string) *page {
	t.Helper()
	tab, cancel := chromedp.NewContext(browser)
	t.Cleanup(cancel)
	err := chromedp.Listen(tab, func(event any) {
		switch e := event.(type) {
		case *network.EventRequestWillBeSent:
			if url := e.Request.URL; !strings.HasPrefix(url, home) && !strings.HasPrefix(url, "data:") {
				t.Errorf("the page asks for %s", e.Request.URL)
			}
		case *runtime.EventExceptionThrown:
			t.Errorf("the page fails: %v", e.ExceptionDetails)
		case *log.EventEntryAdded:
			known := slices.ContainsFunc(expected, func(text string) bool { return strings.Contains(e.Entry.Text, text) })
			if e.Entry.Level == log.EntryLevelError && !known {
				t.Errorf("the browser complains: %s", e.Entry.Text)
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

// text is what an expression says, or promises to say.
func (p *page) text(expression string) string {
	p.t.Helper()
	out, err := chromedp.Run(p.tab, chromedp.Evaluate[string](expression, chromedp.EvalAwaitPromise))
	if err != nil {
		p.t.Fatal(err)
	}
	return out
}

// wants holds the page to a picture, its caption and the answers to choose from, once it stands still.
func (p *page) wants(when string, picture int, says, answers string) {
	p.t.Helper()
	const seen = `new Promise(done => {
		const look = () => {
			if (document.getElementById("play").textContent === "Pause") return requestAnimationFrame(look);
			const light = document.querySelector("canvas").getContext("2d").getImageData(1, 1, 1, 1).data[0];
			done([light / 16, ...[...document.querySelectorAll("#captions p")].map(p => p.textContent)].join("|"));
		};
		look();
	})`
	if got, want := p.text(seen), fmt.Sprintf("%d|%s|%s", picture, says, answers); got != want {
		p.t.Errorf("%s: want %q, got %q", when, want, got)
	}
}
