package onboarding

import (
	"regexp"
	"slices"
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

// begin starts the onboarding without a terminal.
func begin(t testing.TB, o tui.Options) *tui.App {
	t.Helper()
	dark, err := theme.Named("dark")
	if err != nil {
		t.Fatal(err)
	}
	o.Theme, o.Sessions = &dark, session.Options{Dir: t.TempDir()}
	o.Start = func(m *tui.App) error { return Start(m, o.Sessions) }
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

// play advances time until the screen is idle, for at most a minute, and returns each sentence with its key bar.
func play(m *tui.App) string {
	var b strings.Builder
	last := ""
	for range 60 * 30 {
		moves := m.Advance(time.Second / 30)
		rows := strings.Split(m.Frame().Trimmed(), "\n")
		if now := m.ScreenText().Text + "\n    " + strings.Join(strings.Fields(rows[23]), " ") + "\n"; now != last {
			b.WriteString(now)
			last = now
		}
		if !moves {
			break
		}
	}
	return b.String()
}

// TestOnboarding runs the commands "begin LANGUAGE" and "press KEY...". Each prints the result of play.
func TestOnboarding(t *testing.T) {
	var m *tui.App
	datadriven.RunTest(t, "testdata/onboarding", func(t *testing.T, d *datadriven.TestData) string {
		if d.Cmd == "begin" {
			lang, _ := locale.Parse(d.CmdArgs[0].Key)
			m = begin(t, tui.Options{Lang: lang})
		}
		for _, key := range d.CmdArgs {
			if d.Cmd == "press" {
				m.Key(key.Key)
			}
		}
		return play(m)
	})
}

// TestQuitIsConfirmed checks that the quit confirmation receives its keys during the onboarding.
func TestQuitIsConfirmed(t *testing.T) {
	m := begin(t, tui.Options{Lang: i18n.English})
	m.Key("x")
	m.Key("q")
	if _, asks := m.ModalState(); !asks {
		t.Fatalf("nothing is asked:\n%s", m.Frame().Trimmed())
	}
	if m.Key("y"); !m.Done() {
		t.Fatalf("y did not quit:\n%s", m.Frame().Trimmed())
	}
}

// TestAnyKey presses random keys in ASCII mode. Every frame must be ASCII, and esc must lead to free play.
func TestAnyKey(t *testing.T) {
	keys := strings.Fields("x 1 2 3 4 5 w P c 0 N n enter enter enter space esc L q y z g ? : tab up")
	effort.QuickChecks(t, 8)
	rapid.Check(t, func(rt *rapid.T) {
		m := begin(t, tui.Options{Lang: i18n.English, ASCII: true})
		for range rapid.IntRange(1, 30).Draw(rt, "presses") {
			m.Resize(rapid.IntRange(0, 230).Draw(rt, "w"), rapid.IntRange(0, 70).Draw(rt, "h"))
			m.Key(rapid.SampledFrom(keys).Draw(rt, "key"))
			for range rapid.IntRange(0, 90).Draw(rt, "pictures") {
				m.Advance(time.Second / 30)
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
			rt.Fatalf("esc did not exit the onboarding:\n%s", text)
		}
	})
}

// TestKeyTimingDoesNotMatter checks that the onboarding reaches its end regardless of when the first key is pressed.
func TestKeyTimingDoesNotMatter(t *testing.T) {
	for wait := 0; wait < 12; wait += effort.Pick(7, 1, 1) {
		m := begin(t, tui.Options{Lang: i18n.English})
		for range wait * 7 { // while the first leader is up
			m.Advance(time.Second / 30)
		}
		for _, key := range strings.Fields("x 2 w P c 0") {
			m.Key(key)
			play(m)
		}
		if text := m.Frame().Trimmed(); !strings.Contains(text, "rewind") {
			t.Errorf("with a delay of %d frames the onboarding did not end:\n%s", wait*7, text)
		}
	}
}

// TestLayersAppearInTurn checks that the first frame has no layer of the stack, that each appears in the order of a
// write's path, and that the last frame has them all.
func TestLayersAppearInTurn(t *testing.T) {
	m := begin(t, tui.Options{})
	m.Resize(120, 40)
	var order []string
	header := regexp.MustCompile(`─ Raft log|▸ (WAL|MVCC|Watch)`)
	var shown []string
	for _, key := range strings.Fields("z x 2 w P c 0") {
		m.Key(key)
		for frames := 0; frames < 60*10 && m.Advance(time.Second/10) && (key != "z" || frames < 5); frames++ {
			if shown = header.FindAllString(m.Frame().Trimmed(), -1); len(shown) > len(order) {
				if key == "z" || len(shown) != len(order)+1 {
					t.Fatalf("after %v, %v appear at once:\n%s", order, shown, m.Frame().Trimmed())
				}
				order = shown
			}
		}
	}
	if want := []string{"─ Raft log", "▸ WAL", "▸ MVCC", "▸ Watch"}; !slices.Equal(shown, want) {
		t.Errorf("the last frame shows %v, want %v:\n%s", shown, want, m.Frame().Trimmed())
	}
}
