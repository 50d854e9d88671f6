package browser

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// hostile is what a stranger may call things, to have it run or to break out of its place.
const hostile = `</script><script>hit=1</script><img src=x onerror=hit=1>"'{{` + "`${hit=1}<img src=x onerror=hit=1>`"

// captioned is how it reads as a caption, where backticks only mark code.
var captioned = strings.ReplaceAll(hostile, "`", "")

func TestPage(t *testing.T) {
	browser := start(t)

	// People watch a chapter at a time, from the keyboard.
	t.Run("plays", func(t *testing.T) {
		p := open(browser, t, film(t, 0))
		p.wants("at first", 0, "One.", "")
		p.press(" ")
		p.wants("after a chapter", 4, "Two?", "Yes"+hostile)
		p.press(".")
		p.wants("a picture later", 5, "Two?", "Yes"+hostile)
		p.press(",", ",")
		p.wants("two pictures back", 3, "One.", "")
		p.press(kb.ArrowRight, kb.ArrowRight)
		p.wants("two chapters later", 8, captioned, "Yes"+hostile)
		p.press(" ")
		p.wants("at the end", pictures-1, captioned, "Yes"+hostile)
		p.press(kb.ArrowLeft, kb.ArrowLeft)
		p.wants("a chapter back", 4, "Two?", "Yes"+hostile)
		p.click("#chapters li")
		p.wants("in the first chapter", 0, "One.", "")
		p.press(" ")
		p.wants("after that chapter", 4, "Two?", "Yes"+hostile)
	})

	// After a bet the page shows what happens, and the bet beside it.
	t.Run("takes a bet", func(t *testing.T) {
		p := open(browser, t, film(t, 0))
		p.press(kb.ArrowRight)
		p.wants("at the question", 4, "Two?", "Yes"+hostile)
		p.press("a")
		p.wants("after the answer", 8, captioned, "Yes"+hostile)
		if got := p.text(`document.querySelector("#answers [aria-pressed=true]").textContent`); got != "Yes" {
			t.Errorf("the bet is %q", got)
		}
	})

	t.Run("runs nothing that a stranger wrote", func(t *testing.T) {
		p := open(browser, t, film(t, 0))
		const chapters = `[...document.querySelectorAll("#chapters button")].map(b => b.textContent).join("|")`
		if got, want := p.text(chapters), "one|two|"+hostile; got != want {
			t.Errorf("want the chapters %q, got %q", want, got)
		}
		if got, want := p.text(`document.title + " " + typeof hit`), hostile+" undefined"; got != want {
			t.Errorf("want %q, got %q", want, got)
		}
	})

	// Whatever stood there before, a picture looks as if it were the only one.
	t.Run("leaves no traces of old pictures", func(t *testing.T) {
		const image = `document.querySelector("canvas").toDataURL()`
		long, short := open(browser, t, film(t, 0)), open(browser, t, film(t, pictures-1))
		for range pictures {
			long.press(".")
		}
		long.wants("at the end", pictures-1, captioned, "Yes"+hostile)
		if long.text(image) != short.text(image) {
			t.Error("the last picture has traces of others")
		}
	})
}
