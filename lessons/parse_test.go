package lessons

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"etcdscope/cluster/config"
	"etcdscope/lessons/i18n"
)

// TestParse introduces errors into a valid lesson and checks the resulting messages.
func TestParse(t *testing.T) {
	datadriven.Walk(t, "testdata/format", func(t *testing.T, path string) {
		base := ""
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			source := d.Input + "\n"
			switch d.Cmd {
			case "base":
				base = source
			case "change":
				source = change(t, d, base)
			case "parse":
			default:
				d.Fatalf(t, "unknown command %s", d.Cmd)
			}
			l, err := Parse("x.md", []byte(source))
			if err == nil && d.HasArg("lint") {
				err = Lint(l).Err()
			}
			if err != nil {
				inChinese(t, err)
				return err.Error() + "\n"
			}
			return describe(l)
		})
	})
}

// TestPresetOfRules checks that a scene can select the rules of the Raft paper by preset name.
func TestPresetOfRules(t *testing.T) {
	for word, want := range map[string][]string{"paper": config.RulesNotInPaper, "etcd": nil, "{ noop: off }": {"noop"}} {
		r := reader{lesson: &Lesson{}}
		m, ok := r.yaml([]byte("rules: "+word), 0)
		if !ok {
			t.Fatal(r.problems)
		}
		if got := r.scene(m, 0, 0).DisabledRules; !slices.Equal(got, want) || len(r.problems) > 0 {
			t.Errorf("rules: %s switches off %v, with problems %v", word, got, r.problems)
		}
	}
}

// TestNestedWithoutEnd checks that a maximum-size file of nested lists or quotes is rejected quickly. Parsing it would
// take quadratic time.
func TestNestedWithoutEnd(t *testing.T) {
	base := NewLesson("evil", i18n.English)
	for _, mark := range []string{">", "> ", "- ", "1. ", "1) > ", "*\t"} {
		text := base + "\n" + strings.Repeat(mark, (MaxBytes-len(base)-1)/len(mark))
		began := time.Now()
		_, err := Parse("evil.md", []byte(text))
		if took := time.Since(began); err == nil || took > 5*time.Second {
			t.Errorf("repeated %q: rejected after %v: %v", mark, took, err)
		}
		inChinese(t, err)
		if _, plain := Parse("evil.md", []byte(base+"\n"+mark+"x")); plain == nil || plain.Error() != err.Error() {
			t.Errorf("%q once: %v; many times: %v", mark, plain, err)
		}
	}
}

// argument matches an unfilled placeholder in a message.
var argument = regexp.MustCompile(`\{[a-z]+\}`)

// inChinese checks that each problem has a Chinese message.
func inChinese(t *testing.T, err error) {
	t.Helper()
	for line := range strings.SplitSeq(i18n.Error(i18n.Chinese, err), "\n") {
		if chinese(line) == 0 || argument.MatchString(line) || argument.MatchString(err.Error()) {
			t.Errorf("in Chinese it is %q", line)
		}
	}
}

// change replaces the lines that begin with "- " by those that begin with "+ ".
func change(t *testing.T, d *datadriven.TestData, base string) string {
	t.Helper()
	var before, after strings.Builder
	for _, line := range strings.Split(d.Input, "\n") {
		switch {
		case strings.HasPrefix(line, "+"):
			after.WriteString(strings.TrimPrefix(strings.TrimPrefix(line, "+"), " ") + "\n")
		case before.Len() > 0 && after.Len() > 0:
			d.Fatalf(t, "%q follows a + line", line)
		default:
			before.WriteString(strings.TrimPrefix(strings.TrimPrefix(line, "-"), " ") + "\n")
		}
	}
	if strings.Count(base, before.String()) != 1 {
		d.Fatalf(t, "%d places in the base read\n%s", strings.Count(base, before.String()), before.String())
	}
	return strings.Replace(base, before.String(), after.String(), 1)
}

// describe prints a parsed lesson, one item per line.
func describe(l *Lesson) string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s %s / %s, %s %s, %d min, needs %v covers %v\n",
		l.ID, l.Title[i18n.English], l.Title[i18n.Chinese], l.Kind, l.ExerciseType, l.Minutes, joinLines(l.Prerequisites),
		joinLines(l.Topics))
	describeScene(&b, "scene", &l.Scene)
	fmt.Fprintf(&b, "view %v zoom %q\ngoal %s / %s\nend %s / %s\n",
		l.View.Focus, l.View.Zoom, l.Goal[i18n.English], l.Goal[i18n.Chinese], l.End[i18n.English], l.End[i18n.Chinese])
	for i := range l.Steps {
		describeStep(&b, &l.Steps[i])
	}
	for i := range l.Review {
		describeQuestion(&b, &l.Review[i])
	}
	return b.String()
}

func describeScene(b *strings.Builder, name string, s *Scene) {
	fmt.Fprintf(b, "%s at %d: %d nodes, %s, seed %d, off %v, leader %d, client %d, writes %s, commands %s\n",
		name, s.LineNumber, s.Nodes, s.Profile, s.Seed, s.DisabledRules, s.Leader, s.Client, joinLines(s.Writes),
		joinLines(s.Commands))
}

func describeStep(b *strings.Builder, s *Step) {
	fmt.Fprintf(b, "step %s at %d: %s / %s\n", s.ID, s.LineNumber, s.Text[i18n.English], s.Text[i18n.Chinese])
	if s.Scene != nil {
		describeScene(b, "  scene", s.Scene)
	}
	if s.View != nil {
		fmt.Fprintf(b, "  view %v zoom %q\n", s.View.Focus, s.View.Zoom)
	}
	if s.Question != nil {
		describeQuestion(b, s.Question)
	}
	show := func(name, text string) {
		if text != "" {
			fmt.Fprintf(b, "  %s %s\n", name, text)
		}
	}
	show("film", joinLines(s.Prelude))
	for _, c := range s.Choices {
		show("choose", joinLines(c.Commands)+": "+c.Text[i18n.English]+" / "+c.Text[i18n.Chinese])
	}
	if b := s.Violates; b != nil {
		show("breaks", strings.TrimSuffix(b.Invariant+" without "+b.Rule, " without "))
	}
	show("curtain", strings.Join(s.Hidden, " "))
	show("do", strings.TrimSuffix(s.Do[i18n.English]+" / "+s.Do[i18n.Chinese], " / "))
	show("solution", joinLines(s.Solution))
	fmt.Fprintf(b, "  goal %s; keep %s; never %s; within %d; budget %d; par %d\n", joinLines(s.Goal.Conditions),
		joinLines(s.Goal.Keep), joinLines(s.Goal.Never), s.Goal.Within, s.Goal.Budget, s.Goal.MinCommands)
	for _, h := range s.Hints {
		fmt.Fprintf(b, "  hint %d %q %d: %s / %s\n", h.Kind, h.When.Text, h.After, h.Text[i18n.English], h.Text[i18n.Chinese])
	}
	for _, m := range s.Mistakes {
		fmt.Fprintf(b, "  mistake %s brings up hint %d\n", joinLines(m.Commands), m.Hint)
	}
	show("observe", joinLines(s.Assertions))
	show("explain", strings.TrimSuffix(s.Explain[i18n.English]+" / "+s.Explain[i18n.Chinese], " / "))
	show("note", fmt.Sprintf("%q", s.Note))
	show("allow", joinLines(s.Allow))
	show("deny", joinLines(s.Deny))
	for _, l := range s.Links {
		fmt.Fprintf(b, "  link %s %s\n", l.Title, l.URL)
	}
	if s.Pause {
		b.WriteString("  pause\n")
	}
}

func describeQuestion(b *strings.Builder, q *Question) {
	fmt.Fprintf(b, "  question %s at %d: %s / %s = %s / %s; verify %s\n",
		q.ID, q.LineNumber, q.Text[i18n.English], q.Text[i18n.Chinese],
		q.Answer[i18n.English], q.Answer[i18n.Chinese], q.Verify.Text)
	for _, o := range q.Options {
		fmt.Fprintf(b, "    %t %s / %s: %s / %s\n", o.Correct, o.Text[i18n.English], o.Text[i18n.Chinese],
			o.Reason[i18n.English], o.Reason[i18n.Chinese])
	}
}

// FuzzParse checks that the parser never panics and that every lesson it accepts can be linted.
func FuzzParse(f *testing.F) {
	for _, name := range CourseNames() {
		src, err := courseFS.ReadFile("course/" + name)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(src)
	}
	f.Add([]byte("---\nid: [\n---\n"))
	f.Fuzz(func(t *testing.T, src []byte) {
		l, err := Parse("x.md", src)
		if err != nil {
			if ps := Problems(nil); !errors.As(err, &ps) || len(ps) == 0 {
				t.Fatalf("an error without problems: %v", err)
			}
			return
		}
		_ = Lint(l)
	})
}

// TestParseBytes covers invalid encodings and control characters, which a datadriven file cannot contain.
func TestParseBytes(t *testing.T) {
	good, err := courseFS.ReadFile("course/election.md")
	if err != nil {
		t.Fatal(err)
	}
	windows := "\ufeff" + strings.ReplaceAll(string(good), "\n", "\r\n")
	if l, err := Parse("x.md", []byte(windows)); err != nil || strings.Contains(describe(l), "\r") {
		t.Errorf("with Windows line ends: %v", err)
	}
	many := strings.Repeat("## step a\n", MaxSections+1)
	for _, c := range []struct{ src, want string }{
		{"---\n\xff", "x.md:2: this is not UTF-8: save the file as UTF-8"},
		{"---\nid: \x1b[2J", "x.md:2: control character U+001B: remove it"},
		{"---\n\n\u009b", "x.md:3: control character U+009B: remove it"},
		{strings.Repeat("x", MaxBytes+1), "x.md: the file has 262145 bytes: split the lesson, at most 262144 fit"},
		{
			"---\n" + strings.Repeat("[", 200) + "\n---\n",
			"x.md:1: the front matter is too long: at most 16384 bytes and 100 brackets",
		},
		{"---\nid: x\n---\n" + many, "x.md:68: too many sections: at most 64 fit, split the lesson"},
		{
			"---\nid: x\n---\n## step a\n```solution\n" + strings.Repeat("next\n", MaxCommands+1) + "```\n",
			"x.md:6: too many commands: at most 10000 fit into a lesson",
		},
		{
			"---\nid: x\n---\n## step a\n```solution\nput x " + strings.Repeat("1", MaxValue) + "\n```\n",
			"x.md:6: the command has 4102 bytes: at most 4096 fit",
		},
	} {
		_, err := Parse("x.md", []byte(c.src))
		if err == nil || !slices.Contains(strings.Split(err.Error(), "\n"), c.want) {
			t.Errorf("Parse(%.30q) = %v, want %s", c.src, err, c.want)
		}
	}
}
