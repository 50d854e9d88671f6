package plain

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"pgregory.net/rapid"

	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/scopetest/effort"
)

// converse runs the REPL with the given input lines and returns its output.
func converse(t testing.TB, o Options, lines ...string) string {
	t.Helper()
	if o.Sessions.Files == nil { // a lesson may save a snapshot
		dir := t.TempDir()
		o.Sessions.Files = session.NewFiles(dir, dir)
	}
	o.Sessions.Dir = t.TempDir()
	var out strings.Builder
	if err := Run(o, strings.NewReader(strings.Join(lines, "\n")+"\n"), &out); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

// transcript runs the REPL and returns its output with the input echoed after each prompt, as on a terminal.
func transcript(t testing.TB, o Options, input string) string {
	t.Helper()
	o.Sessions.Dir, o.Prompt = t.TempDir(), true
	var out strings.Builder
	if err := Run(o, &typist{lines: strings.SplitAfter(input+"\n", "\n"), out: &out}, &out); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

// typist is an io.Reader that returns one line per call and echoes it.
type typist struct {
	lines []string
	out   io.Writer
}

func (p *typist) Read(into []byte) (int, error) {
	if len(p.lines) == 0 {
		return 0, io.EOF
	}
	n := copy(into, p.lines[0])
	if p.lines[0] = p.lines[0][n:]; p.lines[0] == "" {
		p.lines = p.lines[1:]
	}
	return p.out.Write(into[:n])
}

// TestTalks checks whole transcripts. The input of "talk" is typed at the prompt. Lines above "---" run in the session
// before the REPL starts.
func TestTalks(t *testing.T) {
	datadriven.Walk(t, "testdata/talks", func(t *testing.T, path string) {
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			o := Options{Config: config.Config{Seed: 7, Nodes: 3}}
			if d.HasArg("zh") {
				o.Lang = i18n.Chinese
			}
			d.MaybeScanArgs(t, "nodes", &o.Config.Nodes)
			d.MaybeScanArgs(t, "seed", &o.Config.Seed)
			file, typed, opened := strings.Cut(d.Input, "---\n")
			if !opened {
				return transcript(t, o, d.Input)
			}
			files := t.TempDir()
			s, err := session.New(o.Config, session.Options{Dir: t.TempDir(), Files: session.NewFiles(files, files)})
			if err != nil {
				t.Fatal(err)
			}
			defer s.Close()
			for line := range strings.Lines(file) {
				if _, err := s.Exec(strings.TrimSpace(line)); err != nil {
					t.Fatal(err)
				}
			}
			o.Session = s
			return transcript(t, o, typed)
		})
	})
}

// TestLeaderIsAnnouncedEarly limits the number of lines, including input, before the first leader is announced.
func TestLeaderIsAnnouncedEarly(t *testing.T) {
	for seed := range effort.Pick[uint64](3, 20, 20) {
		s, err := session.New(config.Config{Seed: seed, Nodes: 5}, session.Options{Dir: t.TempDir()})
		if err != nil {
			t.Fatal(err)
		}
		text := transcript(t, Options{Session: s}, "next\nnext")
		before, _, found := strings.Cut(text, "becomes the leader")
		if lines := strings.Count(before, "\n") + 1; !found || lines > 12 {
			t.Errorf("seed %d: %d lines and no leader\n%s", seed, lines, text)
		}
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	}
}

// TestEveryLessonCanBeTyped completes each lesson by typing its solution.
func TestEveryLessonCanBeTyped(t *testing.T) {
	for _, chapter := range lessons.Course() {
		for _, l := range effort.Sample(chapter.Lessons, 9) {
			t.Run(l.ID, func(t *testing.T) {
				saved := 0
				o := Options{Lesson: l, Progress: &lessons.Progress{}}
				o.SaveProgress = func(*lessons.Progress) error { saved++; return nil }
				text := converse(t, o, typed(l)...)
				if !strings.Contains(text, "Type lesson for the next one") || !o.Progress.Lessons[l.ID].Done || saved == 0 {
					t.Errorf("the lesson does not end:\n%s", text)
				}
				if strings.Contains(text, "\nerror:") || strings.Contains(text, "Not done yet") || strings.Contains(text, "`") {
					t.Errorf("something went wrong on the way:\n%s", text)
				}
			})
		}
	}
}

// typed returns the input that solves a lesson.
func typed(l *lessons.Lesson) []string {
	var lines []string
	for i := range l.Steps {
		step := &l.Steps[i]
		if step.Question != nil {
			lines = append(lines, answerTo(step.Question))
		}
		for _, c := range step.Solution {
			if !step.WatchOnly() && !strings.HasPrefix(c.Text, "run until") { // time advances automatically
				lines = append(lines, strings.TrimPrefix(c.Text, "pick "))
			}
		}
		lines = append(lines, "continue")
	}
	return lines
}

func answerTo(q *lessons.Question) string {
	for i, o := range q.Options {
		if o.Correct {
			return string(rune('a' + i))
		}
	}
	return "answer " + q.Answer[i18n.English]
}

// TestCurtainsHideViews checks that a view that would reveal an answer cannot be requested by name.
func TestCurtainsHideViews(t *testing.T) {
	l, _ := lessons.Find("election")
	covered := *l
	covered.Steps = slices.Clone(l.Steps)
	covered.Steps[0].Hidden = []string{"lanes"}
	text := converse(t, Options{Lesson: &covered}, "look lanes", "b", "look lanes")
	before, behind, _ := strings.Cut(text, "Incorrect: ")
	if strings.Contains(before, "Raft log:") || !strings.Contains(before, "answer the question first") ||
		!strings.Contains(behind, "Raft log:") {
		t.Errorf("before the answer:\n%s\nafter it:\n%s", before, behind)
	}
}

// TestHelpNamesEverything checks that the help lists every built-in and command.
func TestHelpNamesEverything(t *testing.T) {
	l, _ := lessons.Find("election")
	text := converse(t, Options{Lesson: l}, "help all")
	for _, w := range builtins() {
		if !strings.Contains(text, w.usage+": ") {
			t.Errorf("help lacks %s", w.usage)
		}
	}
	for _, spec := range command.Specs() {
		if !strings.Contains(text, strings.ReplaceAll(spec.Usage, "…", "...")+": ") {
			t.Errorf("help lacks %s", spec.Usage)
		}
	}
}

// TestSessionOfTheCallerStaysOpen checks that Run does not close Options.Session.
func TestSessionOfTheCallerStaysOpen(t *testing.T) {
	s, err := session.New(config.Config{Seed: 7, Nodes: 3}, session.Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	converse(t, Options{Session: s}, "put x 1", "menu", "play")
	if s.Pos() != 1 || len(s.View().Ops) != 1 {
		t.Fatalf("the session is at event %d", s.Pos())
	}
}

// TestAnyLinesDoNoHarm checks that random input causes no panic and no control characters in the output.
func TestAnyLinesDoNoHarm(t *testing.T) {
	pieces := []string{
		"play", "lesson election", "lesson", "menu", "run 200ms", "step", "back", "undo", "put x \x1b[2J",
		"put x \"\\x1b[2J\"", "get x", "crash leader", "0", "x", "r", "c", "3", "9", "w", "why @2", "why @99999",
		"detail bytes", "detail", "status", "log", "store n2", "files", "leases n2", "locks",
		"lock l --tag a\x1b[2J", "messages",
		"marks",
		"help", "help put", "help nothing",
		"a", "b", "continue", "hint", "show", "replay", "earlier", "answer 3", "reset", "seed 9", "fork", "branch A",
		"goto 100ms", "run until size(leaders()) == 1 max 1s", "\x9b31m", "\x00", strings.Repeat("y", 99999),
	}
	effort.QuickChecks(t, 10)
	rapid.Check(t, func(r *rapid.T) {
		lines := rapid.SliceOfN(rapid.SampledFrom(pieces), 1, 25).Draw(r, "lines")
		lang := rapid.SampledFrom(i18n.Langs()).Draw(r, "lang")
		o := Options{Config: config.Config{Seed: 7, Nodes: 3}, Lang: lang, Sessions: session.Options{Dir: t.TempDir()}}
		var out strings.Builder
		if err := Run(o, strings.NewReader(strings.Join(lines, "\n")), &out); err != nil {
			r.Fatal(err)
		}
		for i, c := range out.String() {
			if c < ' ' && c != '\n' || c >= 0x7f && c < 0xa0 {
				r.Fatalf("control character %q at byte %d", c, i)
			}
		}
	})
}

// TestBrokenPipesAreErrors checks that Run returns read and write errors.
func TestBrokenPipesAreErrors(t *testing.T) {
	if err := Run(Options{}, failing{}, io.Discard); err == nil {
		t.Error("Run ignored a read error")
	}
	if err := Run(Options{}, strings.NewReader("help\n"), failing{}); err == nil {
		t.Error("Run ignored a write error")
	}
}

type failing struct{}

func (failing) Read([]byte) (int, error)  { return 0, fmt.Errorf("broken") }
func (failing) Write([]byte) (int, error) { return 0, fmt.Errorf("broken") }
