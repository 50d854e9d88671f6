package present

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"pgregory.net/rapid"

	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/talk"
	"etcdscope/scopetest/effort"
)

// free lists free-play keys, including some that open dialogs.
var free = []string{
	"x", "c", "P", "r", "0", "w", "W", "v", "V", "z", "n", "N", "u", "m", "d", "h", "t", "p", "X", "B", "A",
	"1", "2", "tab",
	"esc", "enter", "space", "?", "g", "f", "C", "{", "}", "F", "M", "i", "+", "down", "up", "j", "!", ":", "o", "q",
	"L", "a",
}

// typed lists commands for the prompt, including some that replace the whole run.
var typed = []string{
	"crash n1 n2", "seed 3", "reset", "put a 9", "rule fsync off", "twin rule fsync off", "goto start", "run 2s",
}

// TestPlanIsKept checks that random keys do not change the state at any slide.
func TestPlanIsKept(t *testing.T) {
	h := begin(t, i18n.English, "testdata/election.txt")
	want := map[string]string{}
	check := func(t *rapid.T) {
		where := fmt.Sprintf("stop %d, over %v", h.at, h.over)
		got := fmt.Sprintf("%x, %v", h.m.Session().StateHash(), h.m.Session().Now())
		if want[where] == "" {
			want[where] = got
		}
		if got != want[where] {
			t.Fatalf("%s is %s, and was %s", where, got, want[where])
		}
	}
	for range 3 * len(h.slides) { // record the undisturbed states
		check(nil)
		h.m.Key("pgdown")
		h.play(time.Minute)
	}
	effort.QuickChecks(t, 8)
	rapid.Check(t, func(t *rapid.T) {
		for range rapid.IntRange(1, 6).Draw(t, "presses") {
			h.m.Key(rapid.SampledFrom([]string{"pgdown", "pgup", "pgdown", "."}).Draw(t, "clicker"))
			h.play(time.Duration(rapid.IntRange(0, 4).Draw(t, "seconds")) * time.Second)
		}
		for range rapid.IntRange(0, 6).Draw(t, "what if") {
			h.m.Key(rapid.SampledFrom(free).Draw(t, "key"))
			if open, _ := h.m.ModalState(); open {
				for _, r := range rapid.SampledFrom(typed).Draw(t, "line") {
					h.m.Key(string(r))
				}
				h.m.Key("enter")
			}
			h.play(time.Duration(rapid.IntRange(0, 1).Draw(t, "wait")) * time.Second)
		}
		aside, at := h.freePlay, h.at
		if h.driver.Blank {
			h.m.Key("x")
		}
		if aside {
			h.m.Key("pgdown")
			if h.at != at {
				t.Fatalf("returned to slide %d, want %d", h.at, at)
			}
		} else if h.playing {
			h.finish()
		}
		if h.freePlay || h.playing || h.err != nil {
			t.Fatalf("not back at the script: freePlay %v, playing %v, error %v", h.freePlay, h.playing, h.err)
		}
		check(t)
	})
}

// TestReopenFails checks that if the session cannot be reopened, free play continues and the next press retries.
func TestReopenFails(t *testing.T) {
	h := begin(t, i18n.English, "testdata/election.txt")
	h.m.Key("pgdown")
	h.play(time.Minute)
	before, opens := h.where(), h.plan.Open
	h.m.Key("x")
	h.plan.Open = func(*talk.Talk) (*session.Session, error) { return nil, errors.New("no space left on device") }
	if h.m.Key("pgdown"); !h.freePlay || h.err == nil {
		t.Errorf("%s, %v", h.where(), h.err)
	}
	h.plan.Open = opens
	if h.m.Key("pgdown"); h.where() != before || h.err != nil {
		t.Errorf("%s, %v; want %s", h.where(), h.err, before)
	}
}

// TestMouse checks that clicks take effect in free play and are ignored otherwise.
func TestMouse(t *testing.T) {
	h := begin(t, i18n.English, "testdata/election.txt")
	click := func() string {
		before := h.m.Frame().Plain()
		for y := range 24 {
			for x := range 40 {
				h.m.Click(x, y)
			}
		}
		if h.m.Frame().Plain() == before {
			return "nothing"
		}
		return "something"
	}
	if got := click(); got != "nothing" {
		t.Errorf("clicks changed %s outside free play", got)
	}
	h.m.Key("x")
	h.m.Key("space")
	if got := click(); got != "something" {
		t.Errorf("clicks changed %s in free play", got)
	}
}
