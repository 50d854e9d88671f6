package browser

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"testing"
)

var otherBrowser = flag.String("firefox", "", "the program of Firefox, to try that, too")

// inFirefox is a page that tries the program by itself, and posts what it has seen: nothing here can steer Firefox.
const inFirefox = `import { play } from "./play.js";
const until = holds => new Promise(function look(done) { holds() ? done() : setTimeout(look, 20, done); });
const report = text => fetch("/report", { method: "POST", body: text });
addEventListener("error", ({ message }) => report(message));
try {
	await play(document.querySelector("main"), { lang: "en" });
	const canvas = document.querySelector("canvas"), pen = canvas.getContext("2d");
	const gold = (red, at, all) => at %% 4 === 0 && red > 240 && all[at + 2] < 120;
	await until(() => seen.includes("kill n5") && pen.getImageData(0, 0, canvas.width, canvas.height).data.some(gold));
	document.querySelector(".play-keys").dispatchEvent(new KeyboardEvent("keydown", { key: "x", bubbles: true }));
	await until(() => seen.includes("Who takes over?"));
	report(await %s);
} catch (error) {
	report(error.message);
}`

// firefox shows that another browser paints the leader, hears a key, and comes to the same events.
func firefox(t *testing.T, dir, program string) {
	args, files, want := determinism(t)
	how, err := json.Marshal([]any{args, files})
	must(t, err)
	h, reports := hosted(t, dir), make(chan string, 10)
	h.text(alone+"try.js", "text/javascript", fmt.Sprintf(inFirefox, fmt.Sprintf(inWorker, how)))
	h.text(alone+"seen.js", "text/javascript", readAlong)
	h.text(alone+"try.html", "text/html", `<!doctype html><meta charset="utf-8"><body class="play-alone"><main></main>
		<script src="seen.js"></script><script type="module" src="try.js"></script>`)
	h.mux.HandleFunc("/report", func(_ http.ResponseWriter, r *http.Request) {
		text, err := io.ReadAll(r.Body)
		if err != nil {
			t.Error(err)
		}
		reports <- string(text)
	})
	stop := startFirefox(t, program, h.URL+alone+"try.html")
	limited, cancel := context.WithTimeout(t.Context(), patience/2)
	defer cancel()
	select {
	case got := <-reports:
		if !strings.HasSuffix(got, want) {
			t.Errorf("want\n%s\ngot\n%s", want, got)
		}
		stop()
	case <-limited.Done():
		t.Errorf("Firefox has not come through:\n%s", stop())
	}
}

// loopbackOnly keeps Firefox from asking other hosts: all but loopback goes to a proxy that is not there.
const loopbackOnly = `user_pref("network.proxy.type", 1);
user_pref("network.proxy.socks", "127.0.0.1");
user_pref("network.proxy.socks_port", 1);
user_pref("network.proxy.socks5_remote_dns", true);
user_pref("network.proxy.allow_bypass", false);
user_pref("network.proxy.failover_direct", false);
user_pref("network.captive-portal-service.enabled", false);
user_pref("network.connectivity-service.enabled", false);
user_pref("datareporting.policy.dataSubmissionEnabled", false);
`

// startFirefox opens an address. stop ends the browser, and returns what it has printed.
func startFirefox(t *testing.T, program, address string) (stop func() string) {
	t.Helper()
	profile := t.TempDir()
	must(t, os.WriteFile(profile+"/user.js", []byte(loopbackOnly), 0o600))
	var printed strings.Builder
	c := exec.Command(program, "--headless", "--no-remote", "--profile", profile, address)
	c.Env, c.Stdout, c.Stderr = append(os.Environ(), "HOME="+profile, "TMPDIR="+profile), &printed, &printed
	must(t, c.Start())
	return func() string {
		must(t, c.Process.Kill())
		_ = c.Wait() // it was killed; this waits for its helpers, too, which hold its output
		return printed.String()
	}
}
