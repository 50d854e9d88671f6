package tui

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/config"
	"etcdscope/cluster/locale"
	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/dialog"
	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
	"etcdscope/tui/view"
)

// TestScripts runs the files in testdata/play, which have these commands:
//
//	open [nodes=5] [seed=7] [profile=paper] [w=120] [h=40]    starts a paused sandbox
//	open files                                                the same, with a private directory for files
//	open home|lesson=ID|demo=ID [lang=zh]                     starts at the menu, or in a lesson
//	open ... buttons                                          the same, as on the web page
//	do                  runs the lines "key K...", "type LINE", "paste TEXT", "pass DURATION", "size W H", "tap CHOICE",
//	                    "click TEXT" and "member NAME", and prints a summary of the state after each
//	story seconds=N     lets time pass and prints the banner's sentences and the outcome of the last request
//	rows from=N to=N    prints rows of the screen
//	grep                prints what the regular expressions of the input, one per line, match on the screen
//	dialog              prints the text of the dialogs
//	words               prints ScreenText; a star marks a main choice, and a minus a disabled one
func TestScripts(t *testing.T) {
	datadriven.Walk(t, "testdata/play", func(t *testing.T, path string) {
		var s *user
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			switch d.Cmd {
			case "open":
				s = openScript(t, d)
				return ""
			case "do":
				var b strings.Builder
				for _, line := range strings.Split(d.Input, "\n") {
					s.do(line)
					fmt.Fprintln(&b, s.says())
				}
				return b.String()
			case "words":
				return words(s.m)
			case "story":
				var seconds int
				d.ScanArgs(t, "seconds", &seconds)
				return s.story(seconds)
			case "grep":
				return s.grep(d.Input)
			case "dialog":
				return s.dialogText()
			case "rows":
				var from, to int
				d.ScanArgs(t, "from", &from)
				d.ScanArgs(t, "to", &to)
				return strings.Join(splitLines(s.text())[from-1:to], "\n") + "\n"
			}
			t.Fatalf("%s: unknown command %q", d.Pos, d.Cmd)
			return ""
		})
	})
}

func openScript(t *testing.T, d *datadriven.TestData) *user {
	cfg, w, h := config.Config{Seed: 7}, 120, 40
	d.MaybeScanArgs(t, "nodes", &cfg.Nodes)
	d.MaybeScanArgs(t, "seed", &cfg.Seed)
	d.MaybeScanArgs(t, "profile", &cfg.Profile)
	d.MaybeScanArgs(t, "w", &w)
	d.MaybeScanArgs(t, "h", &h)
	o := Options{Config: cfg, Buttons: d.HasArg("buttons"), SimpleWording: d.HasArg("buttons")}
	if tag := ""; d.MaybeScanArgs(t, "lang", &tag) {
		o.Lang, _ = locale.Parse(tag)
	}
	var id string
	if d.MaybeScanArgs(t, "lesson", &id); id != "" {
		o.Lesson = courseLesson(t, id)
	}
	if d.MaybeScanArgs(t, "demo", &id); d.HasArg("demo") {
		o.Lesson, _ = lessons.Demo(id)
	}
	if id != "" || d.HasArg("home") {
		return open(t, o, w, h)
	}
	var files *session.Files
	if d.HasArg("files") {
		dir := t.TempDir()
		files = session.NewFiles(dir, dir)
	}
	s := sandboxWith(t, cfg, files, w, h)
	s.m.look.lang, s.m.opt.Buttons, s.m.opt.SimpleWording = o.Lang, o.Buttons, o.SimpleWording
	return s
}

// paused opens a paused sandbox with the given configuration.
func paused(t testing.TB, cfg config.Config, w, h int) *user { return sandboxWith(t, cfg, nil, w, h) }

// sandboxWith is like paused, with a directory for the files that commands name.
func sandboxWith(t testing.TB, cfg config.Config, files *session.Files, w, h int) *user {
	o := Options{Config: cfg, Title: "sandbox", Sessions: session.Options{Dir: t.TempDir(), Files: files}}
	var err error
	if o.Session, err = session.New(cfg, o.Sessions); err != nil {
		t.Fatal(err)
	}
	return open(t, o, w, h)
}

// grep returns the distinct matches of each pattern on the screen.
func (s *user) grep(patterns string) string {
	var b strings.Builder
	for pattern := range strings.SplitSeq(patterns, "\n") {
		found := slices.Compact(regexp.MustCompile(pattern).FindAllString(s.text(), -1))
		if len(found) == 0 {
			s.t.Fatalf("nothing matches %q:\n%s", pattern, s.text())
		}
		b.WriteString(strings.Join(found, "\n") + "\n")
	}
	return b.String()
}

// dialogText returns the rows inside a double border, without the view around it.
func (s *user) dialogText() string {
	var b strings.Builder
	for _, row := range regexp.MustCompile(`[╔║].*[╗║]`).FindAllString(s.text(), -1) {
		if row = strings.Trim(row, "╔║╗═ "); row != "" {
			b.WriteString(row + "\n")
		}
	}
	return b.String()
}

// do executes one line of a script.
func (s *user) do(line string) {
	s.t.Helper()
	defer s.m.background.finish() // a user waits for the replays of an explanation
	verb, rest, _ := strings.Cut(line, " ")
	switch verb {
	case "key":
		s.press(strings.Split(rest, " ")...)
	case "type":
		s.write(rest)
	case "paste":
		s.m.reader.paste(strings.NewReplacer(`\n`, "\n", `\r`, "\r").Replace(rest))
	case "pass":
		d, err := time.ParseDuration(rest)
		if err != nil {
			s.t.Fatal(err)
		}
		s.pass(d)
	case "tap":
		all := s.m.ScreenText().Choices
		i := slices.IndexFunc(all, func(c screentext.Choice) bool { return c.Text == rest })
		if i < 0 {
			s.t.Fatalf("there is no choice %q:\n%s", rest, words(s.m))
		}
		s.m.Choose(i, rest)
	case "click":
		s.click(rest)
	case "member":
		s.clickMember(rest)
	case "size":
		var w, h int
		if _, err := fmt.Sscan(rest, &w, &h); err != nil {
			s.t.Fatal(err)
		}
		s.size(w, h)
	default:
		s.t.Fatalf("unknown line %q", line)
	}
}

// click clicks on a text of the screen.
func (s *user) click(text string) {
	s.t.Helper()
	for y, row := range splitLines(s.text()) {
		if before, _, found := strings.Cut(row, text); found {
			s.m.Click(frame.Width(before), y)
			return
		}
	}
	s.t.Fatalf("%q is not on the screen:\n%s", text, s.text())
}

// clickMember clicks on a member.
func (s *user) clickMember(name string) {
	s.t.Helper()
	f := s.m.Frame()
	for at := range s.m.w * s.m.h {
		x, y := at%s.m.w, at/s.m.w
		if hit, _ := s.m.display.main.in.TargetAt(f, x, y); hit.Kind == view.Member && memberName(hit.Member) == name {
			s.m.Click(x, y)
			return
		}
	}
	s.t.Fatalf("%s is not on the screen:\n%s", name, s.text())
}

// story lets time pass and lists each sentence of the banner with the second in which it appears.
func (s *user) story(seconds int) string {
	var b strings.Builder
	last := ""
	for tenth := range 10 * seconds {
		text := s.m.ScreenText().Text
		if own := s.m.web.outcome(); own != "" {
			text += " | " + own
		}
		if text != last {
			last = text
			fmt.Fprintf(&b, "%2d s  %s\n", tenth/10, text)
		}
		s.pass(100 * time.Millisecond)
	}
	return b.String()
}

// words formats ScreenText.
func words(m *App) string {
	p := m.ScreenText()
	var b strings.Builder
	say := func(before, text string) {
		if text != "" {
			fmt.Fprintf(&b, "%s%s\n", before, text)
		}
	}
	say("# ", p.Title)
	say("## ", p.Headline)
	say("", p.Text)
	for _, l := range p.Lines {
		say(strings.TrimLeft(string(l.Kind)+": ", ": "), strings.TrimSpace(l.Mark+" "+l.Text))
	}
	var folded, tabs []string
	for _, c := range p.Choices {
		mark := "  "
		if c.Primary {
			mark = "* "
		}
		if c.Place == screentext.Folded {
			folded = append(folded, c.Text)
			continue
		}
		if c.Place == screentext.Tab {
			if c.Current {
				c.Text = "(" + c.Text + ")"
			}
			tabs = append(tabs, c.Text)
			continue
		}
		if c.Disabled {
			mark = "- "
		}
		if where := c.Group + string(c.Place); where != "" && c.Place != screentext.InFrame {
			mark += where + ": "
		}
		say(mark, strings.TrimSpace(fmt.Sprintf("[%s] %s  %s", c.Key, c.Text, c.Note)))
	}
	say("  tabs: ", strings.Join(tabs, " "))
	if p.FoldLabels != nil {
		say("  "+p.FoldLabels.Open+" ", strings.Join(folded, ", "))
	}
	if q := p.Prompt; q != nil {
		say("> ", q.Label+q.Value+"  "+q.Help)
	}
	return b.String()
}

// says summarizes the state: the time, the open dialog, the view and the notice.
func (s *user) says() string {
	s.text()
	m := s.m
	out := fmt.Sprintf("%v", max(m.clock.shown, s.view().At))
	if m.clock.running {
		out += " running"
	}
	switch d := m.dialogs.Top().(type) {
	case *dialog.Text:
		out += fmt.Sprintf(" | text %q of %d lines", d.Title, d.Lines())
	case *dialog.List:
		out += fmt.Sprintf(" | list %q", d.Title)
	case *dialog.Confirm:
		out += " | asks: " + d.Text
	case *dialog.Glossary:
		out += fmt.Sprintf(" | glossary %q of %d words", d.Query, len(d.Shown()))
	case *dialog.GlossaryEntry:
		out += " | " + d.Concept.In(i18n.English).Word + " = " + d.Concept.In(i18n.English).Definition
	case *dialog.Partition:
		out += " | " + d.Command()
	case *dialog.Help:
		out += " | help"
	case *explanation:
		text, _ := d.narrate(i18n.English)
		out += " | why: " + text.Reason
	}
	if name := m.display.main.Current(); name != cue.Cluster {
		out += " | " + name + " view"
	}
	if m.display.focusedPanel().Inspecting() {
		out += " | inspector"
	}
	if m.prompt.Open {
		help, _ := m.prompt.Help(m.look.lang)
		return out + " | prompt " + m.prompt.Value() + " | " + help
	}
	return out + " | " + m.notices.text
}
