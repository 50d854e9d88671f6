package tui

import (
	"strings"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
)

// asked leads a cluster on the stage to a moment that raises questions.
func asked(t *testing.T, lang i18n.Lang, w, h int, lines ...string) *user {
	t.Helper()
	o := Options{Config: config.Config{Seed: 7}, Lang: lang, Sessions: session.Options{Dir: t.TempDir()}}
	s, err := session.New(o.Config, o.Sessions)
	if err != nil {
		t.Fatal(err)
	}
	for _, line := range append([]string{"run until has_quorum() and count(elected) > 0", "run 200ms"}, lines...) {
		if _, err := s.Exec(line); err != nil {
			t.Fatal(err)
		}
	}
	o.Session = s
	out := open(t, o, w, h)
	seePanes(out.m, false)
	out.text()
	return out
}

var (
	wrongSide = []string{"partition n1,n2 / n3,n4,n5", "put a 1 --via n2", "run 60ms"}
	overlap   = []string{
		"put x old", "run 200ms", "delay n2->n3 60ms", "get x --via n3 --tag r", "run 25ms", "put x new --by c2 --tag w",
		"run until resp(w).ok", "run until resp(r).ok",
	}
	oldLog = []string{"crash n1", "put a 1", "run 100ms", "restart n1", "crash n2", "run 150ms"}
)

// TestAnswers draws the answers to "why is this not committed?", "why is there no leader?" and "may this value be
// old?".
func TestAnswers(t *testing.T) {
	for _, size := range []struct {
		name string
		w, h int
	}{{"normal", 80, 24}, {"wide", 120, 40}} {
		for _, lang := range i18n.Langs() {
			golden(t, "why_write_"+lang.Tag()+"_"+size.name, asked(t, lang, size.w, size.h, wrongSide...).press("w").text())
			golden(t, "why_read_"+lang.Tag()+"_"+size.name, asked(t, lang, size.w, size.h, overlap...).press("w").text())
			golden(t, "why_leader_"+lang.Tag()+"_"+size.name, asked(t, lang, size.w, size.h, oldLog...).press("w").text())
		}
	}
}

// TestWhyGoesBackAndReturns follows the causes to the root, where time and place of the learner have not changed.
func TestWhyGoesBackAndReturns(t *testing.T) {
	s := asked(t, i18n.English, 80, 24, oldLog...)
	pos, at, before := s.m.s.Pos(), s.m.s.Now(), s.text()
	shows := func(want string) {
		t.Helper()
		if text := s.text(); !strings.Contains(text, want) {
			t.Fatalf("%q is not on the screen:\n%s", want, text)
		}
	}
	s.press("w")
	shows("log is behind")
	s.press("w")
	shows("a command killed")
	s.press("w")
	shows("root cause")
	s.press("esc")
	if s.m.s.Pos() != pos || s.m.s.Now() != at || s.text() != before {
		t.Fatalf("the way back leads elsewhere:\n%s", s.text())
	}
	s.press("1", "w")
	shows("last heartbeat: n2")
}

// TestAnswerMakesWay closes the answer when another key is pressed, and opens the events on request.
func TestAnswerMakesWay(t *testing.T) {
	s := asked(t, i18n.English, 80, 24, wrongSide...).press("w")
	if _, ok := s.m.top().(*explanation); !ok {
		t.Fatal("there is no answer")
	}
	if s.press("W"); !strings.Contains(s.text(), "commit") {
		t.Fatalf("the events are missing:\n%s", s.text())
	}
	if _, ok := s.m.top().(*whyDialog); !ok {
		t.Fatal("the events are not open")
	}
	s.press("esc", "w", "0")
	if s.m.top() != nil || s.view().Links.At(2, 3).Cut {
		t.Fatal("the key 0 did not close the answer and heal the network")
	}
	s.press("w").write("run 10ms")
	if s.m.top() != nil {
		t.Fatal("the answer stayed although the world went on")
	}
}
