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

var firefoxPath = flag.String("firefox", "", "path of Firefox; if empty, only Chromium is tested")

// firefoxScript exercises the program and posts the result to the test server, because chromedp cannot drive Firefox.
const firefoxScript = `import { play } from "./play.js";
const until = holds => new Promise(function look(done) { holds() ? done() : setTimeout(look, 20, done); });
const report = text => fetch("/report", { method: "POST", body: text });
addEventListener("error", ({ message }) => report(message));
try {
	await play(document.querySelector("main"), { lang: "en" });
	const canvas = document.querySelector("canvas"), pen = canvas.getContext("2d");
	const gold = (red, at, all) => at %% 4 === 0 && red > 240 && all[at + 2] < 120;
	await until(() => screenText.includes("kill n5") &&
		pen.getImageData(0, 0, canvas.width, canvas.height).data.some(gold));
	document.querySelector(".play-keys").dispatchEvent(new KeyboardEvent("keydown", { key: "x", bubbles: true }));
	await until(() => screenText.includes("Who takes over?"));
	report(await %s);
} catch (error) {
	report(error.message);
}`

// testFirefox checks that Firefox draws the leader, handles a key and produces the same events as the native build.
func testFirefox(t *testing.T, dir, program string) {
	args, files, want := determinism(t)
	params, err := json.Marshal([]any{args, files})
	must(t, err)
	h, reports := newHost(t, dir), make(chan string, 10)
	h.addFile(playPath+"try.js", "text/javascript", fmt.Sprintf(firefoxScript, fmt.Sprintf(workerScript, params)))
	h.addFile(playPath+"observer.js", "text/javascript", observerScript)
	h.addFile(playPath+"try.html", "text/html", `<!doctype html><meta charset="utf-8">
		<body class="play-alone"><main></main>
		<script src="observer.js"></script><script type="module" src="try.js"></script>`)
	h.mux.HandleFunc("/report", func(_ http.ResponseWriter, r *http.Request) {
		text, err := io.ReadAll(r.Body)
		if err != nil {
			t.Error(err)
		}
		reports <- string(text)
	})
	stop := startFirefox(t, program, h.URL+playPath+"try.html")
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout/2)
	defer cancel()
	select {
	case got := <-reports:
		if !strings.HasSuffix(got, want) {
			t.Errorf("want\n%s\ngot\n%s", want, got)
		}
		stop()
	case <-ctx.Done():
		t.Errorf("timed out waiting for Firefox:\n%s", stop())
	}
}

// loopbackOnly keeps Firefox from contacting other hosts, by sending all other traffic to a nonexistent proxy.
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

// startFirefox opens address in Firefox. The returned function kills the browser and returns its output.
func startFirefox(t *testing.T, program, address string) (stop func() string) {
	t.Helper()
	profile := t.TempDir()
	must(t, os.WriteFile(profile+"/user.js", []byte(loopbackOnly), 0o600))
	var output strings.Builder
	c := exec.Command(program, "--headless", "--no-remote", "--profile", profile, address)
	c.Env, c.Stdout, c.Stderr = append(os.Environ(), "HOME="+profile, "TMPDIR="+profile), &output, &output
	must(t, c.Start())
	return func() string {
		must(t, c.Process.Kill())
		// The error only reports the kill. Wait also waits for child processes, which hold the output pipe.
		_ = c.Wait()
		return output.String()
	}
}
