package browser

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// hostile is untrusted text that tries to inject a script or escape from its context.
const hostile = `</script><script>hit=1</script><img src=x onerror=hit=1>"'{{` + "`${hit=1}<img src=x onerror=hit=1>`"

// hostileCaption is how hostile reads in a caption, where backticks delimit code.
var hostileCaption = strings.ReplaceAll(hostile, "`", "")

func TestRecordingPlayer(t *testing.T) {
	browser := startBrowser(t)

	// Playback stops at the end of each chapter.
	t.Run("plays", func(t *testing.T) {
		p := openRecording(browser, t, writeRecording(t, 0))
		p.expectFrame("at first", 0, "One.", "")
		p.press(" ")
		p.expectFrame("after a chapter", 4, "Two?", "Yes"+hostile)
		p.press(".")
		p.expectFrame("one frame later", 5, "Two?", "Yes"+hostile)
		p.press(",", ",")
		p.expectFrame("two frames back", 3, "One.", "")
		p.press(kb.ArrowRight, kb.ArrowRight)
		p.expectFrame("two chapters later", 8, hostileCaption, "Yes"+hostile)
		p.press(" ")
		p.expectFrame("at the end", frameCount-1, hostileCaption, "Yes"+hostile)
		p.press(kb.ArrowLeft, kb.ArrowLeft)
		p.expectFrame("a chapter back", 4, "Two?", "Yes"+hostile)
		p.click("#chapters li")
		p.expectFrame("in the first chapter", 0, "One.", "")
		p.press(" ")
		p.expectFrame("after that chapter", 4, "Two?", "Yes"+hostile)
	})

	// Answering a question plays the next chapter and keeps the answer marked.
	t.Run("answers a question", func(t *testing.T) {
		p := openRecording(browser, t, writeRecording(t, 0))
		p.press(kb.ArrowRight)
		p.expectFrame("at the question", 4, "Two?", "Yes"+hostile)
		p.press("a")
		p.expectFrame("after the answer", 8, hostileCaption, "Yes"+hostile)
		if got := p.eval(`document.querySelector("#answers [aria-pressed=true]").textContent`); got != "Yes" {
			t.Errorf("the marked answer is %q", got)
		}
	})

	t.Run("escapes untrusted text", func(t *testing.T) {
		p := openRecording(browser, t, writeRecording(t, 0))
		const chapters = `[...document.querySelectorAll("#chapters button")].map(b => b.textContent).join("|")`
		if got, want := p.eval(chapters), "one|two|"+hostile; got != want {
			t.Errorf("want the chapters %q, got %q", want, got)
		}
		if got, want := p.eval(`document.title + " " + typeof hit`), hostile+" undefined"; got != want {
			t.Errorf("want %q, got %q", want, got)
		}
	})

	// Incremental painting must give the same image as painting the frame alone.
	t.Run("repaints completely", func(t *testing.T) {
		const image = `document.querySelector("canvas").toDataURL()`
		long := openRecording(browser, t, writeRecording(t, 0))
		short := openRecording(browser, t, writeRecording(t, frameCount-1))
		for range frameCount {
			long.press(".")
		}
		long.expectFrame("at the end", frameCount-1, hostileCaption, "Yes"+hostile)
		if long.eval(image) != short.eval(image) {
			t.Error("the last frame contains remnants of earlier frames")
		}
	})
}
