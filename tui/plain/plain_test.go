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

// converse gives lines to a talk and returns what it says.
func converse(t testing.TB, o Options, lines ...string) string {
	t.Helper()
	if o.Sessions.Files == nil { // a lesson may tell the learner to save a snapshot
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

// talked is a conversation as it stands on a terminal: what is typed stands behind the prompt.
func talked(t testing.TB, o Options, input string) string {
	t.Helper()
	o.Sessions.Dir, o.Prompt = t.TempDir(), true
	var out strings.Builder
	if err := Run(o, &typist{lines: strings.SplitAfter(input+"\n", "\n"), out: &out}, &out); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

// typist types one line after the other, when it is asked for one.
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

// TestTalks holds whole conversations: "talk" with the lines that are typed, and what is said to them. Lines above
// three dashes stand in the file with which the talk begins.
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
				return talked(t, o, d.Input)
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
			return talked(t, o, typed)
		})
	})
}

// TestTheLeaderIsHeardSoon counts the lines from the start to the first leader, typed ones included.
func TestTheLeaderIsHeardSoon(t *testing.T) {
	for seed := range effort.Pick[uint64](3, 20, 20) {
		s, err := session.New(config.Config{Seed: seed, Nodes: 5}, session.Options{Dir: t.TempDir()})
		if err != nil {
			t.Fatal(err)
		}
		text := talked(t, Options{Session: s}, "next\nnext")
		before, _, found := strings.Cut(text, "becomes the leader")
		if lines := strings.Count(before, "\n") + 1; !found || lines > 12 {
			t.Errorf("seed %d: %d lines and no leader\n%s", seed, lines, text)
		}
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	}
}

// TestEveryLessonCanBeTyped plays each lesson of the course with its own solution, through lines alone.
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

// typed returns the lines of a learner who knows every answer of a lesson.
func typed(l *lessons.Lesson) []string {
	var lines []string
	for i := range l.Steps {
		step := &l.Steps[i]
		if step.Question != nil {
			lines = append(lines, answerTo(step.Question))
		}
		for _, c := range step.Solution {
			if !step.WatchOnly() && !strings.HasPrefix(c.Text, "run until") { // time runs on by itself
				lines = append(lines, strings.TrimPrefix(c.Text, "pick "))
			}
		}
		lines = append(lines, "continue")
	}
	return lines
}

func answerTo(q *lessons.Question) string {
	for i, o := range q.Options {
		if o.Right {
			return string(rune('a' + i))
		}
	}
	return "answer " + q.Answer[i18n.English]
}

// TestCurtainsCannotBeHeard keeps what would answer a question hidden from who asks for it by name, too.
func TestCurtainsCannotBeHeard(t *testing.T) {
	l, _ := lessons.Find("election")
	covered := *l
	covered.Steps = slices.Clone(l.Steps)
	covered.Steps[0].Hidden = []string{"lanes"}
	text := converse(t, Options{Lesson: &covered}, "look lanes", "b", "look lanes")
	before, behind, _ := strings.Cut(text, "Incorrect: ")
	if strings.Contains(before, "Raft log:") || !strings.Contains(before, "answer the question first") || !strings.Contains(behind, "Raft log:") {
		t.Errorf("before the answer:\n%s\nbehind it:\n%s", before, behind)
	}
}

// TestHelpNamesEverything holds the promise that what can be typed is listed.
func TestHelpNamesEverything(t *testing.T) {
	l, _ := lessons.Find("election")
	text := converse(t, Options{Lesson: l}, "help all")
	for _, w := range words() {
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

// TestSessionOfTheCallerStaysOpen gives a session away and wants it back.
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

// TestAnyLinesDoNoHarm types random words and bytes: nothing panics, no escape code comes out.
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

// TestBrokenPipesAreErrors reads and writes where that fails.
func TestBrokenPipesAreErrors(t *testing.T) {
	if err := Run(Options{}, failing{}, io.Discard); err == nil {
		t.Error("a reader that fails is no error")
	}
	if err := Run(Options{}, strings.NewReader("help\n"), failing{}); err == nil {
		t.Error("a writer that fails is no error")
	}
}

type failing struct{}

func (failing) Read([]byte) (int, error)  { return 0, fmt.Errorf("broken") }
func (failing) Write([]byte) (int, error) { return 0, fmt.Errorf("broken") }
