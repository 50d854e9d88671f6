package browser

import (
	"context"
	"fmt"
	"strings"
	"testing"
)

// testInjection tries to inject scripts and styles through every input that reaches the page.
func testInjection(browser context.Context, t *testing.T, dir string) {
	const shown = `document.body.textContent.includes("<img src=x onerror=hit=1>")`
	checkEscaped := func(p *page) {
		p.t.Helper()
		if got := p.eval(`typeof hit + document.querySelectorAll("img[onerror]").length`); got != "undefined0" {
			p.t.Error("text was interpreted as markup:", got)
		}
	}

	t.Run("in a link", func(t *testing.T) {
		p := observe(browser, t, newHost(t, dir), playPath+"?lang="+hostile[:30]+"#demo="+hostile)
		p.waitFor(shown)
		checkEscaped(p)
	})

	t.Run("in a key and a file name", func(t *testing.T) {
		const short = "<img src=x onerror=hit=1>"
		p := openOnPhone(browser, t, dir, playPath)
		p.tapButtons("free play", "more …", "command")
		p.waitFor(`document.activeElement.localName === "input"`)
		p.press(`put "` + short + `" 1` + "\r")
		p.waitFor(shown)
		checkEscaped(p)
		p.dropFile(short+".es", "{ no session")
		p.waitFor(`document.querySelector(".play-failed") && ` + shown)
		checkEscaped(p)
	})

	// Even if text did become markup, the pages' own policy must block it without a header from the server.
	t.Run("content security policy", func(t *testing.T) {
		h := newHost(t, dir)
		for _, path := range []string{sitePath, sitePath + "zh/demo/odd.html", playPath} {
			p := observe(browser, t, h, path+"?without-header", "Content Security Policy")
			const want = "base-uri connect-src script-src script-src-attr script-src-elem style-src-attr style-src-elem"
			got := p.eval(fmt.Sprintf(violatePolicyScript, hostile))
			if got != want || strings.Contains(p.eval("typeof hit"), "number") {
				t.Errorf("%s blocks only: %s", path, got)
			}
		}
	})
}

// violatePolicyScript attempts everything that the policy must block, and lists the violated directives.
const violatePolicyScript = `new Promise(done => {
	const violated = new Set(), end = () => done([...violated].sort().join(" "));
	addEventListener("securitypolicyviolation", e => violated.add(e.effectiveDirective).size === 7 && end());
	setTimeout(end, 30000);
	const markup = %q.replaceAll("src=x", "src=data:,") + '<style>*{color:red}</style><p style="color:red">';
	document.body.append(document.createRange().createContextualFragment(markup));
	document.head.append(Object.assign(document.createElement("base"), { href: "/elsewhere/" }));
	setTimeout("hit=1");
	fetch("http://127.0.0.1:2/").catch(() => {});
})`

// dropFile drops a file with the given name and contents on the program.
func (p *page) dropFile(name, text string) {
	p.t.Helper()
	p.eval(fmt.Sprintf(`{
		const dataTransfer = new DataTransfer();
		dataTransfer.items.add(new File([%q], %q));
		document.querySelector(".play-program").dispatchEvent(new DragEvent("drop", { dataTransfer }));
	} ""`, text, name))
}
