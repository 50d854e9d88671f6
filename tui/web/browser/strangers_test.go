package browser

import (
	"context"
	"fmt"
	"strings"
	"testing"
)

// strangers tries to get something run or styled, by every way that a text has into a page.
func strangers(browser context.Context, t *testing.T, dir string) {
	const shown = `document.body.textContent.includes("<img src=x onerror=hit=1>")`
	harmless := func(p *page) {
		p.t.Helper()
		if got := p.text(`typeof hit + document.querySelectorAll("img[onerror]").length`); got != "undefined0" {
			p.t.Error("the text has become markup:", got)
		}
	}

	t.Run("in a link", func(t *testing.T) {
		p := watch(browser, t, hosted(t, dir), alone+"?lang="+hostile[:30]+"#demo="+hostile)
		p.until(shown)
		harmless(p)
	})

	t.Run("in a key, and in the name of a file", func(t *testing.T) {
		const short = "<img src=x onerror=hit=1>"
		p := phone(browser, t, dir, alone)
		p.taps("free play", "more …", "command")
		p.until(`document.activeElement.localName === "input"`)
		p.press(`put "` + short + `" 1` + "\r")
		p.until(shown)
		harmless(p)
		p.drops(short+".es", "{ no session")
		p.until(`document.querySelector(".play-failed") && ` + shown)
		harmless(p)
	})

	// Should one ever become markup, the pages forbid what it wants, with no help from their host.
	t.Run("past the policy", func(t *testing.T) {
		h := hosted(t, dir)
		for _, path := range []string{home, home + "zh/demo/odd.html", alone} {
			p := watch(browser, t, h, path+"?without-header", "Content Security Policy")
			if got := p.text(fmt.Sprintf(breaches, hostile)); got != "base-uri connect-src script-src script-src-attr "+
				"script-src-elem style-src-attr style-src-elem" || strings.Contains(p.text("typeof hit"), "number") {
				t.Errorf("%s forbids only: %s", path, got)
			}
		}
	})
}

// breaches does what a policy must forbid, and lists the rules that have struck.
const breaches = `new Promise(done => {
	const struck = new Set(), end = () => done([...struck].sort().join(" "));
	addEventListener("securitypolicyviolation", e => struck.add(e.effectiveDirective).size === 7 && end());
	setTimeout(end, 30000);
	const markup = %q.replaceAll("src=x", "src=data:,") + '<style>*{color:red}</style><p style="color:red">';
	document.body.append(document.createRange().createContextualFragment(markup));
	document.head.append(Object.assign(document.createElement("base"), { href: "/elsewhere/" }));
	setTimeout("hit=1");
	fetch("http://127.0.0.1:2/").catch(() => {});
})`

// drops lets a file fall on the program.
func (p *page) drops(name, text string) {
	p.t.Helper()
	p.text(fmt.Sprintf(`{
		const dataTransfer = new DataTransfer();
		dataTransfer.items.add(new File([%q], %q));
		document.querySelector(".play-program").dispatchEvent(new DragEvent("drop", { dataTransfer }));
	} ""`, text, name))
}
