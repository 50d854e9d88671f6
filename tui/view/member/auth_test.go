package member

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/lessons/i18n"
	"etcdscope/scopetest/effort"
	"etcdscope/tui/view"
	"etcdscope/tui/view/viewtest"
)

func startAuth(t *testing.T, script string) *viewtest.Run {
	t.Helper()
	script = strings.ReplaceAll(script+"\n", "\n", "\nrun 300ms\n")
	return viewtest.Start(t, config.Config{Nodes: 3, Seed: 7}, "campaign n1\nrun 1s\n"+script)
}

func authInput(r *viewtest.Run) *view.Input {
	in := r.Input()
	in.Auth = true
	return in
}

func TestAuthGolden(t *testing.T) {
	r := startAuth(t, `put price 30
put seat1 free
put seat2 free
user add root:pw
user grant-role root root
user add ana:pw
user add eva:pw
role add clerk
role add guide
role add spare
role grant-permission clerk readwrite seat --prefix
role grant-permission clerk read a m
role grant-permission guide read price
user grant-role ana clerk
user grant-role ana guide
auth enable
put price 1 --user ana:pw`)
	viewtest.Golden(t, "auth", viewtest.Draw(t, New(), authInput(r), 80, 12))
}

// TestAuthPictureMatchesStore compares the marks in the column of a request's key with the member's decision.
func TestAuthPictureMatchesStore(t *testing.T) {
	keys, ranges := []string{"a", "b", "b/1", "c"}, []string{"", " --prefix", " --from-key", " d"}
	for seed := range uint64(effort.Pick(3, 20, 200)) {
		random := &viewtest.Random{Seed: seed}
		pick := func(list ...string) string { return list[random.IntN(len(list))] }
		script := "user add root:pw\nuser grant-role root root\nuser add \"\\x1b[2Jana:pw\"\nrole add r1\nrole add r2\n"
		for range 3 {
			script += fmt.Sprintf("role grant-permission %s %s %s%s\nuser grant-role \"\\x1b[2Jana\" %s\n", pick("r1", "r2"),
				pick("read", "write", "readwrite"), pick(keys...), pick(ranges...), pick("r1", "r2"))
		}
		r := startAuth(t, script+"auth enable")
		for _, key := range keys {
			request := pick("get "+key, "put "+key+" v")
			r.Script(request + " --user \"\\x1b[2Jana:pw\"\nrun 500ms")
			in := authInput(r)
			in.Lang = i18n.Lang(random.IntN(2))
			viewtest.Draw(t, New(), in, 1+random.IntN(90), 1+random.IntN(20))
			text := viewtest.Draw(t, New(), in, 100+random.IntN(100), 19+random.IntN(30)).Plain()
			own, _, _ := strings.Cut(text, " root ") // the rows of the request's user come first
			marked := false
			for _, m := range regexp.MustCompile(`(?m)^.*?▶ (?:read|write).*? (RW|R|W|·) `).FindAllStringSubmatch(own, -1) {
				marked = marked || strings.Contains(m[1], map[byte]string{'g': "R", 'p': "W"}[request[0]])
			}
			allowed := in.View.Ops[len(in.View.Ops)-1].Err == ""
			if marked != allowed || strings.Contains(text, "✓") != allowed {
				t.Fatalf("%s is allowed: %v, but the picture is\n%s", request, allowed, text)
			}
		}
	}
}
