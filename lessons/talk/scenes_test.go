package talk

import (
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/i18ntest"
)

// TestScenes plays every built-in talk, whose expect commands verify its captions.
func TestScenes(t *testing.T) {
	files, err := fs.Glob(scenesFS, "scenes/*.txt")
	if err != nil || len(files) != len(Scenes()) {
		t.Errorf("scenes/order names %d of %d files (%v)", len(Scenes()), len(files), err)
	}
	for _, talk := range Scenes() {
		t.Run(talk.File, func(t *testing.T) {
			if err := play(t, talk); err != nil {
				t.Errorf("%s", i18n.Error(i18n.English, err))
			}
			check(t, talk)
		})
	}
}

// TestNamesDifferFromLessons checks that no talk shares a name with a lesson, since the record command accepts both.
func TestNamesDifferFromLessons(t *testing.T) {
	for _, talk := range Scenes() {
		name := strings.TrimSuffix(talk.File, ".txt")
		if l, taken := lessons.Find(name); taken {
			t.Errorf("the scene %s has the same name as the lesson %s", name, l.ID)
		}
	}
}

// play runs a talk as a presenter would.
func play(t *testing.T, talk *Talk) (err error) {
	c, err := talk.Config(config.Config{Nodes: 5, Seed: 7})
	if err != nil {
		return err
	}
	s, err := session.New(c, session.Options{Dir: t.TempDir()})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	for i := range talk.Scenes {
		if who := leads.FindStringSubmatch(talk.Scenes[i].Caption[i18n.English]); who != nil {
			if _, err := s.Exec("expect leader == " + who[1]); err != nil {
				return errors.Join(fmt.Errorf("%q does not hold", talk.Scenes[i].Caption[i18n.English]), err)
			}
		}
		for l := range talk.Scenes[i].ExpandedLines() {
			if _, err := s.Exec(l.Text); err != nil {
				return errors.Join(errors.New(l.Text), err)
			}
		}
	}
	return nil
}

// leads matches a caption that names the leader.
var leads = regexp.MustCompile(`\b(n\d) (?:leads|wins|is the new leader)\b`)

// check requires two to five short, verified marks, a question and a speaker note.
func check(t *testing.T, talk *Talk) {
	marks, questions, notes, proofs := 0, 0, 0, 0
	for i := range talk.Scenes {
		s := &talk.Scenes[i]
		texts := append([]i18n.String{}, s.Notes...)
		notes += len(s.Notes)
		if s.Question != nil {
			questions++
			texts = append(texts, s.Question.Text)
		}
		if s.Name != "" {
			marks++
			i18ntest.CheckSentence(t, s.Caption[i18n.English], s.Caption[i18n.Chinese])
			if proofs == 0 {
				t.Errorf("line %d: no expect proves this caption", s.LineNumber)
			}
			proofs = 0
		}
		for _, w := range texts {
			if w[i18n.English] == "" || w[i18n.Chinese] == "" {
				t.Errorf("line %d: %v is not in both languages", s.LineNumber, w)
			}
			i18ntest.CheckSpacing(t, w[i18n.Chinese])
		}
		for _, l := range s.Lines {
			if l.Directive != nil && l.Directive.Action == command.Expect {
				proofs++
			}
		}
	}
	if marks < 2 || marks > 5 || questions == 0 || notes == 0 || talk.Title[i18n.Chinese] == "" {
		t.Errorf("%v has %d marks, %d questions and %d notes", talk.Title, marks, questions, notes)
	}
}

// TestPage checks that the example in docs/talks.md runs and that the page lists every talk.
func TestPage(t *testing.T) {
	page, err := os.ReadFile("../../docs/talks.md")
	if err != nil {
		t.Fatal(err)
	}
	_, example, _ := strings.Cut(string(page), "```\n")
	example, _, _ = strings.Cut(example, "```")
	talk, err := Read("example.txt", example)
	if err == nil {
		err = play(t, talk)
	}
	if err != nil {
		t.Errorf("the example: %s", i18n.Error(i18n.English, err))
	}
	intro, _, _ := strings.Cut(string(page), tableHead)
	if want := intro + tableHead + table(); string(page) != want {
		if !rewriting() {
			t.Fatal("docs/talks.md lists other scenes: go test ./lessons/talk -rewrite")
		}
		if err := os.WriteFile("../../docs/talks.md", []byte(want), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

const tableHead = "| Scene | Title | Key moment |\n|---|---|---|\n"

// table lists the talks with their last captions.
func table() string {
	var b strings.Builder
	for _, talk := range Scenes() {
		last := i18n.String{}
		for _, s := range talk.Scenes {
			if s.Name != "" {
				last = s.Caption
			}
		}
		fmt.Fprintf(&b, "| [%s](../lessons/talk/scenes/%s) | %s<br>%s | %s<br>%s |\n",
			talk.Name(), talk.File, talk.Title[i18n.English], talk.Title[i18n.Chinese], last[i18n.English], last[i18n.Chinese])
	}
	return b.String()
}

func rewriting() bool {
	f := flag.Lookup("rewrite")
	return f != nil && f.Value.String() == "true"
}

// TestDisabledRulesAreNeeded checks that a talk disables a rule only if its outcome depends on that.
func TestDisabledRulesAreNeeded(t *testing.T) {
	off := 0
	for _, talk := range Scenes() {
		for i, line := range strings.Split(talk.Text, "\n")[:talk.BodyLine-1] {
			if !strings.HasPrefix(line, "rule") {
				continue
			}
			off++
			lines := strings.Split(talk.Text, "\n")
			with, err := Read(talk.File, strings.Join(slices.Delete(lines, i, i+1), "\n"))
			if err != nil {
				t.Fatal(err)
			}
			if play(t, with) == nil {
				t.Errorf("%s:%d: the outcome is the same without %q", talk.File, i+1, line)
			}
		}
	}
	if off == 0 {
		t.Error("no scene disables a rule")
	}
}
