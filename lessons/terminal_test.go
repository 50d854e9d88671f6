package lessons

import (
	"strings"
	"testing"

	"etcdscope/cluster/session"
)

// TestShellLinesAreSafe checks that an untrusted lesson cannot show a harmful command for the learner to copy.
func TestShellLinesAreSafe(t *testing.T) {
	src := page(t, "course/etcdctl.md")
	for line, want := range map[string]string{
		"etcdctl get x --prefix":                   "",
		"etcdctl put x $(reboot)":                  "into a shell",
		"etcdctl put x `id`":                       "into a shell",
		"etcdctl put x 1>notes":                    "into a shell",
		"etcdctl del x --endpoints=work":           "into a shell",
		"etcdctl del x --discovery-srv=work":       "into a shell",
		"etcdctl lock l via n1":                    "into a shell",
		"etcdctl snapshot save .profile":           "into a shell",
		"etcdctl snapshot save ../a.db":            "into a shell",
		"etcdctl put x " + strings.Repeat("0", 40): "room for 46",
		"etcdctl get x\netcdctl get y":             "it has 1, and needs 2",
	} {
		l, err := Parse("stranger.md", []byte(strings.Replace(src, "etcdctl member list -w table", line, 1)))
		if err != nil {
			t.Fatal(err)
		}
		p, err := New(l, session.Options{Dir: t.TempDir()})
		if err == nil {
			err = p.Close()
		}
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", line, err, want)
		}
	}
}
