//go:build linux || darwin

package e2e_test

import (
	"encoding/base64"
	"regexp"
	"strings"
	"testing"
)

var clipboard = regexp.MustCompile(`\x1b\]52;c;([A-Za-z0-9+/=]+)`)

// copiedBy starts the program, presses y, and returns the text sent to the clipboard with OSC 52.
func copiedBy(t *testing.T, env []string, args ...string) string {
	t.Helper()
	s := start(t, 80, 24, env, program, args...)
	s.expect("? help")
	s.send("y")
	s.until("the clipboard", func(string) bool { return clipboard.MatchString(s.output()) })
	s.send("\x03")
	s.wait()
	text, err := base64.StdEncoding.DecodeString(clipboard.FindStringSubmatch(s.output())[1])
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// TestLinks checks that y copies a link once a site URL is known, and that the URL is saved only if it came from
// --site-url.
func TestLinks(t *testing.T) {
	t.Parallel()
	env := environment(t)
	code, ok := strings.CutPrefix(copiedBy(t, env, "play"), "etcdscope open ")
	if !ok {
		t.Fatalf("without an address y copies %s", code)
	}
	const mine, foreign = "https://example.org/etcd/#", "https://example.net/#"
	for _, c := range [][]string{
		{foreign, foreign + code},
		{"etcdscope open ", code},
		{mine, code, "--site-url", "https://example.org/etcd"},
		{mine, foreign + code},
		{"etcdscope open ", code, "--site-url", "none"},
	} {
		want := c[0] + code
		if strings.HasPrefix(want, "https:") { // a link escapes underscores for Markdown, and names the view
			want = strings.ReplaceAll(want, "_", "%5F") + "/cluster"
		}
		if got := copiedBy(t, env, append([]string{"open"}, c[1:]...)...); got != want {
			t.Errorf("after open %v, y copies %s", c[1:], got)
		}
	}
}
