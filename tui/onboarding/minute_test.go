package onboarding

import (
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"
	"pgregory.net/rapid"

	"etcdscope/cluster/locale"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
	"etcdscope/scopetest/effort"
	"etcdscope/tui"
	"etcdscope/tui/theme"
)

// begin shows the first minute without a terminal: a test presses its keys and lets its time pass.
func begin(t testing.TB, o tui.Options) *tui.Model {
	t.Helper()
	dark, err := theme.Named("dark")
	if err != nil {
		t.Fatal(err)
	}
	o.Theme, o.Sessions = &dark, session.Options{Dir: t.TempDir()}
	o.Lead = func(m *tui.Model) error { return Lead(m, o.Sessions) }
	m, err := tui.New(o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := m.Close(); err != nil {
			t.Error(err)
		}
	})
	m.Resize(80, 24)
	return m
}

// film lets time pass until the picture stands, for a minute at most, and lists the sentences with the keys below them.
func film(m *tui.Model) string {
	var b strings.Builder
	last := ""
	for range 60 * 30 {
		moves := m.Pass(time.Second / 30)
		rows := strings.Split(m.Frame().Trimmed(), "\n")
		if now := strings.TrimSpace(rows[4]) + "\n    " + strings.TrimSpace(rows[23]) + "\n"; now != last {
			b.WriteString(now)
			last = now
		}
		if !moves {
			break
		}
	}
	return b.String()
}

// TestMinute plays the first minute by keys: `begin [LANGUAGE]`, `press KEY...`. What is said comes back, until the
// picture stands or a minute is over.
func TestMinute(t *testing.T) {
	var m *tui.Model
	datadriven.RunTest(t, "testdata/minute", func(t *testing.T, d *datadriven.TestData) string {
		if d.Cmd == "begin" {
			lang, _ := locale.Parse(d.CmdArgs[0].Key)
			m = begin(t, tui.Options{Lang: lang})
		}
		for _, key := range d.CmdArgs {
			if d.Cmd == "press" {
				m.Key(key.Key)
			}
		}
		return film(m)
	})
}

// TestQuitIsAsked holds that the question before the end hears its answer.
func TestQuitIsAsked(t *testing.T) {
	m := begin(t, tui.Options{Lang: i18n.English})
	m.Key("x")
	m.Key("q")
	if _, asks := m.Asks(); !asks {
		t.Fatalf("nothing is asked:\n%s", m.Frame().Trimmed())
	}
	if m.Key("y"); !m.Ended() {
		t.Fatalf("yes is not heard:\n%s", m.Frame().Trimmed())
	}
}

// TestAnyKey presses whatever comes to mind, on a terminal that has nothing but ASCII. Every picture has no other sign,
// and esc leads to free play.
func TestAnyKey(t *testing.T) {
	keys := strings.Fields("x 1 2 3 4 5 w P c 0 N n enter enter enter space esc L q y z g ? : tab up")
	effort.QuickChecks(t, 8)
	rapid.Check(t, func(rt *rapid.T) {
		m := begin(t, tui.Options{Lang: i18n.English, ASCII: true})
		for range rapid.IntRange(1, 30).Draw(rt, "presses") {
			m.Resize(rapid.IntRange(0, 230).Draw(rt, "w"), rapid.IntRange(0, 70).Draw(rt, "h"))
			m.Key(rapid.SampledFrom(keys).Draw(rt, "key"))
			for range rapid.IntRange(0, 90).Draw(rt, "pictures") {
				m.Pass(time.Second / 30)
			}
			if text := m.Frame().Trimmed(); strings.ContainsFunc(text, func(r rune) bool { return r > '~' }) {
				rt.Fatalf("no ASCII:\n%s", text)
			}
		}
		m.Resize(100, 30)
		for range 3 {
			m.Key("esc")
		}
		if text := m.Frame().Trimmed(); strings.Contains(text, "esc free play") {
			rt.Fatalf("esc does not lead on:\n%s", text)
		}
	})
}

// TestWhenever holds that the minute tells its story whenever its keys are pressed: the leaders come in turn, and two
// of them lead when the network is mended.
func TestWhenever(t *testing.T) {
	for wait := 0; wait < 12; wait += effort.Pick(7, 1, 1) {
		m := begin(t, tui.Options{Lang: i18n.English})
		for range wait * 7 { // while the first leader leads
			m.Pass(time.Second / 30)
		}
		for _, key := range strings.Fields("x 2 w P c 0") {
			m.Key(key)
			film(m)
		}
		if text := m.Frame().Trimmed(); !strings.Contains(text, "play it backwards") {
			t.Errorf("after %d pictures it does not come to its end:\n%s", wait*7, text)
		}
	}
}
