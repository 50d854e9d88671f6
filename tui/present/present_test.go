package present

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/talk"
	"etcdscope/tui"
	"etcdscope/tui/present/speaker"
	"etcdscope/tui/theme"
)

// harness runs a presentation without a terminal.
type harness struct {
	testing.TB
	*Presenter
	page speaker.Page // latest speaker's notes
}

// begin starts a presentation of the given script files.
func begin(t testing.TB, lang i18n.Lang, files ...string) *harness {
	t.Helper()
	plan := Plan{}
	for _, name := range files {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		read, err := talk.Read(name, string(text))
		if err != nil {
			t.Fatal(err)
		}
		plan.Talks = append(plan.Talks, read)
	}
	h := &harness{TB: t}
	plan.OnNotes = func(p speaker.Page) { h.page = p }
	dir := t.TempDir()
	plan.Open = func(t *talk.Talk) (*session.Session, error) {
		c, err := t.Config(config.Config{Seed: 7})
		if err != nil {
			return nil, err
		}
		return session.New(c, session.Options{Dir: dir})
	}
	dark, err := theme.Named("dark")
	if err != nil {
		t.Fatal(err)
	}
	m, err := tui.New(tui.Options{Theme: &dark, Lang: lang, Sessions: session.Options{Dir: dir}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := m.Close(); err != nil {
			t.Error(err)
		}
	})
	m.Resize(80, 24)
	if h.Presenter, err = Start(m, plan); err != nil {
		t.Fatal(err)
	}
	return h
}

// play advances time until the screen is idle or limit has passed, and returns the elapsed time.
func (h *harness) play(limit time.Duration) (took time.Duration) {
	for moves := true; moves && took < limit; took += time.Second / 30 {
		moves = h.m.Advance(time.Second / 30)
	}
	return took
}

// where describes the current position.
func (h *harness) where() string {
	s, what := h.m.Session(), ""
	for _, is := range []struct {
		so   bool
		name string
	}{{h.asked, ", asked"}, {h.over, ", over"}, {h.freePlay, ", what if"}, {h.driver.Blank, ", black"}} {
		if is.so {
			what += is.name
		}
	}
	return fmt.Sprintf("stop %d%s: event %d, state %016x", h.at+1, what, s.Pos(), s.StateHash())
}

// screen returns the lines that the presentation controls: the banner, the answers with their votes, and the last row.
// A black screen has none of them.
func (h *harness) screen() string {
	text := h.m.Frame().Plain()
	if strings.TrimSpace(text) == "" {
		return "(black)\n"
	}
	page, rows := h.m.ScreenText(), strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	squeeze := func(s string) string { return strings.Join(strings.Fields(strings.ReplaceAll(s, "`", "")), "") }
	if _, covered := h.m.ModalState(); !covered && !strings.Contains(squeeze(text), squeeze(page.Text)) {
		h.Errorf("%q is not on the screen:\n%s", page.Text, text)
	}
	lines := []string{page.Title, page.Headline, page.Text}
	lines = append(lines, regexp.MustCompile(`(?m) [A-D]  \S[^│\n]*$|[█░]{20,} \d+`).FindAllString(text, -1)...)
	lines = append(lines, rows[len(rows)-1])
	for i := range lines {
		lines[i] = strings.Join(strings.Fields(lines[i]), " ")
	}
	return strings.Join(slices.DeleteFunc(lines, func(s string) bool { return s == "" }), "\n") + "\n"
}

// TestTalk drives presentations with the keys in testdata/talks.
func TestTalk(t *testing.T) {
	datadriven.Walk(t, "testdata/talks", func(t *testing.T, path string) {
		var h *harness
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			switch d.Cmd {
			case "begin":
				lang := i18n.English
				var files []string
				for _, arg := range d.CmdArgs {
					if arg.Key == "zh" {
						lang = i18n.Chinese
					} else {
						files = append(files, "testdata/"+arg.Key)
					}
				}
				h = begin(t, lang, files...)
			case "size":
				var w, rows int
				d.ScanArgs(t, "w", &w)
				d.ScanArgs(t, "h", &rows)
				h.m.Resize(w, rows)
				return ""
			case "press":
				for _, arg := range d.CmdArgs {
					h.m.Key(arg.Key)
				}
				took := h.play(10 * time.Second)
				return fmt.Sprintf("%s, after %.0f s\n", h.where(), took.Seconds())
			case "screen":
				return h.screen()
			case "speaker":
				return strings.ReplaceAll(fmt.Sprintf("%+v\n", h.page), " Began:0001-01-01 00:00:00 +0000 UTC", "")
			}
			return h.where() + "\n"
		})
	})
}

// TestKeyDuringPlayback checks that a key pressed during playback acts on the displayed state, not on the final one.
func TestKeyDuringPlayback(t *testing.T) {
	h := begin(t, i18n.English, "testdata/election.txt")
	end := func() clock.Time { return h.m.Session().Now() }
	for !h.m.Playing() || end() < clock.Second/2 { // until the new election is playing
		if !h.Next() {
			t.Fatalf("no playback started: %s", h.where())
		}
		h.play(time.Second)
	}
	over := end()
	h.m.Key("0")
	if !h.freePlay || end() >= over {
		t.Errorf("%s at %v: the playback would have ended at %v", h.where(), end(), over)
	}
	h.m.Key("pgdown")
	if h.freePlay {
		t.Errorf("pgdown did not return to the script: %s", h.where())
	}
}
